/**
 * Writes batches of entries to a stream (JOURNAL or PAYLOADS). A message holds a JSON array, and its messageId is the
 * first entry's ID, so that a reader resuming at an offset can check that it is still the same message. A batch costs
 * the broker little more than a single entry, so entries are accumulated under load.
 */
import { type Broker, PublishFailedError } from '../broker/broker.ts';
import { backoff, type Log, within } from '../broker/common.ts';
import { JOURNAL, PAYLOADS } from '../names.ts';
import type { JournalEntry } from './entry.ts';
import { Packer } from './packed.ts';
import { PAYLOAD_CONTENT_TYPE, type PayloadEntry, payloadHead, payloadMessage } from './payload.ts';

export { entryId } from './outranks.ts';

export interface JournalOptions {
  namespace: string;
  log: Log;
  /** Maximum entries per message. Default 1,024. */
  maxEntries?: number;
  /** Maximum bytes of unconfirmed entries. Beyond this, `write` waits until some are confirmed. Default 16 MiB. */
  maxBytes?: number;
  /** Called with a message's entry count when it is confirmed. */
  onConfirmed?(entries: number): void;
}

export interface StreamWriter<T> {
  /** Same contract as `Journal.write`. Rejects with PublishFailedError. */
  write(entry: T, patient?: boolean): Promise<void>;
  /** Number of entries not yet confirmed. */
  readonly pending: number;
  /** Why entries are currently not being confirmed. */
  readonly trouble: string | undefined;
  /**
   * Stops accepting entries. Resolves when all are confirmed, or after `graceMs` (default 10 s), rejecting the rest.
   */
  close(graceMs?: number): Promise<void>;
}

/** How a stream's entries are serialized. */
interface Form<T> {
  stream: string;
  contentType: string;
  text(entry: T): string;
  body(entry: T): Buffer | undefined;
  message(texts: readonly string[], bodies: readonly Buffer[]): Buffer;
}

const JOURNAL_FORM: Form<JournalEntry> = {
  stream: JOURNAL,
  contentType: 'application/json',
  text: JSON.stringify,
  body: () => undefined,
  message: (texts) => Buffer.from(`[${texts.join(',')}]`),
};
const PAYLOAD_FORM: Form<PayloadEntry> = {
  stream: PAYLOADS,
  contentType: PAYLOAD_CONTENT_TYPE,
  text: payloadHead,
  body: ({ body }) => body,
  message: payloadMessage,
};

function awaitedLater(promise: Promise<void>): Promise<void> {
  promise.catch(() => {});
  return promise;
}

/** The entries of one message, and the single promise that all their writers await. */
class Batch {
  readonly texts: string[] = [];
  readonly bodies: Buffer[] = [];
  entries = 0;
  bytes = 0;
  firstId = '';
  readonly done = Promise.withResolvers<void>();
  readonly confirmed = awaitedLater(this.done.promise);
}

/** Keeps stream messages far below RabbitMQ 4's limit of 16 MiB. */
const MAX_BATCH_BYTES = 512 * 1024;

/** Each entry in a message delays the next message by this much. Below 2,000 entries per second, this has no effect. */
const GATHER_MS_PER_ENTRY = 0.5;
/** Upper limit of that delay. */
const MAX_GATHER_MS = 5;

/** How long a message of only patient entries waits for more. */
const PATIENCE_MS = 25;
/** With this many entries it waits no longer. */
const ENOUGH_ENTRIES = 64;

export const openJournal = (broker: Broker, options: JournalOptions): StreamWriter<JournalEntry> =>
  new Writer(broker, JOURNAL_FORM, options);
/** Opens the writer for payloads, which are batched and confirmed like journal entries. */
export const openArchive = (broker: Broker, options: JournalOptions): StreamWriter<PayloadEntry> =>
  new Writer(broker, PAYLOAD_FORM, options);

class Writer<T extends { id: string }> implements StreamWriter<T> {
  readonly #broker: Broker;
  readonly #form: Form<T>;
  readonly #stream: string;
  readonly #log: Log;
  readonly #headers: { 'crossdock-namespace': string };
  readonly #maxEntries: number;
  readonly #maxBytes: number;
  readonly #onConfirmed: ((entries: number) => void) | undefined;
  #open = new Batch();
  #scheduled = false;
  #timer: NodeJS.Timeout | undefined;
  /** Earliest time of the next flush, on the `performance.now()` clock. A full batch does not wait. */
  #notBefore = 0;
  readonly #sending = new Set<Batch>();
  /**
   * Settles when the latest batch is compressed. Keeps batches in the order they were filled, however long each takes
   * to compress.
   */
  #packed: Promise<unknown> = Promise.resolve();
  readonly #packer = new Packer();
  #pending = 0;
  #bytes = 0;
  #room: PromiseWithResolvers<void> | undefined;
  #trouble: string | undefined;
  #closed = false;
  readonly #stop = new AbortController();

