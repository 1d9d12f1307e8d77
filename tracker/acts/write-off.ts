/**
 * Ends accounts that are in flight although no message is left for them. The journal cannot tell these from accounts
 * whose message is waiting in a queue, so a person decides, and whatever happens later overrules them (decision 44).
 */
import { hash } from 'node:crypto';
import type pg from 'pg';
import type { Journal, JournalEntry } from '../../runtime/journal/entry.ts';
import type { Account } from '../fold.ts';
import { audit } from './audit.ts';
import { checkPerson } from './check.ts';
import { ActError, type Person } from './contract.ts';

export type InFlight = Pick<Account, 'document' | 'destination' | 'outcome' | 'epoch' | 'attempt' | 'entry' | 'at'> &
  Pick<JournalEntry, 'type' | 'origin' | 'source' | 'keys'>;

const IN_FLIGHT = `select a.document, a.destination, a.outcome, a.epoch, a.attempt, a.entry, a.at::float8 as at,
    d.type, d.origin, d.source, d.keys
  from accounts a join documents d on d.namespace = a.namespace and d.id = a.document
  where a.namespace = $1 and a.state = 'InFlight' and a.outcome <> 'Discarded'`;

/** The accounts in flight, starting with the one whose last entry is the oldest. */
export async function readInFlight(
  database: pg.Pool,
  namespace: string,
  { destination, limit }: { destination?: string; limit: number },
): Promise<InFlight[]> {
  const { rows } = await database.query<InFlight>(
    `${IN_FLIGHT} and ($2::text is null or a.destination = $2) order by a.at, a.document, a.destination limit $3`,
    [namespace, destination ?? null, limit],
  );
  return rows;
}

/**
 * The entry that writes an account off. It ranks directly above the entry that decided the account: it has the same
 * epoch, finality (see `finalityOf`) and attempt, and its ID extends that entry's ID.
 */
export function writeOffEntry(account: InFlight, { by, reason }: Person, at: number): JournalEntry {
  const { document, destination, type, origin, source, epoch, attempt } = account;
  // One entry can open several accounts.
  const id = `${account.entry}-${hash('sha256', destination, 'hex').slice(0, 16)}`;
  const detail = { writesOff: account.outcome };
  return {
    id,
    at,
    outcome: 'Discarded',
    document,
    type,
    origin,
    source,
    destination,
    epoch,
    attempt,
    detail,
    by,
    reason,
  };
}

/** Writes off the documents at the destination, and returns their number. Writes off none unless all are in flight. */
export async function writeOff(
  { database, namespace, journal }: { database: pg.Pool; namespace: string; journal: Journal },
  destination: string,
  documents: readonly string[],
  person: Person,
): Promise<number> {
  checkPerson(person);
  const { rows } = await database.query<InFlight>(`${IN_FLIGHT} and a.destination = $2 and a.document = any($3)`, [
    namespace,
    destination,
    documents,
  ]);
  const others = documents.filter((id) => !rows.some(({ document }) => document === id));
  if (others.length > 0)
    throw new ActError(
      'Conflict',
      `Not in flight at ${destination}: ${others.join(', ')}. Nothing was written off. Use the full IDs and the destination that \`crossdock in-flight list\` shows.`,
    );
  for (const account of rows) {
    await journal.write(writeOffEntry(account, person, Date.now()));
    await audit(database, namespace, {
      actor: person.by,
      act: 'DocumentWrittenOff',
      target: `Document/${account.document}`,
      outcome: 'Done',
      reason: person.reason,
      detail: { destination },
    });
  }
  return rows.length;
}
