/**
 * Processes a live table's queue: documents, which are applied to the rows in batches, and marks, which show how
 * current the rows are.
 */
import type { Broker, Delivery } from '../../broker/broker.ts';
import { DocumentError } from '../../errors.ts';
import { rowsQueue, tablePlace, WORK } from '../../names.ts';
import { type Together, together } from '../../store/together.ts';
import type { Arriving } from '../../tables/standing.ts';
import { arrivingOf } from '../../tables/tables.ts';
import { deadLetter } from '../dead-letter.ts';
import { type Environment, entryOf } from '../environment.ts';
import { readDocument } from '../messages.ts';
import { isPassing } from '../unexpected.ts';

const MARK = 'crossdock-mark';
const SEED = 'crossdock-seed';
const MAX_BATCH = 200;
/**
 * Time between the starts of two batches at low volume. Nobody waits for them, and a transaction costs the same for one
 * document as for many.
 */
const GATHER_MS = 100;

/** A mark. Every document ahead of it in the queue was accepted before `at` (epoch ms). */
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

/** The unexpected errors of a batch, by the message that caused each. */
type Failures = Map<Delivery, unknown>;

/** One per runtime. A batch holds whatever arrived since the previous one started. */
export class TableWorker {
  readonly #environment: Environment;
  readonly #batches = new Map<string, Together<Delivery, Failures>>();

  constructor(environment: Environment) {
    this.#environment = environment;
  }

  /**
   * Resolves when the delivery can be acked. Rejects with what makes it wait (StoreUnavailableError), or with an unexpected error that this
   * delivery caused.
   */
  async take(table: string, delivery: Delivery): Promise<void> {
    const batches =
      this.#batches.get(table) ??
      together<Delivery, Failures>((batch) => this.#take(table, batch).then((failures) => batch.map(() => failures)), {
        most: MAX_BATCH,
      });
    this.#batches.set(table, batches);
    const failures = await batches.ask(delivery, GATHER_MS);
    if (failures.has(delivery)) throw failures.get(delivery);
  }

  /** Rejects only when the whole batch has to wait. */
  async #take(table: string, batch: Delivery[]): Promise<Failures> {
    const { tables } = this.#environment;
    const failures: Failures = new Map();
    const fail = (deliveries: Delivery[], error: unknown): void => {
      if (isPassing(error)) throw error;
      for (const one of deliveries) failures.set(one, error);
    };
    const marks = batch.filter(({ headers }) => headers[MARK] !== undefined);
    const seeds = batch.filter(({ headers }) => headers[SEED] === true);
    const documents = batch.filter(({ headers }) => headers[MARK] === undefined && headers[SEED] !== true);
    const arriving = new Map<Delivery, Arriving>();
    for (const one of documents) {
      try {
        const made = this.#read(table, one);
        if (made instanceof DocumentError) await this.#bury(table, one, made);
        else if (made) arriving.set(one, made);
      } catch (error) {
        fail([one], error);
      }
    }
    try {
      await tables.apply(table, [...arriving.values()]);
    } catch (error) {
      if (isPassing(error)) throw error;
      // One document is invalid. Apply them individually, so that the others succeed.
      for (const [one, document] of arriving)
        await tables.apply(table, [document]).catch((its) => {
          arriving.delete(one);
          return its instanceof DocumentError ? this.#bury(table, one, its) : fail([one], its);
        });
    }
    for (const one of arriving.keys()) await this.#conclude(table, one).catch((error) => fail([one], error));
    const times = marks.flatMap(({ headers }) => Number(headers[MARK]) || []);
    if (times.length > 0) await tables.mark(table, Math.max(...times)).catch((error) => fail(marks, error));
    if (seeds.length > 0) await tables.wantSeed(table).catch((error) => fail(seeds, error));
    return failures;
  }

  /**
   * Returns undefined for a provisional document that reserves rows here: those are written elsewhere, after its check.
   */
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

  /** Ends the account of a replayed document. Documents that arrive normally have no account for the table. */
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
    log.warn('document not applied to a table', {
      table,
      document: document.id,
      class: errorClass,
      code,
      reason: message,
    });
  }
}
