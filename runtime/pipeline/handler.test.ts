import { afterEach, expect, it, vi } from 'vitest';
import type { OutgoingMessage } from '../broker/broker.ts';
import { DEAD_LETTERS } from '../names.ts';
import { StoreUnavailableError } from '../store/store.ts';
import { createMetrics } from '../telemetry/metrics.ts';
import type { Environment } from './environment.ts';
import { Handler } from './handler.ts';
import type { Quarantine } from './quarantine.ts';
import type { Taken } from './traced.ts';
import type { Work } from './wanted.ts';

afterEach(() => void vi.useRealTimers());

const INBOX: Work = { stage: 'inbox', integration: 'orders' };

const PLAIN = { ackAfterConfirm: true, metrics: createMetrics(), pass() {} };

/** `fails`: what the work on each message ends with. `refusal`: what each publish ends with. */
function make(fails?: Error, refusal?: Error) {
  const published: OutgoingMessage[] = [];
  const troubles: unknown[] = [];
  const environment = {
    ...PLAIN,
    broker: {
      publish: async (message: OutgoingMessage) => (refusal ? Promise.reject(refusal) : void published.push(message)),
    },
    inForce: () => ({ integrations: new Map() }),
    log: { warn() {}, error() {} },
    now: () => 0,
    trouble: (root: string, { code }: { code: string }) => void troubles.push([root, code]),
  } as unknown as Environment;
  const take = async (_: unknown, work: () => unknown) => {
    if (fails) throw fails;
    return work();
  };
  return { handler: new Handler(environment, { take } as unknown as Quarantine), published, troubles };
}
const deliveryOf = (revoked = new AbortController().signal) => {
  const settled = { ack: vi.fn(), requeue: vi.fn() };
  const message = { queue: 'orders:inbox', headers: {}, body: Buffer.from('{}'), revoked, ...settled };
  return message as unknown as Taken & typeof settled;
};

it.each([
  ['the broker gives to somebody else by now', deliveryOf(AbortSignal.abort())],
  ['is for an Integration that is not in force any more', deliveryOf()],
])('gives back what %s', async (_, delivery) => {
  const { handler, troubles } = make();
  await handler.take(INBOX, delivery);
  expect(delivery.requeue).toHaveBeenCalledTimes(1);
  expect(troubles).toEqual([]);
});

it('acks a message when its stage has finished, and not before', async () => {
  const stage = Promise.withResolvers<void>();
  const handler = new Handler(PLAIN as unknown as Environment, { take: () => stage.promise } as unknown as Quarantine);
  const delivery = deliveryOf();
  const taken = handler.take(INBOX, delivery);
  await new Promise(setImmediate);
  expect(delivery.ack).not.toHaveBeenCalled();
  stage.resolve();
  await taken;
  expect(delivery.ack).toHaveBeenCalledTimes(1);
});

it('puts back what waits for the platform, after a while, and says so', async () => {
  vi.useFakeTimers();
  const { handler, published, troubles } = make(new StoreUnavailableError('away'));
  const delivery = deliveryOf();
  await handler.take(INBOX, delivery);
  expect(delivery.requeue).not.toHaveBeenCalled();
  vi.runAllTimers();
  expect(delivery.ack).not.toHaveBeenCalled();
  expect(delivery.requeue).toHaveBeenCalledTimes(1);
  expect(troubles).toEqual([['Integration/orders', 'platform.away']]);
  expect(published).toEqual([]);
});

it('makes a dead letter of what nobody foresaw', async () => {
  const { handler, published, troubles } = make(new TypeError('undefined is not a function'));
  const delivery = deliveryOf();
  await handler.take(INBOX, delivery);
  expect(published).toMatchObject([{ exchange: DEAD_LETTERS, headers: { 'crossdock-code': 'internal.error' } }]);
  expect(delivery.ack).toHaveBeenCalledTimes(1);
  expect(troubles).toEqual([['Integration/orders', 'internal.error']]);
});

it('tells its caller of a message that cannot even be dead-lettered, or requeues it if nobody waits', async () => {
  const { handler } = make(new TypeError('unforeseen'), new Error('no dead letters'));
  const [awaited, handed] = [deliveryOf(), deliveryOf()];
  await expect(handler.take(INBOX, awaited)).rejects.toThrow('no dead letters');
  handler.start(INBOX, handed);
  await vi.waitFor(() => expect(handed.requeue).toHaveBeenCalledTimes(1));
  expect(awaited.ack).not.toHaveBeenCalled();
  expect(handed.ack).not.toHaveBeenCalled();
});

it('does not start a message that was revoked while it waited in the quarantine', async () => {
  const revocation = new AbortController();
  const inForce = vi.fn(() => ({ integrations: new Map() }));
  const take = async (_: unknown, work: () => unknown) => {
    revocation.abort();
    return work();
  };
  const delivery = deliveryOf(revocation.signal);
  await new Handler({ ...PLAIN, inForce } as unknown as Environment, { take } as unknown as Quarantine).take(
    INBOX,
    delivery,
  );
  expect(delivery.requeue).toHaveBeenCalledTimes(1);
  expect(inForce).not.toHaveBeenCalled();
});
