import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Delivery } from '../../broker/broker.ts';
import type { SinkRequest } from '../../connectors/connector.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import { createMetrics } from '../../telemetry/metrics.ts';
import type { Environment } from '../environment.ts';
import { documentMessage, shipmentMessage } from '../messages.ts';
import { Quarantine } from '../quarantine.ts';
import { InOrder } from './in-order.ts';

afterEach(() => void vi.useRealTimers());

it('asks once that a queue is taken anew, and again when what came of that is in hand for long', async () => {
  vi.useFakeTimers();
  const environment = {
    ackAfterConfirm: true,
    // Nothing is ever confirmed, so what is taken stays in hand.
    broker: { publish: () => new Promise(() => {}) },
    inForce: () => ({ integrations: new Map([['orders', { orderKey: {} }]]) }),
    log: { error() {} },
    metrics: createMetrics(),
    now: Date.now,
    trouble() {},
  } as unknown as Environment;
  const renewed: string[] = [];
  const inOrder = new InOrder(
    environment,
    new Quarantine({ beginFirst: async () => false, begin: async () => 1, end: async () => {} }),
    {
      renew: (queue) => void renewed.push(queue),
      onChange() {},
    },
  );
  const take = () => {
    const { signal: revoked } = new AbortController();
    const delivery = { queue: 'orders:inbox', body: Buffer.from('no JSON'), headers: {}, deliveryCount: 0, revoked };
    void inOrder.take({ stage: 'inbox', integration: 'orders' }, delivery as unknown as Delivery);
  };
  const pass = (minutes: number) => vi.advanceTimersByTimeAsync(minutes * 60_000);
  take();
  await pass(9);
  expect(renewed).toEqual([]);
  await pass(2);
  expect(renewed).toEqual(['orders:inbox']);
  // Its consumer ends when all that is under way has ended.
  await pass(5);
  expect(renewed.length).toBe(1);
  take();
  await pass(11);
  expect(renewed.length).toBe(2);
  inOrder.stop();
});

const document = {
  ...{ id: 'a', type: 'order.v1', origin: 'system' as const, source: 'orders', receivedAt: 0, keys: {} },
  ...{ bodyHash: '', contentType: 'application/json', body: Buffer.from('{}') },
};

/** A lane whose receiver answers with `statuses` in turn, then with 200. A 423 matches an outcome with `result: Retry`. */
function lane(statuses: number[] = [], { retries = true } = {}) {
  vi.useFakeTimers();
  const nothing = () => {};
  const database = { away: false, readOnly: false, revision: 0, reads: 0, answers: Promise.resolve() };
  const reach = () => {
    if (database.away) throw new StoreUnavailableError('PostgreSQL is away');
  };
  const keyRevisions = {
    async of() {
      database.reads += 1;
      await database.answers;
      reach();
      return database.revision;
    },
    async raise(_: string, revision: number) {
      reach();
      if (database.readOnly) throw new StoreUnavailableError('PostgreSQL is a standby');
      database.revision = Math.max(database.revision, revision);
      return database.revision;
    },
  };
  const outcome = { plan: { result: 'Retry' }, when: { evaluate: ({ status }: { status: number }) => status === 423 } };
  const destination = { plan: {}, connector: { timeoutMs: 1_000, concurrency: 1 }, outcomes: retries ? [outcome] : [] };
  const retry = { retry: 5, timeoutMs: 1_000, backoffPolicy: 'Linear', backoffDelayMs: 1_000, backoffMaxMs: 1_000 };
  const plan = { name: 'orders', delivery: retry, queues: { outbox: { erp: ['orders:out:erp'] } } };
  const integration = { plan, orderKey: {}, destinations: new Map([['erp', destination]]) };
  const keys: string[] = [];
  const send = async ({ idempotencyKey }: SinkRequest) => {
    keys.push(idempotencyKey);
    return { status: statuses.shift() ?? 200, headers: {}, body: '' };
  };
  const environment = {
    ...{ ackAfterConfirm: true, metrics: createMetrics(), now: Date.now, random: () => 0 },
    ...{ pass: nothing, trouble: nothing, log: { info: nothing }, failing: { failed: nothing, worked: nothing } },
    ...{ journal: { write: nothing }, archive: { write: nothing }, store: { keyRevisions }, sinkOf: () => ({ send }) },
    inForce: () => ({ integrations: new Map([['orders', integration]]) }),
  } as unknown as Environment;
  const place = { integration: 'orders', destination: 'erp' };
  /** Hands the shipment to a new runtime. Returns a function that revokes it. */
  const take = ({ redelivered = false, epoch = 0 } = {}) => {
    const quarantine = new Quarantine({ beginFirst: async () => false, begin: async () => 1, end: async () => {} });
    const inOrder = new InOrder(environment, quarantine, { renew: nothing, onChange: nothing });
    onTestFinished(() => inOrder.stop());
    const shipment = { ...place, document: { ...document, epoch }, attempt: 1, keyRevision: 0, target: {} };
    const revocation = new AbortController();
    const delivery = {
      ...shipmentMessage({ ...shipment, payload: document.body }),
      ...{ queue: 'orders:out:erp', redelivered, deliveryCount: 0, revoked: revocation.signal, ack: nothing },
    };
    void inOrder.take({ stage: 'outbox', ...place }, delivery as unknown as Delivery);
    return () => revocation.abort();
  };
  return { database, keys, take };
}

