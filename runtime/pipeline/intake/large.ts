/**
 * Splits files that are too large for one message into pieces. X12 and EDIFACT transaction sets are copied byte for
 * byte under their own header; documents of other formats are passed on decoded. A file is read twice, so that anything
 * that rejects or casts doubt on all of it is known before its first document is published. Acknowledgments follow with
 * the final piece. Only one piece and the file's problems are held in memory.
 */
import type { Broker } from '../../broker/broker.ts';
import { Unsettled } from '../../connectors/polling.ts';
import { readCsv } from '../../formats/csv/csv.ts';
import type { Doubts } from '../../formats/doubts.ts';
import { readFixed } from '../../formats/fixed/fixed.ts';
import type { Decoded } from '../../formats/format.ts';
import { readNdjson } from '../../formats/json/ndjson.ts';
import type { RowsDocument } from '../../formats/records.ts';
import { formatOf } from '../../formats/sniff.ts';
import { type Piece, splitEdifact, splitX12 } from '../../formats/split.ts';
import type { Whole } from '../../formats/split-checks.ts';
import { isError } from '../../formats/x12/decode.ts';
import { INTAKE } from '../../names.ts';
import type { TermsPlan } from '../../plan.ts';
import type { InForce } from '../environment.ts';
import { Handed } from '../onward.ts';
import { type PieceOf, type RawInterchange, rawMessage } from '../raw-interchange.ts';
import type { Taken } from '../traced.ts';
import { eachOf } from './each.ts';
import { judgedEdifact, judgedX12 } from './edi.ts';
import { endOf } from './file-end.ts';
import { readList } from './large-list.ts';
import { type PlainDocument, plainWay } from './plain.ts';

export interface LargeFile extends Omit<RawInterchange, 'body' | 'piece' | 'only'> {
  /** The first 64 KiB. */
  head: Buffer;
  /** Each call reads from the start. */
  read(): AsyncIterable<Buffer>;
}

/**
 * Returns undefined if the file must be accepted whole, because its format cannot be split or its partner cannot be
 * identified.
 */
export function piecesOf(inForce: InForce, file: LargeFile): AsyncGenerator<RawInterchange> | undefined {
  const [kind, name = ''] = file.channel.split('/');
  if (kind !== 'connector') return undefined;
  const partners = [...inForce.partners.values()].filter(({ inbound }) => inbound?.name === name);
  const format = formatOf(file.head);
  if (format === 'X12') return interchangePieces(file, splitX12, (bytes) => judgedX12(bytes, partners));
  if (format === 'EDIFACT') return interchangePieces(file, splitEdifact, (bytes) => judgedEdifact(bytes, partners));
  const { head, read: _, ...raw } = file;
  const way = plainWay({ ...raw, body: head }, partners, name);
  if (!('terms' in way)) return undefined;
  const { plan, type } = way.terms;
  const documents = documentsOf(plan, () => file.read());
  return documents && documentPieces(file, documents, { partner: way.partner.plan.name, type: type.plan.type });
}

const rawOf = ({ head: _, read: __, ...raw }: LargeFile, body: Buffer, piece: PieceOf): RawInterchange => ({
  ...raw,
  body,
  piece,
});

type Split = (source: AsyncIterable<Buffer>) => AsyncGenerator<Piece, Whole>;
type Decode = (bytes: Buffer) => Decoded;

async function* interchangePieces(file: LargeFile, split: Split, decode: Decode): AsyncGenerator<RawInterchange> {
  const { end, trailers } = await endOf(split(file.read()), decode);
  const pieces = split(file.read());
  for (let next = await pieces.next(); !next.done; next = await pieces.next()) {
    const { bytes, interchange, group, first, shift } = next.value;
    const problems = (end.interchanges[interchange]?.problems ?? []).filter(isError).slice(0, MAX_IN_HEADER);
    problems.push(...(trailers.get(group)?.problems ?? []));
    yield rawOf(file, bytes, { kind: 'Transactions', first, shift, ...(problems.length > 0 && { problems }) });
  }
  yield rawOf(file, Buffer.from(JSON.stringify(end)), { kind: 'End', first: -1, shift: { line: 0, segment: 0 } });
}

/** Limits the problems per piece, because AMQP headers are small. */
const MAX_IN_HEADER = 5;

