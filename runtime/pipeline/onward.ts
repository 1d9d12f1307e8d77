/**
 * Queues are only for waiting. A stage's output goes directly to the next stage in this process if that has capacity,
 * and otherwise to its queue, for any free runtime. Either way, the source message stays unacked in its own queue until
 * all its output is confirmed. If this process dies, it is redelivered and produces the same output with the same IDs.
 */
import type { Broker, Delivery, OutgoingMessage } from '../broker/broker.ts';
import { hasPlentyOfRoom } from '../broker/width.ts';
import { documentMessage, type Made, shipmentMessage } from './messages.ts';
import type { Ackable, PendingAck } from './pending-ack.ts';
import { rawMessage } from './raw-interchange.ts';

/** The source message from which another was produced. */
export type MadeFrom = Pick<Delivery, 'redelivered' | 'revoked' | 'unhurried'> & Ackable;

/** A stage in this process that consumes one queue. */
export interface Stage {
  /** The queue's logical name, which publishers use. */
  readonly name: string;
  /** How many messages the stage can process at once. */
  width(): number;
  /**
   * How many it currently holds from its queue. If the queue has a backlog, these fill `width`, so handoffs cannot
   * overtake it.
   */
  inHand(): number;
  /** Whether the stage may have to wait for an external system. */
  readonly slow: boolean;
  /** Must eventually settle the delivery, whatever happens. */
  take(delivery: Delivery): void;
}

/**
 * Maximum concurrent handoffs to slow stages. Their source messages occupy the previous stage meanwhile, and that stage
 * needs room for other work.
 */
const MOST_SLOW = 400;

const messageOf = (to: string, made: Made): OutgoingMessage =>
  'raw' in made
    ? rawMessage(made.raw)
    : 'document' in made
      ? documentMessage(made.document, [to])
      : shipmentMessage(made.shipment);

export class Onward {
  readonly #publish: Broker['publish'];
  readonly #stages = new Map<string, { stage: Stage; handed: number }>();
  #slow = 0;

  constructor(broker: Pick<Broker, 'publish'>) {
    this.#publish = (message) => broker.publish(message);
  }

  open(stage: Stage): void {
    this.#stages.set(stage.name, { stage, handed: 0 });
  }
  /** Stops new handoffs. The stage still finishes those that it has. */
  close(stage: Stage): void {
    if (this.#stages.get(stage.name)?.stage === stage) this.#stages.delete(stage.name);
  }

  /**
   * Passes on the only output of the message `from`, which must stay in its queue until this resolves. If it has a
   * `pendingAck`, that waits for a handoff instead, and nothing is returned. A redelivered message always goes through
   * the queues, so that if it crashes this process, its queue shows at which stage. Work that has not started when
   * `from` is revoked is left to the redelivery.
   *
   * `to` is the logical queue name.
   */
  pass(to: string, made: Made, from: MadeFrom, publish = this.#publish): Promise<void> | undefined {
    const open = this.#stages.get(to);
    if (!open || from.redelivered) return publish(messageOf(to, made));
    const { stage } = open;
    const width = stage.width();
    const used = stage.inHand() + open.handed;
    if (used >= width || (stage.slow && this.#slow >= MOST_SLOW)) return publish(messageOf(to, made));
    const slow = stage.slow ? 1 : 0;
    open.handed += 1;
    this.#slow += slow;
    const { pendingAck, revoked } = from;
    const waiter = pendingAck ? undefined : Promise.withResolvers<void>();
    const handed = new Handed(to, made, revoked, (acked) => {
      open.handed -= 1;
      this.#slow -= slow;
      const queued = acked || revoked.aborted ? undefined : publish(messageOf(to, made));
      if (pendingAck) confirmAfter(pendingAck, queued);
      else waiter!.resolve(queued);
    });
    handed.unhurried = from.unhurried === true && hasPlentyOfRoom(width, used);
    pendingAck?.expect();
    stage.take(handed);
    return waiter?.promise;
  }
}

/**
 * If a queue refuses what its stage gave back, the source message is requeued. Once it is redelivered from a queue,
 * there is no handoff, so the stage that made the output sees the refusal and reports it. A source that was itself a
 * handoff reaches its queue only now, and takes one more round.
 */
function confirmAfter(pendingAck: PendingAck, queued: Promise<void> | undefined): void {
  if (!queued) pendingAck.confirm();
  else void queued.catch(() => pendingAck.requeue()).then(() => pendingAck.confirm());
}

/**
 * A direct handoff that looks like a delivery from the queue. The AMQP message is built only on demand, as for a dead
 * letter.
 */
export class Handed implements Delivery {
  readonly queue: string;
  readonly made: Made;
  readonly redelivered = false;
  readonly deliveryCount = 0;
  readonly offset = undefined;
  unhurried = false;
  pendingAck: PendingAck | undefined;
  readonly revoked: AbortSignal;
  #message: OutgoingMessage | undefined;
  #onSettled: ((acked: boolean) => void) | undefined;

  /** `onSettled` is called once. A handoff that is not acked must then be published to the queue that it bypassed. */
  constructor(to: string, made: Made, revoked: AbortSignal, onSettled?: (acked: boolean) => void) {
    this.queue = to;
    this.made = made;
    this.revoked = revoked;
    this.#onSettled = onSettled;
  }
  ack(): void {
    this.#settle(true);
  }
  requeue(): void {
    this.#settle(false);
  }
  reject(): void {
    this.#settle(false);
  }
  #settle(acked: boolean): void {
    const tell = this.#onSettled;
    this.#onSettled = undefined;
    tell?.(acked);
  }
  get #outgoing(): OutgoingMessage {
    this.#message ??= messageOf(this.queue, this.made);
    return this.#message;
  }
  get routingKey(): string {
    return this.#outgoing.routingKey;
  }
  get exchange(): string {
    return this.#outgoing.exchange;
  }
  get body(): Buffer {
    return this.#outgoing.body;
  }
  get contentType(): string {
    return this.#outgoing.contentType;
  }
  get messageId(): string | undefined {
    return this.#outgoing.messageId;
  }
  get headers(): Delivery['headers'] {
    return this.#outgoing.headers ?? {};
  }
}