  constructor(broker: Broker, form: Form<T>, options: JournalOptions) {
    this.#broker = broker;
    this.#form = form;
    this.#stream = form.stream;
    this.#log = options.log;
    this.#headers = { 'crossdock-namespace': options.namespace };
    this.#maxEntries = options.maxEntries ?? 1_024;
    this.#maxBytes = options.maxBytes ?? 16 * 1024 * 1024;
    this.#onConfirmed = options.onConfirmed;
  }

  get pending(): number {
    return this.#pending;
  }
  get trouble(): string | undefined {
    return this.#trouble;
  }

  write(entry: T, patient = false): Promise<void> {
    const text = this.#form.text(entry);
    const body = this.#form.body(entry);
    const bytes = text.length + (body?.length ?? 0);
    return this.#hasRoom(bytes)
      ? this.#add(entry.id, text, body, bytes, patient)
      : awaitedLater(this.#waitAndAdd(entry.id, text, body, bytes));
  }

  #hasRoom(bytes: number): boolean {
    return this.#bytes === 0 || this.#bytes + bytes <= this.#maxBytes;
  }

  async #waitAndAdd(id: string, text: string, body: Buffer | undefined, bytes: number): Promise<void> {
    while (!this.#hasRoom(bytes)) {
      this.#room ??= Promise.withResolvers<void>();
      await this.#room.promise;
    }
    await this.#add(id, text, body, bytes, false);
  }

  #add(id: string, text: string, body: Buffer | undefined, bytes: number, patient: boolean): Promise<void> {
    if (this.#closed)
      return awaitedLater(Promise.reject(new PublishFailedError(`The ${this.#stream} stream is closed.`)));
    const batch = this.#open;
    if (batch.entries === 0) batch.firstId = id;
    batch.entries += 1;
    batch.texts.push(text);
    if (body !== undefined) batch.bodies.push(body);
    batch.bytes += bytes;
    this.#bytes += bytes;
    this.#pending++;
    if (batch.entries >= this.#maxEntries || batch.bytes >= MAX_BATCH_BYTES) this.#flush();
    else if (!patient || batch.entries >= ENOUGH_ENTRIES) this.#schedule();
    else if (batch.entries === 1) this.#timer = setTimeout(this.#flush, PATIENCE_MS);
    return batch.confirmed;
  }

  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    clearTimeout(this.#timer);
    const wait = this.#notBefore - performance.now();
    if (wait <= 0) setImmediate(this.#flush);
    else this.#timer = setTimeout(this.#flush, wait);
  }

  readonly #flush = (): void => {
    this.#scheduled = false;
    clearTimeout(this.#timer);
    const batch = this.#open;
    if (batch.entries === 0) return;
    this.#open = new Batch();
    this.#notBefore = performance.now() + Math.min(MAX_GATHER_MS, batch.entries * GATHER_MS_PER_ENTRY);
    this.#sending.add(batch);
    void this.#send(batch);
  };

  async #send(batch: Batch): Promise<void> {
    // Empty the arrays: a Set keeps its former members from being collected young (see broker/in-flight.ts).
    const packing = this.#packer.pack(this.#form.message(batch.texts.splice(0), batch.bodies.splice(0)));
    const inTurn = this.#packed.then(() => packing);
    this.#packed = inTurn;
    const message = {
      exchange: '',
      routingKey: this.#stream,
      toStream: true as const,
      body: await inTurn,
      contentType: this.#form.contentType,
      messageId: batch.firstId,
      headers: this.#headers,
    };
    for (let attempt = 0; ; attempt++) {
      try {
        await this.#broker.publish(message);
        this.#settle(batch);
        this.#onConfirmed?.(batch.entries);
        batch.done.resolve();
        return;
      } catch (error) {
        const { message: cause } = error as Error;
        this.#trouble = cause;
        if (!this.#stop.signal.aborted) {
          if (attempt === 0)
            this.#log.warn('entries are not confirmed; trying again', { stream: this.#stream, error: cause });
          await backoff(attempt, this.#stop.signal);
        }
        if (this.#stop.signal.aborted) return;
      }
    }
  }

  #settle(batch: Batch): void {
    this.#trouble = undefined;
    if (!this.#sending.delete(batch)) return;
    this.#pending -= batch.entries;
    this.#bytes -= batch.bytes;
    this.#room?.resolve();
    this.#room = undefined;
  }

  async close(graceMs = 10_000): Promise<void> {
    this.#closed = true;
    this.#flush();
    await within(Promise.allSettled([...this.#sending].map((batch) => batch.confirmed)), graceMs);
    this.#stop.abort();
    const cause = this.#trouble ?? 'no answer from the broker';
    for (const batch of [...this.#sending]) {
      this.#settle(batch);
      batch.done.reject(
        new PublishFailedError(`The ${this.#stream} stream was closed before its entries were confirmed: ${cause}`),
      );
    }
    this.#room?.resolve();
  }
}