/** Returns undefined if the file is a single document, however large. */
function documentsOf(terms: TermsPlan, read: () => AsyncIterable<Buffer>): AsyncIterable<PlainDocument> | undefined {
  const { csv, fixed, xml, json } = terms;
  if (csv) return csv.documentPer === 'File' ? undefined : readTwice((doubts) => readCsv(read(), csv, doubts));
  if (fixed) return fixed.documentPer === 'File' ? undefined : readTwice((doubts) => readFixed(read(), fixed, doubts));
  const each = xml?.each ?? json?.each;
  if (json?.documentPer === 'Line')
    return each === undefined ? readNdjson(read()) : eachOfAll(readNdjson(read()), each);
  return each === undefined ? undefined : readList(read, terms, each);
}

async function* eachOfAll(lines: AsyncIterable<PlainDocument>, each: string): AsyncGenerator<PlainDocument> {
  for await (const line of lines) yield* eachOf(line, each);
}

async function* readTwice(open: (doubts: Doubts) => AsyncIterable<RowsDocument>): AsyncGenerator<RowsDocument> {
  const doubts: Doubts = new Map();
  for await (const _ of open(doubts));
  yield* open(doubts);
}

const PIECE_BYTES = 64 * 1024;

/** In these pieces, each document is one line of JSON. */
async function* documentPieces(
  file: LargeFile,
  documents: AsyncIterable<PlainDocument>,
  read: { partner: string; type: string },
): AsyncGenerator<RawInterchange> {
  let first = 0;
  let texts: string[] = [];
  let size = 0;
  const piece = (): RawInterchange =>
    rawOf(file, Buffer.from(texts.join('\n')), { kind: 'Documents', first, shift: { line: 0, segment: 0 }, ...read });
  for await (const { value, line, problems } of documents) {
    const text = JSON.stringify({ value, line, problems });
    texts.push(text);
    size += text.length;
    if (size < PIECE_BYTES) continue;
    yield piece();
    first += texts.length;
    texts = [];
    size = 0;
  }
  if (texts.length > 0) yield piece();
}

const UNCONFIRMED_PIECES = 16;

/** Publishes pieces to the intake. Resolves only if the broker has confirmed every one, because the file is archived after that. */
export async function publishPieces(
  broker: Pick<Broker, 'publish'>,
  pieces: AsyncIterable<RawInterchange>,
): Promise<void> {
  const unconfirmed: Promise<void>[] = [];
  for await (const piece of pieces) {
    const published = broker.publish(rawMessage(piece));
    // It may fail while the next piece is being read. It is awaited below.
    published.catch(() => {});
    unconfirmed.push(published);
    if (unconfirmed.length >= UNCONFIRMED_PIECES) await unconfirmed.shift();
  }
  await Promise.all(unconfirmed);
}

/** Whether an ordered Integration reads anything that partners may send through this connector. */
export const isReadInOrder = ({ partners, integrations, subscribers }: InForce, connector: string): boolean =>
  [...partners.values()].some(
    ({ plan: { name }, inbound, terms }) =>
      inbound?.name === connector &&
      terms.some(
        ({ plan, type }) =>
          plan.direction === 'Inbound' &&
          subscribers(type.plan.type, 'partner', name).integrations.some(
            (reader) => integrations.get(reader)?.plan.ordering,
          ),
      ),
  );

const WAIT_MS = 5_000;
/**
 * Processes a piece in the runtime that reads its file, because pieces from the queue would be processed concurrently.
 * Resolves when all its output is confirmed. Until the file is archived, everything can be redone from it.
 *
 * `take` is the intake's handler. A piece that it requeues is offered again until the source is `closed`; then this
 * rejects with `Unsettled`.
 */
export function takeHere(
  piece: RawInterchange,
  take: (delivery: Taken) => Promise<void>,
  closed: AbortSignal,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const next = (raw: RawInterchange): void => {
      if (closed.aborted) return void reject(new Unsettled());
      let isPutOff = false;
      const handed = new Handed(INTAKE, { raw }, closed, (acked) => {
        if (isPutOff) return;
        if (acked) resolve();
        else next(raw);
      });
      const later = (rest: RawInterchange) => {
        isPutOff = true;
        setTimeout(next, WAIT_MS, rest);
      };
      take(Object.assign(handed, { later })).catch(reject);
    };
    next(piece);
  });
}

/** Number of pieces processed concurrently. Many pieces of one file arrive at once. */
const WIDTH = 8;
const lanes: Promise<unknown>[] = Array.from({ length: WIDTH }, () => Promise.resolve());
let turn = 0;
export function inTurn(work: () => Promise<void>): Promise<void> {
  const lane = turn++ % WIDTH;
  const done = lanes[lane]!.then(work);
  lanes[lane] = done.catch(() => {});
  return done;
}
