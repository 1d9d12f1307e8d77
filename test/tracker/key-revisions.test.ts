/** Idempotency key revisions on a real PostgreSQL: those that runtimes share, and those that a replay starts with. */
import pg from 'pg';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '../../runtime/store/postgres.ts';
import { schemaOf } from '../../runtime/store/schemas.ts';
import { createLog } from '../../runtime/telemetry/log.ts';
import { readKeyRevisions } from '../../tracker/replay/archive.ts';
import { openTrackerDatabase } from '../../tracker/store.ts';
import { testDatabase } from '../support/database.ts';
import { writer } from './documents.ts';
import { entry } from './support.ts';

async function ownUrl(): Promise<string> {
  const own = await testDatabase();
  onTestFinished(() => own.remove());
  return own.url;
}

it('an optional lookup gives up on a PostgreSQL that hangs, warns once, and resumes by itself', async () => {
  const url = await ownUrl();
  const log = createLog('test');
  log.silent = true;
  const warn = vi.spyOn(log, 'warn');
  const store = openStore({ url, namespace: 'n', log });
  const blocker = new pg.Client({ connectionString: url });
  onTestFinished(async () => void (await Promise.all([store.close(), blocker.end()])));
  const lookUp = () => store.keyRevisions.ifAvailable('orders/erp a');
  await store.keyRevisions.raise('orders/erp a', 2);
  expect(await lookUp()).toBe(2);

  await blocker.connect();
  await blocker.query(`begin; lock table ${schemaOf('n')}.key_revisions`);
  expect(await Promise.all([lookUp(), lookUp()])).toEqual([undefined, undefined]);
  const waited = new Promise((resolve) => setImmediate(resolve, 'it waited'));
  expect(await Promise.race([lookUp(), waited])).toBeUndefined();
  expect(warn.mock.calls).toEqual([[expect.stringContaining('without looking up')]]);

  await blocker.query('rollback');
  await expect.poll(lookUp).toBe(2);
});

it('a replay keeps the key of the delivery, even if a copy was refused afterwards', async () => {
  const database = await openTrackerDatabase(await ownUrl());
  onTestFinished(() => database.end());
  const write = writer(database, 'shop');
  const at = (keyRevision: number) => ({ detail: { keyRevision } });
  await write(entry('first', 'orders/erp', 'Delivered'));
  await write(entry('first', 'orders/erp', 'DeadLettered', at(1)));
  await write(entry('later', 'orders/erp', 'Delivered', at(1)));
  await write(entry('later', 'orders/erp', 'DeadLettered', at(2)));
  await write(entry('never', 'orders/erp', 'DeadLettered', at(3)));
  expect(Object.fromEntries(await readKeyRevisions(database, 'shop', ['first', 'later', 'never']))).toEqual({
    'first orders/erp': 0,
    'later orders/erp': 1,
    'never orders/erp': 3,
  });
});
