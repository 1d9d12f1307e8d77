/**
 * A document in the pipeline: canonical JSON (or raw bytes before decoding) with the headers that every stage needs.
 * The headers are CloudEvents attributes with the prefix `ce-`, W3C `traceparent` and `tracestate`, and our own
 * `crossdock-*`.
 */
import type { TraceContext } from './telemetry/tracing.ts';

export interface Document extends TraceContext {
  /**
   * Derived from the source and content by `deriveId` (canonical.ts), so it is the same after a redelivery, a second
   * poll, or a crash between archive and ack.
   */
  id: string;
  /** `<name>.v<version>`, e.g. `ship-notice.v1`. Empty for a raw interchange. */
  type: string;
  origin: 'partner' | 'system';
  /** The Partner (origin `partner`) or Integration (origin `system`) through which it arrived. */
  source: string;
  /** Epoch ms of first acceptance. */
  receivedAt: number;
  /** Business keys by name; values unique and sorted. */
  keys: Record<string, string[]>;
  /** Present if the type declares revisions. */
  revision?: { key: string; sequence: string; action: string };
  /** sha256 hex of the canonical body. */
  bodyHash: string;
  /** Document that caused this one (interchange, replied-to document). */
  causation?: string;
  /**
   * The `<mapping>@<hash>` that produced the canonical form. Recorded only in the `Accepted` journal entry; not passed
   * to later stages.
   */
  mappedBy?: string;
  /** Incremented by each replay or release. Accounts of a later epoch supersede earlier ones. */
  epoch: number;
  /** Accepted without checking its rules, because a live table was unavailable. Each consumer must check them first. */
  provisional?: boolean;
  contentType: string;
  body: Buffer;
}

/** A document on its way to one destination, with the fields that an outbox message adds. */
export interface Shipment {
  document: Document;
  integration: string;
  /** '' for an acknowledgment, whose `integration` is ACKNOWLEDGMENTS. */
  destination: string;
  /** Starts at 1. Our own count, not the broker's delivery count. */
  attempt: number;
  /** Incremented only after a definite refusal. Part of the idempotency key. */
  keyRevision: number;
  /** With `ordering`, documents with the same key take effect one after another. */
  orderKey?: string;
  /**
   * The number of earlier attempts that sent nothing because one of our Secrets or tokens was unavailable. They do not
   * count as retries.
   */
  unsent?: number;
  /** For a system, the mapped body. For a partner, the canonical body, which its terms map at delivery. */
  payload: Buffer;
  /** Hex SHA-256 of the payload, if known. Not passed on in messages. */
  payloadHash?: string;
  /** Values computed from the canonical document when it was routed: HTTP path, file name, routing key, partner. */
  target: {
    path?: string;
    fileName?: string;
    routingKey?: string;
    partner?: string;
    /** Acknowledgments only: whether the acknowledged interchange was a test. */
    usage?: 'Production' | 'Test';
    /** CONTRL only: the syntax of the acknowledged interchange, such as `UNOC:4`. Default: the partner's. */
    syntax?: string;
    /** AS2 receipts only: the URL to post to. */
    receiptUrl?: string;
  };
}
