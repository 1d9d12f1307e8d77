/** Selects and acts on letters (dead, parked, lost) from the command line. */
import type pg from 'pg';
import { connectBroker } from '../runtime/broker/amqp.ts';
import { openJournal } from '../runtime/journal/writer.ts';
import { accountsOfLetter, type Letter } from '../runtime/pipeline/letters.ts';
import { schemaOf, TRACKER_OF_ALL } from '../runtime/store/schemas.ts';
import { QUEUES, type QueueName } from '../tracker/letters/box.ts';
import { fingerprintOf } from '../tracker/letters/groups.ts';
import { hasAccounts, isOutdated } from '../tracker/letters/outdated.ts';
import { type LetterAct, type LetterReport, passOver } from '../tracker/letters/pass-over.ts';
import { isNamed } from './flags.ts';

export interface Selection {
  /** IDs or ID prefixes of letters or documents. */
  ids?: readonly string[];
  class?: string;
  code?: string;
  integration?: string;
  /** Fingerprint of a group, as `dlq groups` shows it. */
  group?: string;
  all?: boolean;
}

export const selects = (
  { ids = [], class: errorClass, code, integration, group, all }: Selection,
  letter: Letter,
  queue: QueueName = QUEUES.dead,
): boolean => {
  if (ids.length > 0 && !isNamed(letter.id, ids) && !isNamed(letter.document, ids)) return false;
  if (errorClass !== undefined && letter.class !== errorClass) return false;
  if (code !== undefined && letter.code !== code) return false;
  if (integration !== undefined && letter.integration !== integration) return false;
  if (group !== undefined && groupOf(letter, queue) !== group) return false;
  return all === true || ids.length > 0 || [errorClass, code, integration, group].some((given) => given !== undefined);
};

/**
 * The fingerprint of the letter's group. A file that failed in several ways belongs to the group of its first failure.
 */
function groupOf(letter: Letter, queue: QueueName): string | undefined {
  const [account] = accountsOfLetter(letter);
  const state = queue === QUEUES.parked ? 'Parked' : 'DeadLettered';
  return account && fingerprintOf(state, letter.class, letter.code, account.destination);
}

const CONNECT_DEADLINE_MS = 15_000;
const quiet = { info() {}, warn() {}, error() {} };

const OUTDATED = 'it is outdated, because its document has since been delivered, replayed or parked: discard it';
const NOT_CHECKED = 'it could not be checked, and may be outdated';
const UNDEFINED_TABLE = '42P01';

interface Check {
  /** The tracker's database. */
  database?: pg.Pool;
  /** Whether to replay or park letters that cannot be checked. */
  allowUnchecked?: boolean;
}
interface Report extends LetterReport {
  /** Why letters were replayed or parked without checking whether they are outdated. */
  unchecked?: string;
  /** Why letters could not be checked, and were therefore refused. */
  blocked?: string;
}

/**
 * Acts on the selected letters. Outdated ones can only be discarded. The same goes for all that remain once a check has
 * failed, unless the namespace runs without a tracker. See tracker/letters/pass-over.ts for what happens if the process
 * is killed.
 */
export async function act(
  uri: string,
  queue: QueueName,
  namespace: string,
  selection: Selection,
  what: LetterAct,
  { database, allowUnchecked }: Check = {},
): Promise<Report> {
  const check: Pick<Report, 'unchecked' | 'blocked'> = {};
  const noAccounts = `the database has no accounts of namespace ${namespace}`;
  let tracked = false;
  const refuses = async (letter: Letter): Promise<string | undefined> => {
    if (what.outcome === 'Discarded' || check.unchecked !== undefined) return undefined;
    if (check.blocked !== undefined) return NOT_CHECKED;
    try {
      if (!database) throw new Error("the tracker's database is not known");
      tracked ||= await hasAccounts(database, namespace);
      if (!tracked) throw new Error(noAccounts);
      return (await isOutdated(database, namespace, letter)) ? OUTDATED : undefined;
    } catch (error) {
      // An error from connecting to several addresses has only a code.
      const { code, message } = error as { code?: string; message: string };
      const noTable = code === UNDEFINED_TABLE;
      const why = noTable ? noAccounts : message || `${code}`;
      if (database && noTable && (await runsWithoutTracker(database, namespace)))
        check.unchecked = 'no tracker uses this database';
      else check[allowUnchecked ? 'unchecked' : 'blocked'] = why;
      return check.blocked === undefined ? undefined : NOT_CHECKED;
    }
  };
  const signal = AbortSignal.timeout(CONNECT_DEADLINE_MS);
  const broker = await connectBroker({ uri, name: 'crossdock dlq', log: quiet, signal });
  const journal = openJournal(broker, { namespace, log: quiet });
  try {
    const report = await passOver({ access: { uri }, broker, journal }, what, {
      queue,
      selects: (letter) => selects(selection, letter, queue),
      refuses,
    });
    return { ...report, ...check };
  } finally {
    await journal.close();
    await broker.close();
  }
}

/**
 * Whether this is the namespace's database, as its runtimes' schema shows, and no tracker of any namespace has used it.
 * False if in doubt.
 */
const runsWithoutTracker = (database: pg.Pool, namespace: string): Promise<boolean> =>
  database
    .query(
      `select from pg_namespace where nspname = $1
       and not exists (select from pg_tables where tablename = 'accounts' and starts_with(schemaname, $2))`,
      [schemaOf(namespace), TRACKER_OF_ALL],
    )
    .then(
      ({ rowCount }) => rowCount === 1,
      () => false,
    );
