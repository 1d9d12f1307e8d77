import { describe, expect, it } from 'vitest';
import type { Shipment } from '../../document.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import type { Environment } from '../environment.ts';
import type { CompiledDestination } from '../plan/compiled.ts';
import { latestKeyRevision } from './key-revision.ts';

function latest(answer: () => Promise<number>, { result = 'Park', keyRevision = 0 } = {}) {
  const environment = { store: { healthy: false, keyRevisions: { of: answer, raise: answer } } };
  const destination = { outcomes: [{ plan: { result } }] };
  const shipment = { integration: 'orders', destination: 'erp', document: { id: 'a' }, target: {}, keyRevision };
  return latestKeyRevision(
    environment as unknown as Environment,
    destination as unknown as CompiledDestination,
    shipment as Shipment,
  );
}

describe('while PostgreSQL is failing', () => {
  const refuse = () => Promise.reject(new StoreUnavailableError('PostgreSQL is down'));

  it('a shipment is sent with its first key, whether PostgreSQL refuses or hangs', async () => {
    expect([await latest(refuse), await latest(() => new Promise(() => {}))]).toEqual([0, 0]);
  });

  it('a shipment waits if its destination has a Retry outcome, or if it has left its first key', async () => {
    await expect(latest(refuse, { result: 'Retry' })).rejects.toThrow(StoreUnavailableError);
    await expect(latest(refuse, { keyRevision: 1 })).rejects.toThrow(StoreUnavailableError);
  });

  it('the first answer after the outage counts', async () => {
    expect(await latest(async () => 2)).toBe(2);
  });
});
