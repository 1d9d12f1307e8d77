/**
 * A pool's open consumers. Each passes its queue's messages to the matching stage, taking turns with the others.
 * Unordered stages also accept direct handoffs from earlier stages, which bypass the queue (onward.ts).
 */
import type { Broker, Consumer } from '../broker/broker.ts';
import type { Log } from '../telemetry/log.ts';
import type { Tracer } from '../telemetry/tracing.ts';
import type { InForce } from './environment.ts';
import type { Fair } from './fair.ts';
import type { Onward, Stage } from './onward.ts';
import { inSpan, type Taken } from './traced.ts';
import { queueOf, rootOf, type WantedConsumer, type Work } from './wanted.ts';

/**
 * Grace period for attempts in flight when their queue's consumer is reopened or moves to another runtime. Unfinished
 * ones are redelivered.
 */
const HAND_OVER_MS = 120_000;
/** Number of consumers opened concurrently. Each takes three round trips to the broker. */
const OPENING = 64;

export interface ConsumersOptions {
  broker: Pick<Broker, 'consume'>;
  onward: Pick<Onward, 'open' | 'close'>;
  fair: Fair;
  log: Log;
  tracer?: Tracer;
  inForce(): InForce;
  /** Processes one message and resolves when it is settled. May reject, but never throws synchronously. */
  take(wanted: WantedConsumer, delivery: Taken): Promise<void>;
  /** Processes an unordered message that nobody waits for, and settles it whatever happens. */
  start(work: Work, delivery: Taken): void;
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

  /** Opens and closes consumers to match `wanted`, which is keyed by queue. Returns those that could not be opened. */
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

  /**
   * Closes a consumer, leaving its messages to the queue's next consumer. Resolves when the work in flight has ended.
   */
  async handOver(queue: string): Promise<void> {
    const { inOrder, work } = this.#open.get(queue) ?? {};
    await this.#close(queue, inOrder || work?.stage === 'outbox' ? HAND_OVER_MS : undefined);
  }

  /** Closes all consumers. Messages still unacknowledged after `graceMs` are redelivered to another runtime. */
  async close(graceMs: number): Promise<void> {
    await Promise.all([...this.#open.keys()].map((queue) => this.#close(queue, graceMs)));
  }

  async #start(wanted: WantedConsumer): Promise<void> {
    const { broker, onward, fair, log, tracer, take, start } = this.#options;
    const { queue, prefetch, bytes, inOrder, work } = wanted;
    const root = rootOf(work);
    const taken = (delivery: Taken) =>
      tracer ? inSpan(tracer, work, delivery, (traced) => take(wanted, traced)) : take(wanted, delivery);
    // Outbox deliveries can be slow and ordered messages can wait unacknowledged, so neither counts as load on the
    // broker.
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
    // A direct handoff is already counted as in flight by the stage that it came from.
    const stage = this.#stage(wanted, consumer, (delivery) =>
      fair.soon(root, () => (tracer ? void taken(delivery).catch(() => delivery.requeue()) : start(work, delivery))),
    );
    this.#open.set(queue, { ...wanted, consumer, stage });
    onward.open(stage);
  }

  #stage({ work, prefetch }: WantedConsumer, consumer: Consumer, take: Stage['take']): Stage {
    const { inForce } = this.#options;
    return {
      name: queueOf(work),
      // Slow work waits in its own queue, instead of holding up the previous stage.
      width: () => (work.stage === 'inbox' && inForce().integrations.get(work.integration)?.takesLong() ? 0 : prefetch),
      slow: work.stage === 'outbox',
      inHand: () => consumer.inFlight,
      take,
    };
  }

  async #close(queue: string, graceMs?: number): Promise<void> {
    const { consumer, stage } = this.#open.get(queue) ?? {};
    this.#open.delete(queue);
    // Close the stage first, so that new messages for it go to the queue.
    if (stage) this.#options.onward.close(stage);
    await consumer?.stop(graceMs);
  }
}

/**
 * Whether a consumer can stay open. An outbox's prefetch is what its system can handle, so a change matters. An inbox's
 * depends on the number of inboxes, and is not worth reopening for. Documents that an ordered inbox holds under an old
 * key must be received again, or they would be queued in the new lanes, where documents with the new key overtake them.
 */
const isTakenAlike = (one: WantedConsumer, other: WantedConsumer): boolean =>
  one.inOrder === other.inOrder &&
  one.keyExpression === other.keyExpression &&
  (one.work.stage !== 'outbox' || one.prefetch === other.prefetch);
