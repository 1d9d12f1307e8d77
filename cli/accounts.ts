/** How commands find the tracker's database and the broker. */
import type { Command } from 'commander';
import pg from 'pg';
import { quoted, TRACKER_OF_ALL, trackerSchemaOf } from '../runtime/store/schemas.ts';
import { type RunningDev, runningDev, runningDevs } from './dev-file.ts';

export interface DatabaseFlags {
  database?: string;
  namespace?: string;
  /** Not a real flag: set by the image's `crossdock` (in-pod.ts) to allow use of the pod's service account. */
  inPod?: boolean;
}

export const withDatabase = (command: Command): Command =>
  command
    .option(
      '--database <url>',
      "PostgreSQL URL of the tracker's database (default: $CROSSDOCK_DATABASE, or that of the running `crossdock dev`)",
    )
    .option(
      '-n, --namespace <name>',
      'Namespace to use (default: that of the pod or the running `crossdock dev`, otherwise "default")',
    );

export const withBroker = (command: Command): Command =>
  command.option(
    '--broker <uri>',
    "AMQP URI of the namespace's RabbitMQ vhost (default: $CROSSDOCK_BROKER, or that of the running `crossdock dev`)",
  );

export const NO_BROKER =
  'No broker: start `crossdock dev FOLDER`, or set --broker or $CROSSDOCK_BROKER (in a cluster: `uri` of the Secret crossdock-broker)';

/** The running `crossdock dev` to use, or undefined if a database was specified. */
export const devOf = ({ database, namespace }: DatabaseFlags): RunningDev | undefined =>
  (database ?? process.env.CROSSDOCK_DATABASE) ? undefined : runningDev(namespace);

/** Throws an error with a suggested fix if no database can be found. */
export function databaseUrl(flags: DatabaseFlags): string {
  const url = flags.database ?? process.env.CROSSDOCK_DATABASE ?? devOf(flags)?.database;
  if (!url)
    throw new Error(
      'No tracker: start `crossdock dev FOLDER`, or give its database with --database or $CROSSDOCK_DATABASE (in a cluster: `url` of the Secret crossdock-database)',
    );
  return url;
}

/** The broker that belongs to the database and namespace. Throws an error with a suggested fix if none is known. */
export function brokerUri(flags: DatabaseFlags & { broker?: string }, namespace: string): string {
  const url = databaseUrl(flags);
  const dev = runningDevs().find((each) => each.database === url && each.namespace === namespace);
  const uri = flags.broker ?? process.env.CROSSDOCK_BROKER ?? dev?.broker;
  if (!uri) throw new Error(NO_BROKER);
  return uri;
}

/**
 * Runs `use` with a connection pool, which is read-only unless `access` is 'Act'. Throws with a suggested fix if there
 * is no database.
 */
export async function openAccounts<T>(
  flags: DatabaseFlags,
  use: (database: pg.Pool, namespace: string) => Promise<T>,
  access: 'Read' | 'Act' = 'Read',
): Promise<T> {
  const dev = devOf(flags) ?? runningDevs()[0];
  const url = databaseUrl(flags);
  const namespace = flags.namespace ?? dev?.namespace ?? 'default';
  // In a cluster, each namespace has its own schema; `crossdock dev` uses one schema for all namespaces.
  const schemas = `${quoted(trackerSchemaOf(namespace))},${TRACKER_OF_ALL}`;
  const database = new pg.Pool({
    connectionString: url,
    max: 2,
    connectionTimeoutMillis: 5_000,
    options: `-c search_path=${schemas}${access === 'Read' ? ' -c default_transaction_read_only=on' : ''}`,
  });
  // A connection that breaks while idle is replaced on the next use.
  database.on('error', () => {});
  try {
    return await use(database, namespace);
  } catch (error) {
    const { code } = error as { code?: string };
    const { host } = new URL(url);
    if (code === 'ECONNREFUSED') {
      const whose =
        url === dev?.database ? ': check that the most recently started `crossdock dev` is still running' : '';
      throw new Error(`Cannot connect to PostgreSQL at ${host}${whose}`, { cause: error });
    }
    if (code === '42P01')
      throw new Error(`The database at ${host} has no tracker tables yet: check the URL, or start the tracker first`, {
        cause: error,
      });
    throw error;
  } finally {
    await database.end();
  }
}
