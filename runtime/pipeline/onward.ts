/**
 * A queue is for waiting. What a stage makes of a message goes on to the next stage at once, in this process, where that has room; else into
 * its queue, to whoever is free. Either way the message that it was made of stays in its own queue, unacked, until all that came of it is
 * confirmed: should this process die it comes again, and the same is made of it under the same ids.
 */
import type { Broker, Delivery, OutgoingMessage } from '../broker/broker.ts';
import type { Made } from './messages.ts';

/** The message that another was made of. */
export type MadeFrom = Pick<Delivery, 'redelivered' | 'revoked'>;

/** A stage that works here, on what comes from one queue. */
export interface Stage {
  /** Logical name of the queue, by which it is published to. */
  readonly name: string;
  /** Messages that it takes at a time ... */
  readonly width: number;
  /** ... and that it has from its queue now. Where some wait there, they fill the width, and nothing overtakes them. */
  readonly inHand: number;
  /** Whether it may take as long as somebody else's system. */
  readonly slow: boolean;
  /** Settles it in the end, whatever happens. */
  take(delivery: Delivery): void;
}

/**
 * Of those that may take long, at a time: the messages that they were made of are in the hand of another stage meanwhile, which must be able to
 * go on with others.
 */
const MOST_SLOW = 400;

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
  /** What it has in hand is its own. */
  close(stage: Stage): void {
    if (this.#stages.get(stage.name)?.stage === stage) this.#stages.delete(stage.name);
  }

  /**
   * For what is all that is made of a message, `from`, which stays in its queue until this resolves. What came back once goes step by step:
   * should it end this process, its queue says where. What is not begun yet when `from` is revoked is left to its redelivery. `to` is the logical name of the queue; `message` makes what is published to it, by `publish`.
   */
  pass(to: string, made: Made, message: () => OutgoingMessage, from: MadeFrom, publish = this.#publish): Promise<void> {
    const open = this.#stages.get(to);
    if (!open || from.redelivered) return publish(message());
    const { stage } = open;
    if (stage.inHand + open.handed >= stage.width || (stage.slow && this.#slow >= MOST_SLOW)) return publish(message());
    const slow = stage.slow ? 1 : 0;
    open.handed += 1;
    this.#slow += slow;
    return new Promise((resolve) => {
      const onSettled = (acked: boolean) => {
        open.handed -= 1;
        this.#slow -= slow;
        resolve(acked || from.revoked.aborted ? undefined : publish(message()));
      };
      stage.take(new Handed(to, made, message, from.revoked, onSettled));
    });
  }
}

/** As it would have come from the queue; its message is made for who asks for it, as for the dead letters. */
export class Handed implements Delivery {
  readonly queue: string;
  readonly made: Made;
  readonly redelivered = false;
  readonly deliveryCount = 0;
  readonly offset = undefined;
  readonly revoked: AbortSignal;
  readonly #make: () => OutgoingMessage;
  #message: OutgoingMessage | undefined;
  #onSettled: ((acked: boolean) => void) | undefined;

  /** `onSettled` is called once. What is not acked belongs into the queue that it has not seen yet. */
  constructor(
    to: string,
    made: Made,
    message: () => OutgoingMessage,
    revoked: AbortSignal,
    onSettled: (acked: boolean) => void,
  ) {
    this.queue = to;
    this.made = made;
    this.#make = message;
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
    this.#message ??= this.#make();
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
