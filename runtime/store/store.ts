/**
 * What a runtime keeps in PostgreSQL for all pods. Declared revisions, control numbers, polled lists and AS2 need it; when it is away, what
 * needs it waits in its queue or at its sender, and everything else goes on.
 */
import type { Lists, Receipts } from '../connectors/connector.ts';
import type { Attempts } from './attempts.ts';
import type { Messages } from './messages.ts';

export interface Claim {
  /** Event type, e.g. `ship-notice.v1`. */
  type: string;
  /** `partner/<name>` or `system/<integration>`. */
  source: string;
  key: string;
  /** Compared as text unless both are numbers; '' where the type declares none. */
  sequence: string;
  document: string;
  bodyHash: string;
}
export type ClaimResult =
  /** First of its key and sequence, and no later sequence is known. The same document id gets this answer again. */
  | { verdict: 'New' }
  /** Same key, sequence and body under another document id. */
  | { verdict: 'Duplicate'; of: string }
  /** Same key and sequence with another body. */
  | { verdict: 'Conflict'; with: string }
  /** A later sequence of the key was claimed before. */
  | { verdict: 'Superseded'; by: string };

export interface ControlNumber {
  /** From 1. */
  number: number;
  /** When it was drawn. */
  at: Date;
}

export interface Store {
  readonly attempts: Attempts;
  readonly lists: Lists;
  readonly messages: Messages;
  readonly receipts: Receipts;
  /** Claims from concurrent callers are batched into one statement; for `patienceMs` see Together. Rejects while PostgreSQL is away (StoreUnavailableError). */
  claim(claim: Claim, patienceMs?: number): Promise<ClaimResult>;
  /** The number of (document, destination) on a counter: drawn on the first call, the same on every later one. */
  controlNumber(counter: string, document: string, destination: string): Promise<ControlNumber>;
  /** Whose number it is on one of the counters; undefined where it was never drawn. */
  numbered(counters: readonly string[], number: number): Promise<{ document: string; destination: string } | undefined>;
  /** The Idempotency-Key that a request with this signature came with first, of all pods'. */
  usedFor(signature: string, key: string): Promise<string>;
  readonly healthy: boolean;
  close(): Promise<void>;
}

export class StoreUnavailableError extends Error {
  override name = 'StoreUnavailableError';
}
