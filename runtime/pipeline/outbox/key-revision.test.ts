import { describe, expect, it } from 'vitest';
import type { Shipment } from '../../document.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import type { Environment } from '../environment.ts';
import type { CompiledDestination } from '../plan/compiled.ts';
import { latestKeyRevision } from './key-revision.ts';

function latest({ result = 'Park', keyRevision = 0 } = {}) {
  const refuse = () => Promise.reject(new StoreUnavailableError('PostgreSQL is down'));
  const environment = { store: { keyRevisions: { of: refuse, raise: refuse, ifAvailable: async () => undefined } } };
  const destination = { outcomes: [{ plan: { result } }] };
  const shipment = { integration: 'orders', destination: 'erp', document: { id: 'a' }, target: {}, keyRevision };
  return latestKeyRevision(
    environment as unknown as Environment,
    destination as unknown as CompiledDestination,
    shipment as Shipment,
  );
}

describe('while PostgreSQL is failing', () => {
  it('a shipment is sent with its first key', async () => {
    expect(await latest()).toBe(0);
  });

  it('a shipment waits if its destination has a Retry outcome, or if it has left its first key', async () => {
    await expect(latest({ result: 'Retry' })).rejects.toThrow(StoreUnavailableError);
    await expect(latest({ keyRevision: 1 })).rejects.toThrow(StoreUnavailableError);
  });
});
