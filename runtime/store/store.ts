/**
 * The state that all of a namespace's runtime pods share in PostgreSQL. Declared revisions, control numbers, polled
 * lists, AS2 and idempotency keys that change need it. While it is unavailable, such work waits in its queue or at its
 * sender, and everything else continues.
 */
import type { Lists, Receipts } from '../connectors/connector.ts';
import type { Attempts } from './attempts.ts';
import type { KeyRevisions } from './key-revisions.ts';
import type { Messages } from './messages.ts';

export interface Claim {
  /** Event type, e.g. `ship-notice.v1`. */
  type: string;
  /** `partner/<name>` or `system/<integration>`. */
  source: string;
  key: string;
  /** Compared as text unless both sequences are numbers. Empty if the type declares none. */
  sequence: string;
  document: string;
  bodyHash: string;
}
export type ClaimResult =
  /**
   * The first claim of its key and sequence, with no later sequence known. The same document ID gets this verdict
   * again.
   */
  | { verdict: 'New' }
  /** Same key, sequence and body as a document with another ID. */
  | { verdict: 'Duplicate'; of: string }
  /** Same key and sequence, but a different body. */
  | { verdict: 'Conflict'; with: string }
  /** A later sequence of the key has already been claimed. */
  | { verdict: 'Superseded'; by: string };

export interface ControlNumber {
  /** Starts at 1. */
  number: number;
  /** When it was drawn. */
  at: Date;
}

export interface Store {
  readonly attempts: Attempts;
  readonly keyRevisions: KeyRevisions;
  readonly lists: Lists;
  readonly messages: Messages;
  readonly receipts: Receipts;
  /**
   * Claims from concurrent callers are batched into one statement; for `patienceMs`, see Together. Rejects with
   * StoreUnavailableError while PostgreSQL is unavailable.
   */
  claim(claim: Claim, patienceMs?: number): Promise<ClaimResult>;
  /**
   * The control number of (document, destination) on a counter. The first call draws it; later calls return the same
   * one.
   */
  controlNumber(counter: string, document: string, destination: string): Promise<ControlNumber>;
  /** Finds the shipment that has this number on one of the counters; undefined if it was never drawn. */
  numbered(counters: readonly string[], number: number): Promise<{ document: string; destination: string } | undefined>;
  /** Returns the Idempotency-Key that this signature was first used with, on any pod. */
  usedFor(signature: string, key: string): Promise<string>;
  readonly healthy: boolean;
  close(): Promise<void>;
}

export class StoreUnavailableError extends Error {
  override name = 'StoreUnavailableError';
}
