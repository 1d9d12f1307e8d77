import { expect, it } from 'vitest';
import type { ConsumerOptions, Delivery } from '../broker/broker.ts';
import type { Log } from '../telemetry/log.ts';
import type { Tracer } from '../telemetry/tracing.ts';
import { Consumers } from './consumers.ts';
import type { InForce } from './environment.ts';
import { Fair } from './fair.ts';
import type { Stage } from './onward.ts';
import { type WantedConsumer, type Work, wantedConsumers } from './wanted.ts';

const inboxOf = (integration: string, more: Partial<WantedConsumer> = {}): WantedConsumer => ({
  queue: `${integration}:inbox`,
  prefetch: 10,
  work: { stage: 'inbox', integration },
  ...more,
});
const wantedOf = (...all: WantedConsumer[]) => new Map(all.map((one) => [one.queue, one]));

/** Consumers of a broker that has all queues but the `missing`; `log` tells what is done, in its order. */
function make(failure?: Error, tracer?: Tracer) {
  const log: string[] = [];
  const missing = new Set<string>();
  const stages = new Map<string, Stage>();
  const takesLong = new Set<string>();
  const taken: Work[] = [];
  const deliver = new Map<string, ConsumerOptions['onDelivery']>();
  const consumers = new Consumers({
    broker: {
      async consume({ queue, onDelivery }) {
        if (missing.has(queue)) throw new Error('no queue');
        log.push(`open ${queue}`);
        deliver.set(queue, onDelivery);
        return { queue, inFlight: 3, stop: async (graceMs) => void log.push(`stop ${queue} ${graceMs}`) };
      },
    },
    onward: {
      open: (stage) => void stages.set(stage.name, stage),
      close(stage) {
        log.push(`close ${stage.name}`);
        stages.delete(stage.name);
      },
    },
    ...(tracer && { tracer }),
    fair: new Fair(),
    log: {} as Log,
    inForce: () =>
      ({ integrations: { get: (name: string) => ({ takesLong: () => takesLong.has(name) }) } }) as unknown as InForce,
    async take({ work }) {
      if (failure) throw failure;
      taken.push(work);
    },
    start: (work) => void taken.push(work),
  });
  return { consumers, log, missing, stages, takesLong, taken, deliver };
}

it('opens what is wanted and not open, and closes what is open and not wanted', async () => {
  const { consumers, log, stages } = make();
  await consumers.become(wantedOf(inboxOf('a'), inboxOf('b')));
  await consumers.become(wantedOf(inboxOf('b', { prefetch: 5 }), inboxOf('c')));
  // What is made for it from now on waits in the queue, and only then the consumer ends.
  expect(log).toEqual([
    ...['open a:inbox', 'open b:inbox'],
    ...['close a:inbox', 'stop a:inbox undefined', 'open c:inbox'],
  ]);
  expect([...stages.keys()]).toEqual(['b:inbox', 'c:inbox']);
});

it('takes as many at a time as a Connector bears by now, while what is on its way ends in peace', async () => {
  const { consumers, log, stages } = make();
  const outbox = (prefetch: number): WantedConsumer => ({
    queue: 'a:out:erp#2',
    prefetch,
    work: { stage: 'outbox', integration: 'a', destination: 'erp' },
  });
  await consumers.become(wantedOf(outbox(8)));
  await consumers.become(wantedOf(outbox(50)));
  expect(log).toEqual([...['open a:out:erp#2', 'close a:out:erp', 'stop a:out:erp#2 120000'], 'open a:out:erp#2']);
  const stage = stages.get('a:out:erp')!;
  expect([stage.width(), stage.slow]).toEqual([50, true]);
});

it('tells which queue cannot be consumed, opens the others, and that one when it is there', async () => {
  const { consumers, log, missing } = make();
  const wanted = wantedOf(inboxOf('a'), inboxOf('b'));
  missing.add('a:inbox');
  expect(await consumers.become(wanted)).toMatchObject([{ queue: 'a:inbox', error: { message: 'no queue' } }]);
  expect(log).toEqual(['open b:inbox']);
  missing.clear();
  expect(await consumers.become(wanted)).toEqual([]);
  expect(log).toEqual(['open b:inbox', 'open a:inbox']);
});

it('leaves time to what is under way where the order counts, and lets nothing overtake the queue', async () => {
  const { consumers, log, stages } = make();
  const ordered = wantedOf(inboxOf('a', { inOrder: true }));
  await consumers.become(wantedOf(inboxOf('a')));
  await consumers.become(ordered);
  expect(stages.size).toBe(0);
  await consumers.handOver('a:inbox');
  await consumers.become(ordered);
  await consumers.become(wantedOf(inboxOf('a')));
  expect(log).toEqual([
    ...['open a:inbox', 'close a:inbox', 'stop a:inbox undefined'],
    ...['open a:inbox', 'stop a:inbox 120000'],
    ...['open a:inbox', 'stop a:inbox 120000'],
    'open a:inbox',
  ]);
});

it('returns the documents of an ordered inbox when its key changes, because they were given the old one', async () => {
  const { consumers, log } = make();
  const orderedBy = (keyExpression: string) => {
    const plan = { name: 'a', state: 'Running', ordering: { keyExpression }, queues: { inbox: ['a:inbox'] } };
    const integrations = new Map([['a', { plan, destinations: new Map() }]]);
    return wantedConsumers({ integrations, tables: new Map(), holds: { on() {} } } as unknown as InForce, 0);
  };
  await consumers.become(orderedBy('sku'));
  log.length = 0;
  await consumers.become(orderedBy('sku'));
  expect(log).toEqual([]);
  await consumers.become(orderedBy('shelf'));
  expect(log).toEqual(['stop a:inbox 120000', 'open a:inbox']);
});

it('closes all of them in the time that is left', async () => {
  const { consumers, log, stages } = make();
  await consumers.become(wantedOf(inboxOf('a'), inboxOf('b', { inOrder: true })));
  log.length = 0;
  await consumers.close(500);
  expect(log).toEqual(['close a:inbox', 'stop a:inbox 500', 'stop b:inbox 500']);
  expect(stages.size).toBe(0);
});

it('a stage takes from its queue and from the stages before it, but nothing that would hold these up', async () => {
  const { consumers, stages, takesLong, taken, deliver } = make();
  const { work } = inboxOf('a');
  await consumers.become(wantedOf(inboxOf('a')));
  const stage = stages.get('a:inbox')!;
  await deliver.get('a:inbox')!({} as Delivery);
  stage.take({} as Delivery);
  await expect.poll(() => taken).toEqual([work, work]);
  expect([stage.width(), stage.inHand(), stage.slow]).toEqual([10, 3, false]);
  takesLong.add('a');
  expect(stage.width()).toBe(0);
});

it('what was handed to a traced stage that fails is put back', async () => {
  const { consumers, stages } = make(new Error('unforeseen'), { start: () => ({}) } as unknown as Tracer);
  await consumers.become(wantedOf(inboxOf('a')));
  const back = Promise.withResolvers<string>();
  stages
    .get('a:inbox')!
    .take({ headers: {}, body: Buffer.alloc(0), requeue: () => back.resolve('put back') } as Delivery);
  expect(await back.promise).toBe('put back');
});
