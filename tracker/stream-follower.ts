/**
 * Follows one stream of a namespace (the journal or the payloads) into PostgreSQL. Each attachment starts at the last
 * folded message and expects exactly that message. Otherwise the stream was truncated before it was folded, or
 * recreated under the same name. Such a gap is logged and recorded, and the retained stream is refolded from its start,
 * which is idempotent.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Broker, Consumer, Delivery, StreamOffset } from '../runtime/broker/broker.ts';
import type { Place } from './place.ts';
import { FencedError, type Followed, type Position, readPosition, samePosition, writeBatch } from './store.ts';

export interface StreamOptions extends Place {
  /** The broker's trouble is also reported as the follower's. */
  broker: Broker;
  /** How long to wait for the last folded message. Default: 10 s. */
  attachDeadlineMs?: number;
}

const MAX_BATCH_BYTES = 4 * 1024 * 1024;
const RETRY_MS = 1_000;
/**
 * The minimum interval between batches under light load: a commit costs PostgreSQL as much for one entry as for a
 * hundred.
 */
const GATHER_MS = 200;
/** An existing stream delivers the requested message immediately; a recreated one delivers nothing. */
const ATTACH_DEADLINE_MS = 10_000;

/** One subscription to the stream, with its pending deliveries. */
interface Attachment {
  waiting: Delivery[];
  /** Undefined when reading from the start of the stream. */
  expected: Position | undefined;
  /** Whether the first delivery has been checked. */
  verified: boolean;
}

/** Retries through all broker and database failures, and reports them in `trouble`. */
export class StreamFollower<T extends { at: number }> {
  readonly #options: StreamOptions;
  readonly #stream: Followed<T>;
  readonly #ended = Promise.withResolvers<'Stopped' | 'Fenced'>();
  #position: Position | undefined;
  /** Failed writes since the last successful one. Any of them may have committed without a response. */
  #attempted: { after: Position; gap: string | undefined }[] = [];
  /** False while the stream is being refolded from its start. */
  #resuming = true;
  /** A gap to record with the next batch. */
  #gap: string | undefined;
  #attachment: Attachment | undefined;
  #consumer: Consumer | undefined;
  #deadline: NodeJS.Timeout | undefined;
  #working = false;
  #stopped = false;
  #trouble: string | undefined;
  #gaps = 0;
  #setAside = 0;

  constructor(options: StreamOptions, stream: Followed<T>) {
    this.#options = options;
    this.#stream = stream;
    this.#trouble = `not attached to its ${stream.noun} yet`;
    void this.#begin();
  }

  /** The current error, if any, that prevents folding. */
  get trouble(): string | undefined {
    return this.#trouble ?? this.#options.broker.trouble;
  }
  /** Gaps noticed by this process. The all-time record is in the database. */
  get gaps(): number {
    return this.#gaps;
  }
  /** Odd entries set aside by this process. */
  get setAside(): number {
    return this.#setAside;
  }
  /** Whether the follower has found its position in the stream. */
  get attached(): boolean {
    const { verified, expected } = this.#attachment ?? {};
    return this.#attachment !== undefined && (verified === true || expected === undefined);
  }
  /** Messages that were delivered and are not in the database yet; bounded by the prefetch. */
  get behind(): number {
    return this.#attachment?.waiting.length ?? 0;
  }
  /** The age in ms of the oldest message that is not in the database yet. */
  get lagMs(): number {
    const oldest = this.#attachment?.waiting[0];
    const at = oldest && this.#stream.read(oldest.body, 0n).entries[0]?.at;
    return at === undefined ? 0 : Math.max(0, Date.now() - at);
  }
  /** Fenced: another tracker moved the position, and this one stopped. */
  get ended(): Promise<'Stopped' | 'Fenced'> {
    return this.#ended.promise;
  }

  stop(): Promise<void> {
    return this.#end('Stopped');
  }

