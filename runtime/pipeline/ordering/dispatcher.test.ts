import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { type Delivery, type OutgoingMessage, UnroutableError } from '../../broker/broker.ts';
import type { SinkRequest } from '../../connectors/connector.ts';
import type { JournalEntry } from '../../journal/entry.ts';
import { LANES, lane } from '../../names.ts';
import { createMetrics } from '../../telemetry/metrics.ts';
import type { Environment } from '../environment.ts';
import { readLetter, replayOf } from '../letters.ts';
import { documentMessage } from '../messages.ts';
import { Quarantine } from '../quarantine.ts';
import { InOrder } from './in-order.ts';
import { laneIndexOf } from './lanes.ts';
import { ROUND_MS } from './ledger.ts';

afterEach(() => void vi.useRealTimers());

const NEIGHBOUR = [...'bcdefghijklmnop'].find((key) => laneIndexOf(key) === laneIndexOf('a'))!;

/**
 * One runtime with an inbox and its lanes. The first letter of a document's ID is its key. The runtime has already
 * received one of its own shipments from the lane of key `a`.
 */
async function caughtUp() {
  vi.useFakeTimers();
  const nothing = () => {};
  const events: string[] = [];
  const answers = new Map<string, (number | Promise<number>)[]>();
  const queued: OutgoingMessage[] = [];
  const connector = { timeoutMs: 1_000, concurrency: 4 };
  const erp = { plan: { name: 'erp' }, connector, outcomes: [] };
  const lanes = Array.from({ length: LANES }, (_, n) => lane('orders', 'erp', n));
  const delivery = { retry: 5, timeoutMs: 1_000, backoffPolicy: 'Linear', backoffDelayMs: 500, backoffMaxMs: 500 };
  const integration = {
    plan: { name: 'orders', delivery, queues: { outbox: { erp: lanes } } },
    orderKey: { evaluate: (id: string) => id[0] },
    destinations: new Map<string, object>([['erp', erp]]),
  };
  const send = async ({ body }: SinkRequest) => {
    const id = JSON.parse(body.toString());
    events.push(`sent ${id}`);
    return { status: await (answers.get(id)?.shift() ?? 200), headers: {}, body: '' };
  };
  const publish = async (message: OutgoingMessage) => {
    const isLetter = message.headers!['crossdock-stage'] !== undefined;
    if (!isLetter && !integration.destinations.has('erp')) throw new UnroutableError('no queue');
    events.push(`${isLetter ? 'letter' : 'queued'} ${message.messageId}`);
    if (!isLetter) queued.push(message);
  };
  const journal: JournalEntry[] = [];
  const environment = {
    ...{ ackAfterConfirm: true, metrics: createMetrics(), now: Date.now, random: () => 0.5, turn: nothing },
    ...{ pass: nothing, trouble: nothing, log: { info: nothing, warn: nothing, error: nothing }, store: {} },
    ...{ failing: { failed: nothing, worked: nothing }, broker: { publish }, sinkOf: () => ({ send }) },
    ...{ journal: { write: (entry: JournalEntry) => void journal.push(entry) }, archive: { write: nothing } },
    inForce: () => ({ integrations: new Map([['orders', integration]]) }),
  } as unknown as Environment;
  const inOrder = new InOrder(environment, new Quarantine({} as never), { renew: nothing, onChange: nothing });
  onTestFinished(() => inOrder.stop());
  const consumers = { inbox: new AbortController(), lane: new AbortController() };
  const take = (stage: 'inbox' | 'lane', message: OutgoingMessage, redelivered = false) => {
    const work = { stage: stage === 'lane' ? 'outbox' : 'inbox', integration: 'orders', destination: 'erp' } as const;
    const taken = {
      ...{ ...message, queue: message.routingKey, redelivered, deliveryCount: 0, revoked: consumers[stage].signal },
      ack: () => events.push(`${stage} acked ${message.messageId}`),
      sendAcks: () => events.push(`${stage} acks sent`),
    };
    void inOrder.take(work, taken as unknown as Delivery);
  };
  /** Returns what happened since the last call. */
  const after = async (ms = 0) => {
    await vi.advanceTimersByTimeAsync(ms);
    return events.splice(0);
  };
  const route = (id: string, redelivered = false) => {
    const about = { id, type: 'order.v1', origin: 'system' as const, source: 'orders', receivedAt: 0, epoch: 0 };
    const content = { keys: {}, bodyHash: '', contentType: 'application/json', body: Buffer.from(`"${id}"`) };
    take('inbox', documentMessage({ ...about, ...content }, ['orders:inbox']), redelivered);
    return after();
  };
  const receive = () => {
    take('lane', queued.shift()!);
    return after();
  };
  expect(await route('a0')).toEqual(['queued a0', 'inbox acked a0']);
  expect(await receive()).toEqual(['sent a0', 'lane acked a0']);
  return { route, receive, after, queued, answers, journal, consumers, integration, erp, lanes };
}

