import { describe, expect, it } from 'vitest';
import type { Delivery, OutgoingMessage } from '../broker/broker.ts';
import type { Document } from '../document.ts';
import { documentMessage } from './messages.ts';
import { Onward, type Stage } from './onward.ts';
import { PendingAck } from './pending-ack.ts';

const INBOX = 'orders:inbox';
const documentOf = (id: string): Document => ({
  ...{ id, type: 'order.v1', origin: 'system', source: 'orders', receivedAt: 0, keys: {}, bodyHash: '', epoch: 0 },
  ...{ contentType: 'application/json', body: Buffer.from('{}') },
});
const FRESH = { redelivered: false, revoked: new AbortController().signal };
const MADE = { document: documentOf('a') };

function make(stage: Partial<Stage> = {}, confirm = async () => {}) {
  const queued: OutgoingMessage[] = [];
  const taken: Delivery[] = [];
  const onward = new Onward({
    publish: (each) => {
      queued.push(each);
      return confirm();
    },
  });
  const open: Stage = {
    name: INBOX,
    width: () => 2,
    inHand: () => 0,
    slow: false,
    take: (delivery) => void taken.push(delivery),
    ...stage,
  };
  onward.open(open);
  return { onward, open, queued, taken };
}
/** Whether a promise is settled once all that is ready to be done is done. */
const settled = async (promise: Promise<unknown>) => {
  let is = false;
  void promise.finally(() => {
    is = true;
  });
  await new Promise(setImmediate);
  return is;
};

describe('a message that may go on at once', () => {
  it.each([
    [true, 500, true],
    [true, 8, false],
    [false, 500, false],
  ])('made of one that is unhurried (%s), for a stage of width %i, is unhurried: %s', (unhurried, width, expected) => {
    const { onward, taken } = make({ width: () => width });
    void onward.pass(INBOX, MADE, { ...FRESH, unhurried });
    expect(taken[0]!.unhurried).toBe(expected);
  });

  it('is handed over as it would have come from its queue, and done when it is acked', async () => {
    const { onward, queued, taken } = make();
    const passed = onward.pass(INBOX, MADE, FRESH);
    expect(taken).toMatchObject([
      { queue: INBOX, made: MADE, routingKey: INBOX, messageId: 'a', headers: { 'ce-id': 'a' } },
    ]);
    expect(await settled(passed!)).toBe(false);
    taken[0]!.ack();
    await passed;
    expect(queued).toEqual([]);
  });

  it('that is put back goes into its queue, once', async () => {
    const { onward, queued } = make({ take: (delivery) => delivery.requeue() });
    await onward.pass(INBOX, MADE, FRESH);
    expect(queued).toEqual([documentMessage(MADE.document, [INBOX])]);
  });
});

describe('a handoff from a message with a pending ack', () => {
  class Recorded extends PendingAck {
    readonly events: string[] = [];
    requeue = () => void this.events.push('requeued');
    ended = () => void this.events.push('ended');
  }
  function hand(confirm?: () => Promise<void>) {
    const { onward, queued, taken } = make({}, confirm);
    const pendingAck = new Recorded();
    expect(onward.pass(INBOX, MADE, { ...FRESH, pendingAck })).toBeUndefined();
    return { queued, handed: taken[0]!, events: pendingAck.events };
  }

  it('holds that ack until it is acked itself', () => {
    const { handed, events } = hand();
    expect(events).toEqual([]);
    handed.ack();
    expect(events).toEqual(['ended']);
  });

  it('that is put back holds that ack until its queue has it', async () => {
    const confirm = Promise.withResolvers<void>();
    const { queued, handed, events } = hand(() => confirm.promise);
    handed.requeue();
    await new Promise(setImmediate);
    expect([queued.length, events]).toEqual([1, []]);
    confirm.resolve();
    await expect.poll(() => events).toEqual(['ended']);
  });

  it('that neither its stage nor its queue takes requeues that message', async () => {
    const { handed, events } = hand(() => Promise.reject(new Error('no queue')));
    handed.requeue();
    await expect.poll(() => events).toEqual(['requeued', 'ended']);
  });
});

it('a message whose origin comes again is not put into a queue as well', async () => {
  const { onward, queued, taken } = make();
  const connection = new AbortController();
  const passed = onward.pass(INBOX, MADE, { redelivered: false, revoked: connection.signal });
  connection.abort();
  expect(taken[0]!.revoked.aborted).toBe(true);
  taken[0]!.requeue();
  await passed;
  expect(queued).toEqual([]);
});

describe('a message waits in its queue', () => {
  it('where the stage has as much in hand as it takes', async () => {
    const { onward, queued, taken } = make({ inHand: () => 1 });
    void onward.pass(INBOX, MADE, FRESH);
    await onward.pass(INBOX, { document: documentOf('b') }, FRESH);
    expect(queued).toMatchObject([{ messageId: 'b' }]);
    taken[0]!.ack();
    void onward.pass(INBOX, { document: documentOf('c') }, FRESH);
    expect(taken.map(({ messageId }) => messageId)).toEqual(['a', 'c']);
  });

  it('where those that may take long would take all of the stage before', async () => {
    const { onward, queued, taken } = make({ slow: true, width: () => 1_000 });
    for (let n = 0; n < 500; n++) void onward.pass(INBOX, MADE, FRESH);
    expect(taken.length).toBe(400);
    expect(queued.length).toBe(100);
  });

  it.each([
    ['that was made of what came back', INBOX, { ...FRESH, redelivered: true }],
    ['whose stage is not here', 'stock:inbox', FRESH],
  ])('%s', async (_, to, from) => {
    const { onward, queued, taken } = make();
    await onward.pass(to, MADE, from);
    expect(queued).toEqual([documentMessage(MADE.document, [to])]);
    expect(taken).toEqual([]);
  });

  it('whose stage has been closed, though not by the end of an older one', async () => {
    const { onward, open, queued, taken } = make();
    const newer = { ...open };
    onward.open(newer);
    onward.close(open);
    void onward.pass(INBOX, MADE, FRESH);
    expect(taken.length).toBe(1);
    onward.close(newer);
    await onward.pass(INBOX, MADE, FRESH);
    expect(queued.length).toBe(1);
  });
});
