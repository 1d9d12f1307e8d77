/**
 * Journal entries record what happened to documents. Each is a JSON object, and a stream message holds a JSON array of
 * them. IDs are derived from the event, so a redelivery writes the same entry again and the fold ignores it. The fold
 * is commutative and idempotent: the state of a (document, destination) is the entry that `outranks` all others.
 */
import type { ErrorClass, Violation } from '../errors.ts';

export type Outcome =
  /** In flight: accepted by intake; `subscribers` will each write Routed. */
  | 'Accepted'
  /**
   * In flight: an integration created shipments for `destinations`. If that is empty, no `when` was true, and the
   * document ends as Delivered.
   */
  | 'Routed'
  /** In flight: an attempt failed, another follows. */
  | 'Retrying'
  | 'Delivered'
  | 'Rejected'
  | 'DeadLettered'
  | 'Parked'
  | 'Duplicate'
  | 'Superseded'
  /** In flight again, in a higher epoch: replayed or released. */
  | 'Replayed'
  /**
   * Removed from the dead letters by a person, with a reason, or written off (`detail.writesOff`). Counts as
   * DeadLettered in accounts, flagged.
   */
  | 'Discarded';

/** The value of `by` for automatic actions, such as releasing a parked document when its row arrives. */
export const BY_ITSELF = 'crossdock';

export interface JournalEntry {
  /** Derived from document, destination, epoch, outcome and attempt; see entryId. */
  id: string;
  /** Epoch ms. */
  at: number;
  outcome: Outcome;
  document: string;
  type: string;
  origin: 'partner' | 'system';
  source: string;
  /**
   * Empty for the intake (Accepted, Rejected, or a DecodeFailed dead letter), `<integration>` for an inbox,
   * `<integration>/<destination>` for a destination.
   */
  destination: string;
  epoch: number;
  attempt: number;
  /** Set on Accepted, and on the first entry of a document that was never accepted. */
  keys?: Record<string, string[]>;
  revision?: { key: string; sequence: string; action: string };
  causation?: string;
  bodyHash?: string;
  /** On Accepted: the integrations that will receive the document. */
  subscribers?: string[];
  /** On Routed. */
  destinations?: string[];
  /**
   * Extra facts, such as a shipment's partner, control numbers, the response status or the reply's document ID. For
   * each destination that the entry opens: `mapping/<name>` and `partner/<name>`.
   */
  detail?: Record<string, string | number>;
  error?: { class: ErrorClass; code: string; message: string; violations?: Violation[] };
  /** For Retrying: epoch ms of the next attempt. */
  nextAt?: number;
  /** The user and their reason, on Replayed, Discarded and entries for a manually edited document. */
  by?: string;
  reason?: string;
  traceparent?: string;
}

/** The interface that pipeline stages write entries to. */
export interface Journal {
  /**
   * Resolves when the stream has confirmed the entry; only then may the message that it describes be acked. The promise
   * never causes an unhandled rejection, so it can be awaited after other work, or not at all if that fails.
   * A `patient` entry waits up to 25 ms to share a message with others (decision 38).
   */
  write(entry: JournalEntry, patient?: boolean): Promise<void>;
  /** Why entries are currently not being confirmed. */
  readonly trouble?: string | undefined;
}
