/** Messages of a live table's queue: documents into rows, in batches; marks, which tell how far the rows are. */
import type { Broker, Delivery } from '../../broker/broker.ts';
import { DocumentError } from '../../errors.ts';
import { rowsQueue, tablePlace, WORK } from '../../names.ts';
import { type Together, together } from '../../store/together.ts';
import type { Arriving } from '../../tables/standing.ts';
import { arrivingOf } from '../../tables/tables.ts';
import { deadLetter } from '../dead-letter.ts';
import { type Environment, entryOf } from '../environment.ts';
import { readDocument } from '../messages.ts';

const MARK = 'crossdock-mark';
const SEED = 'crossdock-seed';
const MAX_BATCH = 200;
/** Between the beginnings of two batches, while little comes: nobody waits for them, and a transaction costs as much for one document as for many. */
const GATHER_MS = 100;

/** Every document that is in the queue before this message was accepted before `at` (epoch ms). */
export const markMessage = (table: string, at: number) => ({
  exchange: WORK,
  routingKey: rowsQueue(table),
  contentType: 'text/plain',
  headers: { [MARK]: at },
  body: Buffer.alloc(0),
});
/** Asks for the table's seed to be read again. */
export const seedMessage = (table: string) => ({
  exchange: WORK,
  routingKey: rowsQueue(table),
  contentType: 'text/plain',
  headers: { [SEED]: true },
  body: Buffer.alloc(0),
});
export const askForSeed = (broker: Broker, table: string): Promise<void> => broker.publish(seedMessage(table));

/** One per runtime. A batch is what came since the one before was begun. */
export class TableWorker {
  readonly #environment: Environment;
  readonly #batches = new Map<string, Together<Delivery, void>>();

  constructor(environment: Environment) {
    this.#environment = environment;
  }

  /** Resolves when the delivery is settled; rejects with what makes it wait (StoreUnavailableError). */
  take(table: string, delivery: Delivery): Promise<void> {
    const batches =
      this.#batches.get(table) ??
      together<Delivery, void>((batch) => this.#take(table, batch).then(() => []), { most: MAX_BATCH });
    this.#batches.set(table, batches);
    return batches.ask(delivery, GATHER_MS);
  }

  async #take(table: string, batch: Delivery[]): Promise<void> {
    const { tables } = this.#environment;
    const documents = batch.filter(({ headers }) => headers[MARK] === undefined && headers[SEED] !== true);
    const arriving = new Map<Delivery, Arriving>();
    for (const one of documents) {
      const made = this.#read(table, one);
      if (made instanceof DocumentError) await this.#bury(table, one, made);
      else if (made) arriving.set(one, made);
    }
    try {
      await tables.apply(table, [...arriving.values()]);
    } catch (error) {
      if (!(error instanceof DocumentError)) throw error;
      // One of them cannot be taken: each by itself, so that the others are.
      for (const [one, document] of arriving)
        await tables.apply(table, [document]).catch((its) => {
          if (!(its instanceof DocumentError)) throw its;
          arriving.delete(one);
          return this.#bury(table, one, its);
        });
    }
    for (const delivery of arriving.keys()) await this.#conclude(table, delivery);
    const marks = batch.flatMap(({ headers }) => Number(headers[MARK] ?? 0) || []);
    if (marks.length > 0) await tables.mark(table, Math.max(...marks));
    if (batch.some(({ headers }) => headers[SEED] === true)) await tables.wantSeed(table);
    for (const delivery of batch) delivery.ack();
  }

  /** Nothing for a document that somebody else takes into the rows, once it was checked. */
  #read(table: string, delivery: Delivery): Arriving | DocumentError | undefined {
    const { document } = readDocument(delivery);
    const provisional =
      document.provisional && this.#environment.tables.reserving(document.type).some(({ name }) => name === table);
    if (provisional) return undefined;
    try {
      return arrivingOf(document, JSON.parse(document.body.toString()));
    } catch (cause) {
      return new DocumentError({ class: 'DecodeFailed', code: 'table.body', message: 'Its body is not JSON', cause });
    }
  }

  /** A replay has an account, which ends here. What came with everybody else's has none. */
  async #conclude(table: string, delivery: Delivery): Promise<void> {
    if (delivery.headers['crossdock-replayed'] !== true) return;
    const { journal, now } = this.#environment;
    const { document } = readDocument(delivery);
    await journal.write(entryOf(document, tablePlace(table), 'Delivered', now()));
  }

  async #bury(table: string, delivery: Delivery, error: DocumentError): Promise<void> {
    const { broker, journal, log, metrics, now } = this.#environment;
    const { document } = readDocument(delivery);
    const { class: errorClass, code, message, violations } = error;
    const returnTo = rowsQueue(table);
    await broker.publish(deadLetter(delivery, { stage: 'table', returnTo, error, at: now() }));
    await journal.write(
      entryOf(document, tablePlace(table), 'DeadLettered', now(), {
        error: { class: errorClass, code, message, violations: violations.slice(0, 10) },
      }),
    );
    metrics.documents.inc({ integration: '', stage: 'table', outcome: 'DeadLettered' });
    this.#environment.trouble(`ReferenceTable/${table}`, { class: errorClass, code, message });
    log.warn('document not taken into a table', {
      table,
      document: document.id,
      class: errorClass,
      code,
      reason: message,
    });
  }
}
