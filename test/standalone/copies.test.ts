/**
 * A sender sends an unordered document again that the receiver has refused before. The receiver remembers only its
 * successes, so the document takes effect once for each idempotency key that is sent after it stops refusing.
 */
import { expect, it, onTestFinished } from 'vitest';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import type { Delivery } from '../../runtime/broker/broker.ts';
import { DEAD_LETTERS, PARKED } from '../../runtime/names.ts';
import { readLetter, replayOf } from '../../runtime/pipeline/letters.ts';
import { makeOrderingStand } from './ordering-support.ts';

const ITEMS = `---
apiVersion: crossdock.dev/v1alpha1
kind: ReferenceTable
metadata: {name: items}
spec: {key: [sku], inline: {rows: [{sku: other}]}}`;

/** Sends the original, and resolves when it has been refused. All later requests succeed. */
async function refusedOnce(outcome: string) {
  const stand = await makeOrderingStand((): number => (stand.arrivals.length === 1 ? 422 : 200), outcome);
  onTestFinished(() => stand[Symbol.asyncDispose]());
  await stand.start(await stand.plan('', 'delivery: {retry: 5, backoffDelay: 1s, backoffMax: 1s}', ITEMS));
  const broker = await connectBroker({ uri: stand.brokerUri, name: 'test', log: { info() {}, warn() {}, error() {} } });
  onTestFinished(() => broker.close());
  const send = () => stand.accept([{ sku: 'one', n: 1 }]);
  const requests = (count: number) => stand.until(`${count} requests`, () => stand.arrivals.length === count);
  await send();
  await requests(1);
  return {
    send,
    requests,
    /** Waits for the letter. Returns a function that replays it. */
    async letterIn(queue: string) {
      const { promise, resolve } = Promise.withResolvers<Delivery>();
      await broker.consume({ queue, prefetch: 1, onDelivery: resolve });
      const delivery = await promise;
      return () => broker.publish(replayOf(delivery, readLetter(delivery))).then(() => delivery.ack());
    },
    effects: () => stand.effects().get('one')?.length,
  };
}

it('a copy takes no second effect after a retry under a new key', async () => {
  const { send, requests, effects } = await refusedOnce('{when: status = 422, result: Retry}');
  await requests(2);
  await send();
  await requests(3);
  expect(effects()).toBe(1);
});

it('a copy takes no second effect after a dead letter was replayed', async () => {
  const { send, requests, letterIn, effects } = await refusedOnce('');
  const replay = await letterIn(DEAD_LETTERS);
  await replay();
  await requests(2);
  await send();
  await requests(3);
  expect(effects()).toBe(1);
});

it('a parked document takes no second effect if it is released after a copy has succeeded', async () => {
  const releaseWhen = `{tableRef: {name: items}, keyExpression: '"one"'}`;
  const parks = `{when: status = 422, result: Park, releaseWhen: ${releaseWhen}}`;
  const { send, requests, letterIn, effects } = await refusedOnce(parks);
  const release = await letterIn(PARKED);
  await send();
  await requests(2);
  await release();
  await requests(3);
  expect(effects()).toBe(1);
});