it('bypasses a lane that holds nothing for the key, after sending the acks of that lane', async () => {
  const { route, journal } = await caughtUp();
  expect(await route('a1')).toEqual(['lane acks sent', 'sent a1', 'inbox acked a1']);
  const outcomes = journal.filter(({ document }) => document === 'a1').map(({ outcome }) => outcome);
  expect(outcomes.sort()).toEqual(['Delivered', 'Routed']);
});

it('continues a failed attempt in the lane when it is due, with later documents of the key behind it', async () => {
  const { route, receive, after, answers, journal } = await caughtUp();
  answers.set('a1', [503]);
  expect(await route('a1')).toEqual(['lane acks sent', 'sent a1', 'queued a1', 'inbox acked a1']);
  expect(await receive()).toEqual([]);
  expect(await route('a2')).toEqual(['queued a2', 'inbox acked a2']);
  expect(await route(`${NEIGHBOUR}1`)).toContain(`sent ${NEIGHBOUR}1`);
  expect(await receive()).toEqual([]);
  expect(await after(1_000)).toEqual(['sent a1', 'lane acked a1', 'sent a2', 'lane acked a2']);
  expect(journal.find(({ document, outcome }) => document === 'a1' && outcome === 'Delivered')?.attempt).toBe(2);
  expect(await route('a3')).toContain('sent a3');
});

it('neither queues nor acks a document that failed after another runtime took over the inbox', async () => {
  const { route, after, answers, consumers } = await caughtUp();
  const answer = Promise.withResolvers<number>();
  answers.set('a1', [answer.promise]);
  expect(await route('a1')).toContain('sent a1');
  consumers.inbox.abort();
  answer.resolve(503);
  expect(await after(10_000)).toEqual([]);
});

it('sends the ack of a document that became a letter before the next one of its key starts', async () => {
  const { route, receive, after, answers } = await caughtUp();
  const [direct, inLane] = [Promise.withResolvers<number>(), Promise.withResolvers<number>()];
  answers.set('a1', [direct.promise]).set('a3', [inLane.promise]);
  await route('a1');
  await route('a2');
  direct.resolve(422);
  expect((await after()).slice(0, 3)).toEqual(['letter a1', 'inbox acked a1', 'inbox acks sent']);
  await route('a3', true);
  await route('a4');
  await receive();
  await receive();
  inLane.resolve(422);
  expect(await after()).toEqual(['letter a3', 'lane acked a3', 'lane acks sent', 'sent a4', 'lane acked a4']);
});

it('makes a letter for the destination if that was removed during an attempt that failed', async () => {
  const { route, after, answers, journal, integration } = await caughtUp();
  const answer = Promise.withResolvers<number>();
  answers.set('a1', [answer.promise]);
  expect(await route('a1')).toContain('sent a1');
  integration.destinations.delete('erp');
  answer.resolve(503);
  expect(await after()).toEqual(['letter a1', 'inbox acked a1']);
  expect(journal.at(-1)).toMatchObject({
    destination: 'orders/erp',
    outcome: 'DeadLettered',
    error: { code: 'destination.gone' },
  });
});

it('does not take a replay for the return of a ticket that another runtime received', async () => {
  const { route, receive, after, queued } = await caughtUp();
  await after(ROUND_MS);
  await route('a1');
  await route(`${NEIGHBOUR}1`);
  // Another runtime has the lane and parks a1, which is released at once into the first lane.
  const parked = queued.shift()!;
  const letter = { ...parked, headers: { ...parked.headers, 'crossdock-return-to': 'orders:out:erp' } };
  queued.unshift(replayOf(letter as unknown as Delivery, readLetter(letter as unknown as Delivery)));
  expect(await receive()).toEqual(['queued a1', 'lane acked a1']);
  expect(await route('a2')).toContain('queued a2');
  // The lane moves to this runtime.
  expect(await receive()).toContain(`sent ${NEIGHBOUR}1`);
  expect(await route('a3')).toEqual(['queued a3', 'inbox acked a3']);
});

type Runtime = Awaited<ReturnType<typeof caughtUp>>;
it.each<[string, (runtime: Runtime) => unknown, boolean?]>([
  ['the document is redelivered', () => {}, true],
  ['the lane is no longer consumed here', ({ consumers }) => consumers.lane.abort()],
  ['older lanes are being drained', ({ lanes }) => lanes.unshift('orders:out:erp#1')],
  ['the lanes have been replaced', ({ lanes }) => lanes.splice(0, LANES, ...lanes.map((name) => `${name}#2`))],
  [
    'there is another destination',
    ({ integration }) => integration.destinations.set('wms', { plan: { name: 'wms' }, when: { evaluate() {} } }),
  ],
  [
    'the destination is at its limit',
    ({ erp, answers, route }) => {
      erp.connector.concurrency = 1;
      answers.set(`${NEIGHBOUR}1`, [new Promise(() => {})]);
      return route(`${NEIGHBOUR}1`);
    },
  ],
])('uses the lane if %s', async (_, change, redelivered) => {
  const runtime = await caughtUp();
  await change(runtime);
  expect(await runtime.route('a1', redelivered)).toEqual(['queued a1', 'inbox acked a1']);
});
