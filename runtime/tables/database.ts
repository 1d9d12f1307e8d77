/**
 * The connection pools for live tables: one for readers and one for writers, so that neither waits for the other's
 * connections.
 */
import pg from 'pg';
import type { Current } from '../broker/link.ts';
import { DocumentError } from '../errors.ts';
import { BY_INDEX, makeTables, openPool, optionsNow } from '../store/connection.ts';
import { schemaOf } from '../store/schemas.ts';
import { StoreUnavailableError } from '../store/store.ts';
import { inTransaction } from '../store/transaction.ts';
import type { Log } from '../telemetry/log.ts';
import { TABLES } from './schema.ts';

export interface Database {
  readonly schema: string;
  read<R extends pg.QueryResultRow>(sql: string, values: unknown[]): Promise<R[]>;
  /** Runs a change that is a single statement. */
  write<R extends pg.QueryResultRow>(statement: pg.QueryConfig): Promise<R[]>;
  /**
   * Runs `work` in a transaction. Rejects with its error, or with StoreUnavailableError if PostgreSQL is unavailable.
   * Statements that `work` does not await are pipelined with the begin or commit. Check their results afterwards,
   * because committing a failed transaction rolls it back.
   */
  change<T>(work: (client: pg.ClientBase) => Promise<T>): Promise<T>;
  /** Translates the error of a statement that `change` did not wait for, as `change` would have. */
  failure(error: unknown): Error;
  /**
   * Called by the listener when PostgreSQL accepts connections but stops responding, as when its storage hangs, and
   * again when it recovers.
   */
  setSilent(silent: boolean): void;
  /**
   * Wraps work that a sender is waiting for, including all reads. Rejects with StoreUnavailableError while PostgreSQL
   * is silent. That includes work in flight, which may still take effect.
   */
  unlessSilent<T>(work: () => Promise<T>): Promise<T>;
  /** Opens a dedicated connection for listening. */
  connect(): Promise<pg.Client>;
  close(): Promise<void>;
}

export function openDatabase({ url, namespace, log }: { url: Current<string>; namespace: string; log: Log }): Database {
  const schema = schemaOf(namespace);
  const options = {
    url,
    keepAlive: true,
    connectionTimeoutMillis: 3_000,
    statement_timeout: 30_000,
    query_timeout: 32_000,
    options: [
      `-c search_path=${schema}`,
      BY_INDEX,
      // Releases a dead node's locks within half a minute, instead of PostgreSQL's default of two hours.
      '-c tcp_keepalives_idle=10 -c tcp_keepalives_interval=5 -c tcp_keepalives_count=3',
      '-c idle_in_transaction_session_timeout=60000',
    ].join(' '),
    application_name: `crossdock-tables-${namespace}`,
  };
  const [readers, writers] = [
    openPool({ ...options, max: 4 }, log),
    openPool({ ...options, max: 8, pipeline: true }, log),
  ];
  let prepared: Promise<void> | undefined;
  const prepare = () => {
    prepared ??= makeTables(writers, schema, TABLES).catch((error) => {
      prepared = undefined;
      throw error;
    });
    return prepared;
  };
  const failure = (error: unknown): Error => {
    if (isRefusedValue(error))
      return new DocumentError({
        class: 'MappingFailed',
        code: 'table.value',
        message: `A live table cannot store one of its values: ${error.message}`,
        cause: error,
      });
    // Not a database failure: an error from the work itself, or a bug.
    if (!isDatabaseTrouble(error)) return error as Error;
    if (['42P01', '3F000'].includes((error as { code?: string }).code ?? '')) prepared = undefined;
    return new StoreUnavailableError(`PostgreSQL: ${(error as Error).message}`, { cause: error });
  };
  const reached = async <T>(work: () => Promise<T>): Promise<T> => {
    try {
      await prepare();
      return await work();
    } catch (error) {
      throw failure(error);
    }
  };
  let isSilent = false;
  const waiting = new Set<() => void>();
  const unlessSilent = async <T>(work: () => Promise<T>): Promise<T> => {
    const silence = () => new StoreUnavailableError('PostgreSQL: it accepts connections but does not answer');
    if (isSilent) throw silence();
    const { promise: silenced, reject } = Promise.withResolvers<never>();
    const giveUp = () => reject(silence());
    waiting.add(giveUp);
    try {
      return await Promise.race([work(), silenced]);
    } finally {
      waiting.delete(giveUp);
    }
  };
  return {
    schema,
    setSilent(silent) {
      isSilent = silent;
      if (silent) for (const giveUp of waiting) giveUp();
    },
    unlessSilent,
    failure,
    read: (sql, values) => unlessSilent(() => reached(async () => (await readers.query(sql, values)).rows)),
    write: (statement) => reached(async () => (await writers.query(statement)).rows),
    change: (work) => reached(() => inTransaction(writers, work)),
    connect: () =>
      reached(async () => {
        const client = new pg.Client(optionsNow({ ...options, query_timeout: 5_000 }));
        await client.connect();
        return client;
      }),
    async close() {
      await Promise.all([readers.end(), writers.end()]);
    },
  };
}

/**
 * SQLSTATE classes 22 (data exception) and 54 (program limit exceeded): the same values would fail again. A FATAL error is about the
 * connection, such as an invalid setting.
 */
const isRefusedValue = (error: unknown): error is pg.DatabaseError =>
  error instanceof pg.DatabaseError && /^(22|54)/.test(error.code ?? '') && error.severity !== 'FATAL';

const isDatabaseTrouble = (error: unknown): boolean =>
  error instanceof pg.DatabaseError ||
  (error instanceof Error &&
    !(error instanceof DocumentError) &&
    (['AggregateError'].includes(error.name) ||
      /^(E[A-Z]+|57\w+)$/.test((error as { code?: string }).code ?? '') ||
      /timeout|Connection terminated|Client has encountered|not queryable|Cannot use a pool/i.test(error.message)));

/** Locks the rows with these keys until the transaction ends. Call it at most once per table in a transaction. */
export async function lockRows(client: pg.ClientBase, table: string, keys: readonly string[]): Promise<void> {
  await client.query({ name: 'live_lock_rows', text: 'select live_lock_rows($1, $2)', values: [table, keys] });
}
