/** Ordered documents whose work is continued by another runtime or under another plan. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import { DEAD_LETTERS, inbox } from '../../runtime/names.ts';
import { type Letter, readLetter } from '../../runtime/pipeline/letters.ts';
import { makeOrderingStand, type Pod } from './ordering-support.ts';

const BY_SKU = 'ordering: {keyExpression: sku}';
const RETRY = 'delivery: {retry: 5, backoffDelay: 100ms, backoffMax: 100ms}';

async function connectTo(uri: string) {
  const broker = await connectBroker({ uri, name: 'test', log: { info() {}, warn() {}, error() {} } });
  onTestFinished(() => broker.close());
  return broker;
}

describe('a copy of a document that was delivered under its second idempotency key takes no second effect', () => {
  /** The receiver remembers only its successes, and refuses until it sees a second key. */
  async function refusingAtFirst() {
    const stand = await makeOrderingStand(
      (): number => (new Set(stand.arrivals.map(({ key }) => key)).size === 1 ? 423 : 200),
      '{when: status = 423, result: Retry}',
    );
    onTestFinished(() => stand[Symbol.asyncDispose]());
    const effects = () => (stand.effects().get('one') ?? []).map(({ n }) => n);
    return {
      stand,
      async deliverOriginal(pod: Pod) {
        await stand.until('the original has arrived', () => effects().includes(1));
        pod.child.kill('SIGTERM');
        await pod.exited;
      },
      async effectsAfterCopy() {
        await stand.accept([{ sku: 'one' }]);
        await stand.start(await stand.plan(BY_SKU, RETRY));
        await stand.until('the next has arrived', () => effects().includes(2));
        // The copy was sent.
        expect(stand.arrivals.filter(({ n, status }) => n === 1 && status === 200)).toHaveLength(2);
        return effects();
      },
    };
  }

  it('if the inbox routes it again after a crash', async () => {
    const { stand, deliverOriginal, effectsAfterCopy } = await refusingAtFirst();
    const router = await stand.start(await stand.plan(BY_SKU, RETRY), { CROSSDOCK_TEST_KILL_AT: 'inbox.shipped:1' });
    await stand.accept([{ sku: 'one' }]);
    expect(await router.exited).toBe('SIGKILL');
    // While the test is the inbox's active consumer, the next pod gets only the lanes.
    const broker = await connectTo(stand.brokerUri);
    const inboxHeld = await broker.consume({ queue: inbox('stock'), prefetch: 1, inOrder: true, onDelivery() {} });
    await deliverOriginal(await stand.start(await stand.plan(BY_SKU, RETRY)));
    await inboxHeld.stop(0);
    expect(await effectsAfterCopy()).toEqual([1, 2]);
  });

  it('if it is accepted again', async () => {
    const { stand, deliverOriginal, effectsAfterCopy } = await refusingAtFirst();
    const pod = await stand.start(await stand.plan(BY_SKU, RETRY));
    await stand.accept([{ sku: 'one' }]);
    await deliverOriginal(pod);
    await stand.accept([{ sku: 'one', n: 1 }]);
    expect(await effectsAfterCopy()).toEqual([1, 2]);
  });
});

it('a bypass that fails while the inbox is handed over to a plan without its destination becomes a dead letter', async () => {
  let answer = Promise.withResolvers<number>();
  await using stand = await makeOrderingStand(() => answer.promise);
  const before = await stand.plan(BY_SKU, RETRY);
  const pod = await stand.start(before);
  // Whether a document bypasses its lane depends on timing, so send one after another until one does.
  await stand.until('a bypass waits for its response', async () => {
    answer.resolve(200);
    answer = Promise.withResolvers();
    const { length } = stand.arrivals;
    await stand.accept([{ sku: 'one', shelf: 'a' }]);
    await stand.until('it has arrived', () => stand.arrivals.length > length);
    await pod.apply(before);
    return pod.bypasses > 0;
  });
  // The new key makes the pod hand the inbox over.
  const after = () => stand.plan('ordering: {keyExpression: shelf}', RETRY, '', 'outlet');
  await pod.apply(await after());
  answer.resolve(503);
  const broker = await connectTo(stand.brokerUri);
  const letters: Letter[] = [];
  await broker.consume({ queue: DEAD_LETTERS, prefetch: 10, onDelivery: (one) => void letters.push(readLetter(one)) });
  await stand.until('a dead letter', () => letters.length > 0);
  expect(letters).toMatchObject([{ code: 'destination.gone', destination: 'shop' }]);
  // The new plan takes over with the next document, and does not get this one as well.
  const { length } = stand.arrivals;
  answer = Promise.withResolvers();
  answer.resolve(200);
  await stand.accept([{ sku: 'two', shelf: 'a' }]);
  await stand.until('the next has arrived', async () => {
    await pod.apply(await after());
    return stand.effects().has('two');
  });
  expect(stand.arrivals.slice(length).map(({ sku }) => sku)).toEqual(['two']);
});
