/** What changes of objectives leave for the notifier. */
import { expect, it } from 'vitest';
import { worthTelling } from '../../tracker/deadlines/message.ts';
import { takeNotices } from '../../tracker/deadlines/outbox.ts';
import type { Objective } from '../../tracker/deadlines/read.ts';
import { passDeadlines, writeObjectives } from '../../tracker/deadlines/store.ts';
import { database } from './deadlines-support.ts';

const TOLD = new Set(['response']);
const OBJECTIVE = {
  ...{ process: 'inbound', key: 'PO-1', policy: 'response', objective: 'Confirmed', partner: 'acme' },
  ...{ severity: 'Critical' as const, to: 'Confirmed', startedAt: 0, warnAt: 50, dueAt: 100 },
};

it.each(['clock', 'fold'])('a warning is seen to end after a brief breach that the %s noticed', async (by) => {
  const namespace = by;
  const client = await database.connect();
  const become = (state: Objective['state']) =>
    writeObjectives(client, namespace, 'inbound', ['PO-1'], [{ ...OBJECTIVE, state }], TOLD, 0);
  const told = async () => {
    const { notices } = await takeNotices(client, namespace, 'response', Date.now());
    return [...worthTelling(notices, ['Warning', 'Breach', 'Recovery']).keys()];
  };
  try {
    await become('Warning');
    expect(await told()).toEqual(['Warning']);
    await (by === 'clock' ? passDeadlines(client, namespace, 100, 100, TOLD, 10) : become('Breached'));
    await become('MetLate');
    expect(await told()).toEqual(['Recovery']);
  } finally {
    client.release();
  }
});
