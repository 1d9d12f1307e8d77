/** Converts raw interchanges to and from AMQP messages. */
import type { HeaderValue, OutgoingMessage } from '../broker/broker.ts';
import type { Problem } from '../formats/format.ts';
import { INTAKE, WORK } from '../names.ts';
import { contextOf, type TraceContext, traceOf } from '../telemetry/tracing.ts';
import { headerText, listed, listOf } from './headers.ts';
import { mustBeOurs, type Received } from './messages.ts';

/** Bytes from a directory or queue, on their way through INTAKE. */
export interface RawInterchange extends TraceContext {
  /** Derived from connector and file or message identity. */
  id: string;
  /** `connector/<name>` for a partner channel, `integration/<name>` for an integration's own connector source. */
  channel: string;
  label: string;
  receivedAt: number;
  epoch: number;
  /** For a partial replay: the indexes of the transaction sets to process. Absent = all. */
  only?: number[];
  contentType: string;
  body: Buffer;
  /** Hex SHA-256 of the body, if known. Not passed on in messages. */
  hash?: string | undefined;
  /** Set if this is a piece of a file that is too large for one message; see large.ts. */
  piece?: PieceOf;
}
export interface PieceOf {
  /**
   * Transactions: an interchange with some of the file's transaction sets. Documents: already decoded, one JSON line
   * each. End: the summary of the whole file.
   */
  kind: 'Transactions' | 'Documents' | 'End';
  /** The number of documents in the file before this piece. */
  first: number;
  /** Offsets that convert locations in the piece to locations in the file. */
  shift: { line: number; segment: number };
  /** Errors of the piece's interchange and group, found anywhere in the file. */
  problems?: Problem[];
  /** For Documents: this and `type` identify the terms that they were decoded with. */
  partner?: string;
  type?: string;
}

export const rawMessage = (raw: RawInterchange): OutgoingMessage => ({
  exchange: WORK,
  routingKey: INTAKE,
  messageId: raw.id,
  contentType: raw.contentType,
  timestamp: raw.receivedAt,
  headers: rawHeaders(raw),
  body: raw.body,
});

const rawHeaders = (raw: RawInterchange): Record<string, HeaderValue> => ({
  'ce-id': raw.id,
  'ce-source': `/${raw.channel}`,
  'ce-time': new Date(raw.receivedAt).toISOString(),
  'crossdock-label': headerText(raw.label),
  'crossdock-epoch': raw.epoch,
  ...(raw.only && { 'crossdock-only': listed(raw.only) }),
  ...(raw.piece && { 'crossdock-piece': JSON.stringify(raw.piece) }),
  ...traceOf(raw),
});

export function readRaw(message: Received): RawInterchange {
  if (message.made && 'raw' in message.made) return message.made.raw;
  mustBeOurs(message);
  return rawOf(message);
}

const rawOf = (message: Received): RawInterchange => ({
  id: String(message.headers['ce-id']),
  channel: String(message.headers['ce-source']).slice(1),
  label: String(message.headers['crossdock-label'] ?? ''),
  receivedAt: Date.parse(String(message.headers['ce-time'])),
  epoch: Number(message.headers['crossdock-epoch'] ?? 0),
  ...(message.headers['crossdock-only'] !== undefined && {
    only: listOf(String(message.headers['crossdock-only'])),
  }),
  ...(message.headers['crossdock-piece'] !== undefined && {
    piece: JSON.parse(String(message.headers['crossdock-piece'])),
  }),
  ...contextOf(message.headers),
  contentType: message.contentType,
  body: message.body,
});
