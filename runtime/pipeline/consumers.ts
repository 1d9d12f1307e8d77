/**
 * Open consumers of a pool: each gives the messages of its queue to the stage that works on them, in turn with the others. Where no order
 * counts that stage is open to the ones before it as well, which hand on to it what would only go through the queue (onward.ts).
 */
import type { Broker, Consumer } from '../broker/broker.ts';
import type { Log } from '../telemetry/log.ts';
import type { Tracer } from '../telemetry/tracing.ts';
import type { InForce } from './environment.ts';
import type { Fair } from './fair.ts';
import type { Onward, Stage } from './onward.ts';
import { inSpan, type Taken } from './traced.ts';
import { queueOf, rootOf, type WantedConsumer } from './wanted.ts';

/** For attempts that are under way when their queue is taken anew, or goes to another runtime: what has not ended then comes again. */
const HAND_OVER_MS = 120_000;
/** Consumers that are being opened at a time: each is three answers of the broker. */
const OPENING = 64;

export interface ConsumersOptions {
  broker: Pick<Broker, 'consume'>;
  onward: Pick<Onward, 'open' | 'close'>;
  fair: Fair;
  log: Log;
  tracer?: Tracer;
  inForce(): InForce;
  /** Does the work on one message. Resolves when that is settled; may reject, but does not throw. */
  take(wanted: WantedConsumer, delivery: Taken): Promise<void>;
}

interface OpenConsumer extends WantedConsumer {
  consumer: Consumer;
  stage?: Stage;
}

export class Consumers {
  readonly #open = new Map<string, OpenConsumer>();
  readonly #options: ConsumersOptions;

  constructor(options: ConsumersOptions) {
    this.#options = options;
  }

  /** Opens and closes so that these are open, by queue. Gives what could not be opened. */
  async become(wanted: ReadonlyMap<string, WantedConsumer>): Promise<(WantedConsumer & { error: Error })[]> {
    for (const [queue, open] of this.#open) {
      const next = wanted.get(queue);
      if (!next || !isTakenAlike(open, next)) void this.handOver(queue);
    }
    const failures: (WantedConsumer & { error: Error })[] = [];
    const missing = [...wanted.values()].filter(({ queue }) => !this.#open.has(queue)).values();
    const open = async () => {
      for (const one of missing) await this.#start(one).catch((error: Error) => failures.push({ ...one, error }));
    };
    await Promise.all(Array.from({ length: OPENING }, open));
    return failures;
  }

  /** Closes one, whose messages go to whoever takes the queue next. Resolves when what is under way has ended. */
  async handOver(queue: string): Promise<void> {
    const { inOrder, work } = this.#open.get(queue) ?? {};
    await this.#close(queue, inOrder || work?.stage === 'outbox' ? HAND_OVER_MS : undefined);
  }

  /** What is in hand after `graceMs` comes again, to another runtime. */
  async close(graceMs: number): Promise<void> {
    await Promise.all([...this.#open.keys()].map((queue) => this.#close(queue, graceMs)));
  }

  async #start(wanted: WantedConsumer): Promise<void> {
    const { broker, onward, fair, log, tracer, take } = this.#options;
    const { queue, prefetch, bytes, inOrder, work } = wanted;
    const root = rootOf(work);
    const taken = (delivery: Taken) =>
      tracer ? inSpan(tracer, work, delivery, (traced) => take(wanted, traced)) : take(wanted, delivery);
    // Deliveries may take long, and what keeps its order may wait in hand: neither is load on the broker.
    const isLoad = work.stage !== 'outbox' && !inOrder;
    const consumer = await broker.consume({
      queue,
      prefetch,
      ...(bytes && { bytes }),
      ...(inOrder && { inOrder }),
      onDelivery: isLoad
        ? (delivery) => fair.run(root, () => taken(delivery))
        : (delivery) => fair.turn(root).then(() => taken(delivery)),
      onTrouble: (error) => log.warn('consuming interrupted', { queue, error: error.message }),
    });
    if (inOrder) return void this.#open.set(queue, { ...wanted, consumer });
    // What is handed on counts as under way where it came from.
    const stage = this.#stage(wanted, consumer, (delivery) =>
      fair.soon(root, () => void taken(delivery).catch(() => delivery.requeue())),
    );
    this.#open.set(queue, { ...wanted, consumer, stage });
    onward.open(stage);
  }

  #stage({ work, prefetch }: WantedConsumer, consumer: Consumer, take: Stage['take']): Stage {
    const { inForce } = this.#options;
    return {
      name: queueOf(work),
      // What takes long waits in a queue of its own, not in the hand of the stage before.
      get width() {
        const takesLong = work.stage === 'inbox' && inForce().integrations.get(work.integration)?.takesLong;
        return takesLong ? 0 : prefetch;
      },
      slow: work.stage === 'outbox',
      get inHand() {
        return consumer.inFlight;
      },
      take,
    };
  }

  async #close(queue: string, graceMs?: number): Promise<void> {
    const { consumer, stage } = this.#open.get(queue) ?? {};
    this.#open.delete(queue);
    // First, so that what comes for it from now on waits in the queue.
    if (stage) this.#options.onward.close(stage);
    await consumer?.stop(graceMs);
  }
}

/** The prefetch of an outbox is what its system bears. That of an inbox depends on how many there are, and none is taken anew for another. */
const isTakenAlike = (one: WantedConsumer, other: WantedConsumer): boolean =>
  one.inOrder === other.inOrder && (one.work.stage !== 'outbox' || one.prefetch === other.prefetch);
