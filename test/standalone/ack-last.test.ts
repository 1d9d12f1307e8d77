/** A document that passes all stages by handoff is acked only after the last thing that it caused, whichever that is. */
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import { type Broker, type Delivery, PublishFailedError } from '../../runtime/broker/broker.ts';
import { deriveId } from '../../runtime/canonical.ts';
import { INTAKE } from '../../runtime/names.ts';
import { Pool } from '../../runtime/pipeline/pool.ts';
import { rawMessage } from '../../runtime/pipeline/raw-interchange.ts';
import { folderSecrets } from '../../runtime/secrets.ts';
import { openStore } from '../../runtime/store/postgres.ts';
import type { Log } from '../../runtime/telemetry/log.ts';
import { createMetrics } from '../../runtime/telemetry/metrics.ts';
import { makeOrderingStand } from './ordering-support.ts';

const WRITES = ['Accepted', 'Routed', 'Delivered', 'canonical payload', 'sent payload'];
const log = { debug() {}, info() {}, warn() {}, error() {} } as unknown as Log;

/**
 * Runs one document through a pool on a real broker. The streams are stand-ins, because a real one cannot be made to
 * withhold the confirm of a single entry. `events` lists the writes, and how each message from a queue was settled.
 */
async function passOne(withheld: string) {
  const stand = await makeOrderingStand(() => 200);
  const broker = await connectBroker({ uri: stand.brokerUri, name: 'test', log });
  const store = openStore({ url: stand.databaseUrl, namespace: 'ordering', log });
  const events: string[] = [];
  const confirm = Promise.withResolvers<void>();
  const write = (what: string) => {
    const isFirst = !events.includes(what);
    events.push(what);
    return what === withheld && isFirst ? confirm.promise : Promise.resolve();
  };
  const watched = (delivery: Delivery): Delivery => {
    for (const way of ['ack', 'requeue'] as const) {
      const settle = delivery[way].bind(delivery);
      delivery[way] = () => {
        events.push(`${way} ${delivery.queue}`);
        settle();
      };
    }
    return delivery;
  };
  const pool = new Pool({
    ...{ namespace: 'ordering', pod: 'test', log, secrets: folderSecrets(), metrics: createMetrics() },
    broker: {
      publish: (message) => broker.publish(message),
      consume: (options) => broker.consume({ ...options, onDelivery: (one) => options.onDelivery(watched(one)) }),
    } as Broker,
    journal: { write: ({ outcome }) => write(outcome) },
    archive: { write: ({ destination }) => write(destination === '' ? 'canonical payload' : 'sent payload') },
    store,
    onEndpoints() {},
  });
  onTestFinished(async () => {
    await pool.stop(0);
    await Promise.all([broker.close(), store.close()]);
    await stand[Symbol.asyncDispose]();
  });
  await pool.apply(JSON.parse(readFileSync(await stand.plan(''), 'utf8')));
  await broker.publish(
    rawMessage({
      ...{ id: deriveId('ack last'), channel: 'integration/stock', label: '', receivedAt: Date.now(), epoch: 0 },
      ...{ contentType: 'application/json', body: Buffer.from('{"sku":"a","n":1}') },
    }),
  );
  await stand.until('all writes', () => WRITES.every((what) => events.includes(what)));
  return { stand, events, confirm };
}

it.each(WRITES)('the source message is not acked while the confirm of "%s" is missing', async (withheld) => {
  const { stand, events, confirm } = await passOne(withheld);
  expect(events.toSorted()).toEqual(WRITES.toSorted());
  confirm.resolve();
  await stand.until('the ack', () => events.length > WRITES.length);
  expect(events.slice(WRITES.length)).toEqual([`ack ${INTAKE}`]);
});

it.each(WRITES)('a document whose "%s" cannot be written is processed again, under the same key', async (withheld) => {
  const { stand, events, confirm } = await passOne(withheld);
  confirm.reject(new PublishFailedError('The stream is closed.'));
  await stand.until('the second try', () => events.filter((what) => what === withheld).length === 2);
  await stand.until('the ack', () => events.includes(`ack ${INTAKE}`));
  await stand.until('the second delivery', () => stand.arrivals.length === 2);
  expect(stand.effects().get('a')).toHaveLength(1);
});
