/** Ordered documents whose work is continued by another runtime or under another plan. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import { inbox } from '../../runtime/names.ts';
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
