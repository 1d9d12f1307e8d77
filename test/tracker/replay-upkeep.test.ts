/** Replays that fail or have ended, on a real database and without a broker. */
import type pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';
import { ActError } from '../../tracker/acts/contract.ts';
import type { ReplayPlan, ReplaySpec } from '../../tracker/replay/contract.ts';
import { Replays } from '../../tracker/replay/replays.ts';
import { approveReplay, cancelReplay, readReplay, readReplays, startReplay } from '../../tracker/replay/store.ts';
import { writer } from './documents.ts';
import { entry, log, until, withDatabase } from './support.ts';

const DAY = 86_400_000;
let database: pg.Pool;
withDatabase((opened) => {
  database = opened;
});

const spec: ReplaySpec = { reason: 'fixed', requestedBy: 'kim', mode: 'DryRun', selector: { deadLetters: {} } };
const resource = (name: string, more: Partial<ReplayPlan> = {}): ReplayPlan => ({
  ...{ name, uid: name, spec, approvals: [], cancelled: false },
  ...more,
});
function runReplays(namespace: string): Replays {
  const courier = () => {
    throw new ActError('Unavailable', 'no broker');
  };
  const replays = new Replays({ namespace, database, log, courier });
  onTestFinished(() => replays.stop());
  return replays;
}
const reaches = (namespace: string, name: string, state: string) =>
  until(`${name} is ${state}`, async () => (await readReplay(database, namespace, name))?.state === state);

it('a replay that keeps throwing does not block later ones, and can be cancelled', async () => {
  const namespace = 'throwing';
  await writer(database, namespace)(entry('d', 'orders/erp', 'DeadLettered'));
  const replays = runReplays(namespace);
  const stuck = await startReplay(database, namespace, { ...spec, mode: 'Run' });
  await reaches(namespace, stuck.name, 'Running');
  const later = await startReplay(database, namespace, spec);
  await reaches(namespace, later.name, 'Succeeded');
  expect([...replays.blocked.values()]).toEqual(['a step failed: no broker']);
  await cancelReplay(database, namespace, stuck.name, { by: 'kim', reason: 'stuck' });
  await reaches(namespace, stuck.name, 'Cancelled');
  await until('nothing is blocked', () => replays.blocked.size === 0);
});

it('a Replay resource that cannot be stored does not block other replays, and starts once it can be', async () => {
  const namespace = 'unstorable';
  await database.query(`alter table replays add constraint refuses_one check (name <> 'refused')`);
  runReplays(namespace).use([resource('refused'), resource('fine')]);
  const { name } = await startReplay(database, namespace, spec);
  await reaches(namespace, name, 'Succeeded');
  await reaches(namespace, 'fine', 'Succeeded');
  await database.query('alter table replays drop constraint refuses_one');
  await reaches(namespace, 'refused', 'Succeeded');
});

it('a replay does not go on while its cancellation cannot be stored', async () => {
  const namespace = 'uncancellable';
  await writer(database, namespace)(entry('d', 'orders/erp', 'DeadLettered'));
  const large = resource('large', { spec: { ...spec, mode: 'Run', limit: 0 } });
  const replays = runReplays(namespace);
  replays.use([large]);
  await reaches(namespace, 'large', 'AwaitingApproval');
  await database.query(`alter table replays add constraint refuses_cancel check (name <> 'large' or not cancelled)`);
  replays.use([{ ...large, cancelled: true }, resource('marker')]);
  await reaches(namespace, 'marker', 'Succeeded');
  await approveReplay(database, namespace, 'large', 'lee');
  // Replays take their steps oldest first, so the approved one has had its turn when this one ends.
  await reaches(namespace, (await startReplay(database, namespace, spec)).name, 'Succeeded');
  expect(await readReplay(database, namespace, 'large')).toMatchObject({ state: 'AwaitingApproval' });
  await database.query('alter table replays drop constraint refuses_cancel');
  await reaches(namespace, 'large', 'Cancelled');
});

it('a Replay resource runs although it has characters that PostgreSQL cannot store', async () => {
  const namespace = 'characters';
  runReplays(namespace).use([resource('odd', { spec: { ...spec, reason: 'a\0b' }, approvals: ['l\0e'] })]);
  await reaches(namespace, 'odd', 'Succeeded');
});

it('a replay that a user started is deleted 30 days after it ended', async () => {
  const namespace = 'ended';
  const endedDaysAgo = async (days: number, origin = 'Person') => {
    const { name } = await startReplay(database, namespace, spec);
    await database.query(`update replays set state = 'Succeeded', finished_at = $2, origin = $3 where name = $1`, [
      name,
      Date.now() - days * DAY,
      origin,
    ]);
    return name;
  };
  await endedDaysAgo(31);
  const kept = [await endedDaysAgo(29), await endedDaysAgo(31, 'Resource')];
  const { name } = await startReplay(database, namespace, spec);
  runReplays(namespace);
  await reaches(namespace, name, 'Succeeded');
  expect(new Set((await readReplays(database, namespace)).map((one) => one.name))).toEqual(new Set([...kept, name]));
});