it('does not use a new idempotency key until PostgreSQL has recorded it', async () => {
  const { database, keys, take } = lane([423]);
  database.readOnly = true;
  take();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(keys).toHaveLength(1);
  database.readOnly = false;
  // The pause between tries is not on the fake clock.
  await vi.waitFor(() => expect(database.revision).toBe(1), 10_000);
  await vi.advanceTimersByTimeAsync(10_000);
  expect([new Set(keys).size, database.revision]).toEqual([2, 1]);
});

it.each([
  ['redelivered', { redelivered: true }],
  ['replayed', { epoch: 1 }],
  ['produced again', {}],
])('continues with the recorded key when the shipment is %s, even before that key was used', async (_, how) => {
  const { database, keys, take } = lane([423]);
  const revoke = take();
  await vi.advanceTimersByTimeAsync(500);
  revoke();
  database.away = true;
  take(how);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(keys).toHaveLength(1);
  database.away = false;
  await vi.advanceTimersByTimeAsync(10_000);
  expect([keys.length, new Set(keys).size]).toEqual([2, 2]);
});

it('does not send a shipment whose lane was lost while its key was looked up', async () => {
  const { database, keys, take } = lane([]);
  const { promise, resolve } = Promise.withResolvers<void>();
  database.answers = promise;
  const revoke = take();
  await vi.advanceTimersByTimeAsync(500);
  revoke();
  resolve();
  await vi.advanceTimersByTimeAsync(10_000);
  expect([database.reads, keys]).toEqual([1, []]);
});

it('does not query PostgreSQL for a destination that cannot refuse', async () => {
  const { database, keys, take } = lane([503], { retries: false });
  database.away = true;
  take({ redelivered: true });
  await vi.advanceTimersByTimeAsync(1_500);
  expect([keys.length, database.reads]).toEqual([2, 0]);
});

it('does not start a document that was revoked while it waited in quarantine', async () => {
  const passed: string[] = [];
  const revocation = new AbortController();
  const begun: string[] = [];
  const begin = async (message: string) => {
    // The first start computes the key, the second would route the document.
    if (begun.push(message) === 2) revocation.abort();
    return 1;
  };
  const environment = {
    ...{ ackAfterConfirm: true, metrics: createMetrics(), now: Date.now, trouble() {}, log: { error() {} } },
    inForce: () => ({ integrations: new Map([['orders', { plan: {}, orderKey: { evaluate: () => 'key' } }]]) }),
    pass: (point: string) => void passed.push(point),
  } as unknown as Environment;
  const inOrder = new InOrder(
    environment,
    new Quarantine({ beginFirst: async () => false, begin, end: async () => {} }),
    {
      renew() {},
      onChange() {},
    },
  );
  onTestFinished(() => inOrder.stop());
  const delivery = {
    ...documentMessage({ ...document, epoch: 0 }, ['orders:inbox']),
    queue: 'orders:inbox',
    deliveryCount: 2,
  };
  const work = { stage: 'inbox', integration: 'orders' } as const;
  await inOrder.take(work, { ...delivery, revoked: revocation.signal } as unknown as Delivery);
  expect(passed).toEqual([]);
  // The steps are counted separately, so that computing the key does not erase the crashes of routing.
  expect(new Set(begun).size).toBe(2);
});