  async #end(how: 'Stopped' | 'Fenced'): Promise<void> {
    if (this.#stopped) return;
    this.#stopped = true;
    clearTimeout(this.#deadline);
    await this.#consumer?.stop(0);
    this.#ended.resolve(how);
  }

  async #begin(): Promise<void> {
    const { database, namespace } = this.#options;
    await this.#untilDone(async () => {
      this.#position = await readPosition(database, namespace, this.#stream);
    });
    await this.#consume();
  }

  async #consume(): Promise<void> {
    const { broker, namespace, log } = this.#options;
    await this.#untilDone(async () => {
      const consumer = await broker.consume({
        queue: this.#stream.queue,
        prefetch: this.#stream.prefetch,
        offset: () => this.#attach(),
        onDelivery: (delivery) => {
          this.#attachment?.waiting.push(delivery);
          void this.#work();
        },
        onTrouble: (error) => {
          this.#trouble = `${this.#stream.noun}: ${error.message}`;
          log.warn('stream interrupted', { namespace, stream: this.#stream.queue, error: error.message });
        },
      });
      this.#consumer = consumer;
      if (this.#stopped) await consumer.stop(0);
    });
    // Process the deliveries that arrived before `#consumer` was set.
    void this.#work();
  }

  /**
   * Called for every attachment, including reconnects. Deliveries pending from the previous one are dropped, because
   * they will be delivered again.
   */
  #attach(): StreamOffset {
    const expected = this.#resuming ? this.#position : undefined;
    this.#attachment = { waiting: [], expected, verified: false };
    this.#trouble = undefined;
    clearTimeout(this.#deadline);
    if (expected)
      this.#deadline = setTimeout(
        () => this.#consumer && void this.#startOver(undefined),
        this.#options.attachDeadlineMs ?? ATTACH_DEADLINE_MS,
      );
    return expected?.offset ?? 'first';
  }

  /**
   * Refolds the retained stream from its start. `detail` is undefined if it is not yet known whether there is a gap.
   */
  async #startOver(detail: string | undefined): Promise<void> {
    this.#resuming = false;
    if (detail !== undefined) this.#noticed(detail);
    const consumer = this.#consumer;
    this.#consumer = undefined;
    this.#attachment = undefined;
    await consumer?.stop(0);
    await this.#consume();
  }

  #noticed(detail: string): void {
    const { namespace, log } = this.#options;
    if (this.#gap === undefined) this.#gaps += 1;
    this.#gap = detail;
    log.error('gap in a stream: the tracker may miss what was in it', {
      namespace,
      stream: this.#stream.queue,
      detail,
    });
  }

  async #work(): Promise<void> {
    if (this.#working || !this.#consumer) return;
    this.#working = true;
    while (!this.#stopped && this.#consumer && this.#attachment?.waiting.length) {
      const began = performance.now();
      const before = this.behind;
      await this.#untilDone(() => this.#turn());
      const rest = began + GATHER_MS - performance.now();
      // Do not pause when the prefetch is half full or more, because the broker may have more waiting.
      if (rest > 0 && Math.max(before, this.behind) < this.#stream.prefetch / 2) await delay(rest);
    }
    this.#working = false;
  }

  async #turn(): Promise<void> {
    const attachment = this.#attachment;
    // A retry may find a new attachment that has received nothing yet.
    if (!attachment?.waiting.length) return;
    if (!attachment.verified && !(await this.#continues(attachment))) return;
    const batch: Delivery[] = [];
    for (let bytes = 0; batch.length < attachment.waiting.length && bytes < MAX_BATCH_BYTES; ) {
      const delivery = attachment.waiting[batch.length]!;
      bytes += delivery.body.length;
      batch.push(delivery);
    }
    await this.#write(batch);
    attachment.waiting.splice(0, batch.length);
    for (const delivery of batch) delivery.ack();
    this.#trouble = undefined;
  }

  /** Checks the first delivery and notes any gap. Returns false, and starts over, if it is not the expected message. */
  async #continues(attachment: Attachment): Promise<boolean> {
    const first = attachment.waiting[0]!;
    const { expected } = attachment;
    const { noun } = this.#stream;
    if (expected) {
      clearTimeout(this.#deadline);
      if (!samePosition(expected, positionOf(first))) {
        void this.#startOver(
          first.offset! > expected.offset
            ? `the ${noun} continues at offset ${first.offset}; the last that was folded is ${expected.offset}`
            : `the ${noun} was made anew: offset ${first.offset} holds another message than the one that was folded`,
        );
        return false;
      }
    } else if (!this.#position && first.offset !== 0n)
      this.#noticed(`the ${noun} starts at offset ${first.offset}: what was before was cut off`);
    else if (
      this.#position &&
      this.#gap === undefined &&
      !(await this.#stream.knows(this.#options.database, this.#options.namespace, first))
    )
      this.#noticed(`the ${noun} does not hold the message that was folded last: it was made anew or cut off`);
    attachment.verified = true;
    return true;
  }

  async #write(batch: readonly Delivery[]): Promise<void> {
    const { database, namespace, log } = this.#options;
    const above = this.#resuming ? this.#position?.offset : undefined;
    const fresh = batch.filter(({ offset }) => above === undefined || offset! > above);
    if (fresh.length === 0) return;
    const read = fresh.map(({ body, offset }) => this.#stream.read(body, offset!));
    const before = this.#position;
    const after = positionOf(fresh.at(-1)!);
    const gap = this.#gap;
    const entries = read.flatMap((message) => message.entries);
    const odd = read.flatMap((message) => message.odd);
    try {
      const aside = await writeBatch(this.#stream, database, namespace, { entries, odd, gap, before, after });
      this.#setAside += aside.length;
      for (const { offset, reason } of aside)
        log.error('an odd entry was set aside', {
          namespace,
          stream: this.#stream.queue,
          offset: String(offset),
          reason,
        });
      this.#wrote({ after, gap });
    } catch (error) {
      if (error instanceof FencedError) await this.#fenced(error);
      this.#attempted.push({ after, gap });
      throw error;
    }
  }

  #wrote({ after, gap }: { after: Position; gap: string | undefined }): void {
    this.#attempted = [];
    this.#position = after;
    this.#resuming = true;
    if (this.#gap === gap) this.#gap = undefined;
  }

  /**
   * Stops the follower, unless the stored position is from one of its own earlier attempts, whose response was lost.
   */
  async #fenced(error: FencedError): Promise<never> {
    const { database, namespace, log } = this.#options;
    const now = await readPosition(database, namespace, this.#stream);
    const own = this.#attempted.find(({ after }) => samePosition(now, after));
    if (own) {
      this.#wrote(own);
      throw new Error('an earlier commit got no answer');
    }
    log.warn('another tracker took over', { namespace });
    await this.#end('Fenced');
    throw error;
  }

  /** Retries until the work succeeds or the follower is stopped. */
  async #untilDone(work: () => Promise<void>): Promise<void> {
    while (!this.#stopped) {
      try {
        await work();
        return;
      } catch (error) {
        if (this.#stopped) return;
        const { namespace, log } = this.#options;
        this.#trouble = (error as Error).message;
        log.warn('stream not followed, trying again', { namespace, stream: this.#stream.queue, error: this.#trouble });
        await delay(RETRY_MS);
      }
    }
  }
}

const positionOf = ({ offset, messageId }: Delivery): Position => ({ offset: offset!, message: messageId ?? '' });
