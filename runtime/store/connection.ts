/** PostgreSQL connections that survive a password rotation, and the schema that they use. */
import pg from 'pg';
import type { Current } from '../broker/link.ts';
import type { Log } from '../telemetry/log.ts';
import { quoted } from './schemas.ts';
import { inTransaction } from './transaction.ts';

export type ConnectionOptions = Omit<pg.PoolConfig, 'connectionString'> & {
  /** `postgres://user:password@host:port/database`. Never logged. A function is called for each new connection. */
  url: Current<string>;
};

/**
 * Session settings for queries that are planned once, possibly while their tables are still small, and must use indexes
 * when those have grown. Before version 18, PostgreSQL gives a forbidden scan that it cannot avoid an enormous cost, and
 * would therefore JIT-compile the query on every call, for tens of milliseconds.
 */
export const BY_INDEX = '-c enable_seqscan=off -c plan_cache_mode=force_generic_plan -c jit=off';

/** The options for the next connection. */
export const optionsNow = ({ url, ...options }: ConnectionOptions): pg.PoolConfig => ({
  ...options,
  connectionString: typeof url === 'string' ? url : url(),
});

/** The code that PostgreSQL itself uses when it is not accepting connections yet. */
const CANNOT_CONNECT_NOW = '57P03';

/**
 * Rejects read-only connections. After a failover, an address may still lead to the old primary, now a standby. A
 * connection to it would be kept while in use, refusing writes and returning stale rows.
 */
function takesWrites(client: pg.ClientBase, done: (error?: Error) => void): void {
  client.query<{ transaction_read_only: string }>('show transaction_read_only').then(({ rows }) => {
    if (rows[0]!.transaction_read_only === 'off') return done();
    done(Object.assign(new Error('it is a standby and does not accept writes'), { code: CANNOT_CONNECT_NOW }));
  }, done);
}

export function openPool(options: ConnectionOptions, log?: Log): pg.Pool {
  const pool = new pg.Pool({ ...optionsNow(options), verify: takesWrites });
  // The pool reads its options for each new client, so a getter supplies the current URL.
  Object.defineProperty(pool.options, 'connectionString', {
    enumerable: true,
    get: () => optionsNow(options).connectionString,
  });
  // A lost connection is reported through its query. Without this listener, as during the initial check, the error
  // event would crash the process.
  pool.on('connect', (client) => client.on('error', () => {}));
  // A connection that breaks while idle is replaced on the next use.
  pool.on('error', (error) => log?.warn('PostgreSQL connection lost', { error: error.message }));
  return pool;
}

/**
 * Takes the schema's lock for the transaction, creates the schema if it is missing, and sets the search path to it. In
 * a cluster the operator creates it: a namespace's role may create tables in its own schemas, but not schemas.
 */
export async function enterSchema(client: pg.ClientBase, schema: string): Promise<void> {
  await client.query('select pg_advisory_xact_lock(hashtext($1))', [schema]);
  const { rows } = await client.query<{ there: boolean }>('select to_regnamespace($1) is not null as there', [
    quoted(schema),
  ]);
  if (!rows[0]!.there) await client.query(`create schema ${quoted(schema)}`);
  await client.query(`set local search_path to ${quoted(schema)}`);
}

/** Safe to run concurrently and on every start. */
export const makeTables = (pool: pg.Pool, schema: string, tables: string): Promise<void> =>
  inTransaction(pool, async (client) => {
    await enterSchema(client, schema);
    await client.query(tables);
  });
