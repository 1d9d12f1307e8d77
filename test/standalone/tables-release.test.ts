/** Which parked documents go on, by what a real PostgreSQL knows of those that wait. */
import { expect, it, onTestFinished, vi } from 'vitest';
import type { ConsumerOptions, Delivery } from '../../runtime/broker/broker.ts';
import type { RuntimeEnvironment } from '../../runtime/pipeline/environment.ts';
import { Releaser } from '../../runtime/pipeline/tables/release.ts';
import { openDatabase } from '../../runtime/tables/database.ts';
import { createLog } from '../../runtime/telemetry/log.ts';
import { testDatabase } from '../support/database.ts';

it('a document goes on when its row comes, however many wait for rows that never do', async () => {
  const nothing = () => {};
  const log = createLog('test');
  log.silent = true;
  const made = await testDatabase();
  const database = openDatabase({ url: made.url, namespace: 'n', log });
  onTestFinished(async () => {
    await database.close();
    await made.remove();
  });
  await database.write({
    text: `insert into live_waiting (tbl, key, document, place)
      select 'items', 'A' || n, 'old' || n, '' from generate_series(1, 10000) n union all values ('items', 'Z', 'd1', '')`,
  });
  const headers = {
    ...{ 'ce-id': 'd1', 'ce-type': 'order.v1', 'ce-source': '/partner/acme' },
    ...{ 'crossdock-return-to': 'orders:inbox', 'crossdock-waits-for': JSON.stringify({ table: 'items', key: 'Z' }) },
  };
  const letter = { headers, body: Buffer.alloc(0), contentType: '', messageId: 'd1', ack: nothing };
  const broker = {
    publish: vi.fn(),
    async consume({ onDelivery }: ConsumerOptions) {
      onDelivery(letter as unknown as Delivery);
      return { stop: nothing };
    },
  };
  const releaser = new Releaser({
    ...{ broker, log, journal: { write: nothing }, now: Date.now, pass: nothing },
    tables: { get: () => ({}) },
  } as unknown as RuntimeEnvironment);
  const round = async () => {
    await releaser.turn(database);
    await releaser.turn(database);
  };
  await round();
  expect(broker.publish).not.toHaveBeenCalled();
  await database.write({ text: `insert into live_rows (tbl, key, row) values ('items', 'Z', '{}')` });
  await round();
  expect(broker.publish).toHaveBeenCalledOnce();
});
