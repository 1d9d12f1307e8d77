/**
 * The journal's fold, expressed as an ordering. The state of a (document, destination) is the entry that outranks all
 * others, so the order in which entries arrive, and any repeats, do not matter.
 *
 * The first difference decides, in this order:
 * - Epoch: events after a replay or release outrank earlier ones.
 * - Finality of the outcome (FINALITY): a final outcome outranks one in flight. `Delivered` is highest, because if a
 *   crash makes one attempt end twice, the observed effect is the truth. `Discarded` outranks the dead letter that it
 *   removed. A write-off is only as final as what it ended (see `finalityOf`).
 * - Attempt: the later one wins.
 * - ID, to make the order total.
 * - For the same entry written twice: the earlier `at`, then the lesser JSON string.
 */
import { hash } from 'node:crypto';
import type { JournalEntry, Outcome } from './entry.ts';

/** The state of an account, or of a document as a whole. */
export type State = 'InFlight' | 'Delivered' | 'Rejected' | 'DeadLettered' | 'Parked' | 'Duplicate' | 'Superseded';

export const STATE_OF: Readonly<Record<Outcome, State>> = {
  Accepted: 'InFlight',
  Routed: 'InFlight',
  Retrying: 'InFlight',
  Replayed: 'InFlight',
  Delivered: 'Delivered',
  Rejected: 'Rejected',
  DeadLettered: 'DeadLettered',
  Discarded: 'DeadLettered',
  Parked: 'Parked',
  Duplicate: 'Duplicate',
  Superseded: 'Superseded',
};

/** Ranks outcomes within one epoch; higher wins. */
export const FINALITY: Readonly<Record<Outcome, number>> = {
  Replayed: 0,
  Accepted: 1,
  Routed: 2,
  Retrying: 3,
  Duplicate: 4,
  Superseded: 5,
  Rejected: 6,
  Parked: 7,
  DeadLettered: 8,
  Discarded: 9,
  Delivered: 10,
};

/** The finality of an account that another entry opened and that has no entry of its own yet. */
export const EXPECTED_FINALITY = -1;

/**
 * A `Discarded` entry with `detail.writesOff` is a person's statement that an account in flight has no message left. It
 * takes the finality of the outcome that it names, so that a later attempt or any outcome outranks it (decision 44).
 */
export function finalityOf({ outcome, detail }: JournalEntry): number {
  const ended = outcome === 'Discarded' ? detail?.writesOff : undefined;
  if (ended === undefined) return FINALITY[outcome];
  return Object.hasOwn(FINALITY, ended) ? FINALITY[ended as Outcome] : EXPECTED_FINALITY;
}

/** A document's state is the first of these that any of its destinations has. */
export const DOCUMENT_PRECEDENCE: readonly State[] = [
  'DeadLettered',
  'Parked',
  'InFlight',
  'Rejected',
  'Superseded',
  'Duplicate',
  'Delivered',
];

/**
 * For two entries of the same (document, destination): true if `a` rather than `b` determines the state. Irreflexive
 * and total.
 */
export const outranks = (a: JournalEntry, b: JournalEntry): boolean => rank(a, b) > 0;

function rank(a: JournalEntry, b: JournalEntry): number {
  if (a.epoch !== b.epoch) return a.epoch - b.epoch;
  if (finalityOf(a) !== finalityOf(b)) return finalityOf(a) - finalityOf(b);
  if (a.attempt !== b.attempt) return a.attempt - b.attempt;
  if (a.id !== b.id) return a.id > b.id ? 1 : -1;
  if (a.at !== b.at) return b.at - a.at;
  const textA = JSON.stringify(a);
  const textB = JSON.stringify(b);
  return textA === textB ? 0 : textA < textB ? 1 : -1;
}

/**
 * The destinations that an entry opens: the subscribers of an `Accepted`, or the destinations of a `Routed`. Such an
 * entry has no state of its own. Each opened destination counts as in flight until it has an entry in the same or a
 * higher epoch.
 */
export function opens(entry: JournalEntry): string[] {
  if (entry.outcome === 'Accepted') return entry.subscribers ?? [];
  if (entry.outcome === 'Routed') return (entry.destinations ?? []).map((name) => `${entry.destination}/${name}`);
  return [];
}

/**
 * The state that an entry gives its own (document, destination), or undefined if it only opens others (see `opens`).
 */
export function stateOf(entry: JournalEntry): State | undefined {
  if (opens(entry).length > 0) return undefined;
  // No `when` was true, so the document ends here.
  if (entry.outcome === 'Routed') return 'Delivered';
  return STATE_OF[entry.outcome];
}

/** Combines the states of a document's destinations. Returns undefined if there are none. */
export function documentState(states: Iterable<State>): State | undefined {
  const present = new Set(states);
  return DOCUMENT_PRECEDENCE.find((state) => present.has(state));
}

/**
 * The ID of an entry. It is derived, so that a redelivery writes the same entry again. It starts as the document's ID
 * does, so that a document's entries are neighbors in an index, and IDs that count up are appended at its end.
 */
export const entryId = (
  document: string,
  destination: string,
  epoch: number,
  outcome: Outcome,
  attempt: number,
): string =>
  document.slice(0, 16) +
  hash('sha256', `${document}\n${destination}\n${epoch}\n${outcome}\n${attempt}`, 'hex').slice(0, 16);
