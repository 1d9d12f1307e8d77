/** A follower whose stream and database fail at the same time. */
import { expect, it } from 'vitest';
import { entry, makeJournal, until } from './support.ts';

it('notices that its stream was recreated while it was retrying a write', async () => {
  await using journal = await makeJournal();
  // Longer than the pause between retries, so that a retry finds the new attachment still empty.
  const follower = await journal.follow(3_000);
  await journal.write([entry('d1', 'orders/erp', 'Delivered')]);
  await until('d1 is folded', async () => (await journal.count('entries')) === 1 && follower.behind === 0);
  await journal.database.query('alter table entries rename to away');
  await journal.write([entry('d2', 'orders/erp', 'Delivered')]);
  await until('the write fails', () => follower.behind === 1 && follower.trouble !== undefined);
  await journal.remove();
  await journal.declare();
  await until('it has attached again', () => follower.behind === 0);
  await journal.database.query('alter table away rename to entries');
  await until('it reads from the start', () => follower.attached);
  await journal.write([entry('d3', 'orders/erp', 'Delivered')]);
  await until('d3 is folded', async () => (await journal.count('entries')) === 2);
  expect(follower.gaps).toBe(1);
});
