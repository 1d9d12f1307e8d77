/**
 * Pure fold of journal entries into accounts and documents. The highest-ranking entry determines each row, so order,
 * repetition and batching do not matter. The database applies the same ranking with `upsert … where new outranks old`.
 */
import { hash } from 'node:crypto';
import type { JournalEntry } from '../runtime/journal/entry.ts';
import {
  documentState,
  EXPECTED_FINALITY,
  finalityOf,
  opens,
  type State,
  stateOf,
} from '../runtime/journal/outranks.ts';

export interface Account {
  document: string;
  destination: string;
  type: string;
  /** Null if the document was passed on; the next stages have their own accounts. */
  state: State | null;
  outcome: JournalEntry['outcome'] | 'Expected';
  epoch: number;
  finality: number;
  attempt: number;
  /** Id of the deciding entry, or of the one that opened it. */
  entry: string;
  at: number;
  /** Tie-breaker between two versions of one entry with the same time: the lower value wins. */
  tie: string;
  nextAt: number | null;
  errorClass: string | null;
  errorCode: string | null;
  errorMessage: string | null;
}

/** A document's attributes, taken from its most informative entry. */
export interface DocumentRow {
  id: string;
  type: string;
  origin: string;
  source: string;
  keys: Record<string, string[]>;
  revision: JournalEntry['revision'] | null;
  causation: string | null;
  /** How informative the entry is. 2: accepted, 1: type known, 0: type unknown, -1: only a user action is known. */
  informed: number;
  epoch: number;
  entry: string;
  at: number;
  tie: string;
  /** The earliest time of any of its entries. */
  firstAt: number;
}

/** An account's message is only used in lists; the entry has the full text. */
const MAX_MESSAGE = 1_000;

/** Entries with the same id can differ if a stage wrote one again after a crash. */
export const tieOf = (text: string): string => hash('sha256', text, 'hex').slice(0, 16);

/** Returns the entry's own account and the accounts that it opens. */
export function accountsOf(entry: JournalEntry, tie = tieOf(JSON.stringify(entry))): Account[] {
  const { document, type, epoch, attempt, id, at, error } = entry;
  const own: Account = {
    document,
    destination: entry.destination,
    type,
    state: stateOf(entry) ?? null,
    outcome: entry.outcome,
    epoch,
    finality: finalityOf(entry),
    attempt,
    entry: id,
    at,
    tie,
    nextAt: entry.nextAt ?? null,
    errorClass: error?.class ?? null,
    errorCode: error?.code ?? null,
    errorMessage: error ? error.message.slice(0, MAX_MESSAGE).toWellFormed() : null,
  };
  const expected = opens(entry).map(
    (destination): Account => ({
      ...own,
      destination,
      state: 'InFlight',
      outcome: 'Expected',
      finality: EXPECTED_FINALITY,
      attempt: 0,
      nextAt: null,
      errorClass: null,
      errorCode: null,
      errorMessage: null,
    }),
  );
  return [own, ...expected];
}

/** Whether `a` outranks `b` for the same document and destination. The database compares the same columns. */
function decides(a: Account, b: Account): boolean {
  if (a.epoch !== b.epoch) return a.epoch > b.epoch;
  if (a.finality !== b.finality) return a.finality > b.finality;
  if (a.attempt !== b.attempt) return a.attempt > b.attempt;
  return afterAll(a, b);
}

function afterAll(a: { entry: string; at: number; tie: string }, b: { entry: string; at: number; tie: string }) {
  if (a.entry !== b.entry) return a.entry > b.entry;
  if (a.at !== b.at) return a.at < b.at;
  return a.tie < b.tie;
}

export function documentOf(entry: JournalEntry, tie = tieOf(JSON.stringify(entry))): DocumentRow {
  const { document: id, type, origin, source, keys = {}, revision = null, causation = null, epoch, at } = entry;
  const byPerson = entry.outcome === 'Replayed' || entry.outcome === 'Discarded' || entry.by !== undefined;
  const informed = entry.outcome === 'Accepted' ? 2 : byPerson ? -1 : type === '' ? 0 : 1;
  return {
    id,
    type,
    origin,
    source,
    keys,
    revision,
    causation,
    informed,
    epoch,
    entry: entry.id,
    at,
    tie,
    firstAt: at,
  };
}

/** Merges two rows of the same document. */
export function mergeDocuments(a: DocumentRow, b: DocumentRow): DocumentRow {
  const telling = tells(a, b) ? a : b;
  return { ...telling, firstAt: Math.min(a.firstAt, b.firstAt) };
}
function tells(a: DocumentRow, b: DocumentRow): boolean {
  if (a.informed !== b.informed) return a.informed > b.informed;
  if (a.epoch !== b.epoch) return a.epoch > b.epoch;
  return afterAll(a, b);
}

/** A business key of a document. */
export interface Key {
  document: string;
  name: string;
  value: string;
}

interface Folded {
  /** By `document destination`. */
  accounts: Map<string, Account>;
  documents: Map<string, DocumentRow>;
  /** Every key that any entry reported, by name, value and document. */
  keys: Map<string, Key>;
}

export function fold(entries: Iterable<JournalEntry>): Folded {
  const into: Folded = { accounts: new Map(), documents: new Map(), keys: new Map() };
  for (const entry of entries) {
    const tie = tieOf(JSON.stringify(entry));
    for (const account of accountsOf(entry, tie)) {
      const key = `${account.document} ${account.destination}`;
      const known = into.accounts.get(key);
      if (!known || decides(account, known)) into.accounts.set(key, account);
    }
    const row = documentOf(entry, tie);
    const known = into.documents.get(row.id);
    into.documents.set(row.id, known ? mergeDocuments(known, row) : row);
    for (const [name, values] of Object.entries(entry.keys ?? {}))
      for (const value of values)
        into.keys.set(`${name}\n${value}\n${row.id}`, { document: row.id, name, value: value.slice(0, MAX_KEY) });
  }
  return into;
}
/** Index entries are limited in size, and nobody searches for a longer key. */
const MAX_KEY = 500;

/** Combines the states of a document's accounts. */
export const stateOfDocument = (accounts: Iterable<{ state: State | null }>): State | undefined =>
  documentState([...accounts].flatMap(({ state }) => (state === null ? [] : [state])));
