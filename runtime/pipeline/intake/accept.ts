/**
 * Turns a decoded wire document into a canonical one that is published and journaled: map ▸ check ▸ identify ▸ publish.
 */
import { PublishFailedError, UnroutableError } from '../../broker/broker.ts';
import type { Document } from '../../document.ts';
import { DocumentError, type Violation } from '../../errors.ts';
import type { Problem } from '../../formats/format.ts';
import type { JournalEntry } from '../../journal/entry.ts';
import { canonicalPayload } from '../../journal/payload.ts';
import { withRows } from '../../mapping/lookups.ts';
import type { NeededKeys } from '../../plan.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import type { Tables } from '../../tables/tables.ts';
import { type TraceContext, traceOf } from '../../telemetry/tracing.ts';
import { type Environment, entryOf, isUnhurried } from '../environment.ts';
import { tellPublished, tellUnpublished } from '../insisting.ts';
import { documentMessage } from '../messages.ts';
import type { MadeFrom } from '../onward.ts';
import { beforeAck } from '../pending-ack.ts';
import type { CompiledMapping, CompiledType } from '../plan/compiled.ts';
import { tooLarge } from '../too-large.ts';
import { checkKeys, checkRules, checkSchema, type Identified, identify } from './check.ts';
import { checkAndReserve } from './reserve.ts';

/** How one wire document becomes canonical: by a partner's terms or an integration's source. */
export interface Way {
  origin: 'partner' | 'system';
  source: string;
  type: CompiledType;
  wireType?: CompiledType;
  mapping?: CompiledMapping;
}

/** Whether documents on this way have to wait for slow expressions. */
export const takesLong = ({ type, wireType, mapping }: Way): boolean =>
  type.takesLong() || wireType?.takesLong() === true || mapping?.takesLong() === true;

/** The properties that a document has before its canonical form exists. */
export interface Origin extends TraceContext {
  id: string;
  receivedAt: number;
  epoch: number;
  causation?: string;
}

export interface Made {
  document: Document;
  /** Problems that do not block the document. They are journaled, and returned to the sender if it is waiting. */
  warnings: Violation[];
}

/** Adds warnings for format violations that were tolerated. */
export const withKept = (made: Made, problems: readonly Problem[] = []): Made =>
  problems.length === 0
    ? made
    : {
        ...made,
        warnings: [
          ...problems.map((problem) => ({ code: problem.code, message: inWords(problem), place: problem.place })),
          ...made.warnings,
        ],
      };

/**
 * Checks, maps and identifies a document, and reserves rows of live tables. Throws or rejects with DocumentError or
 * TableUnavailableError.
 *
 * Synchronous if nothing has to be fetched, so that hundreds of deliveries finish one by one instead of all being half
 * done. A reply needs no keys, because it is found through the document that caused it.
 */
export function toCanonical(
  value: unknown,
  way: Way,
  origin: Origin,
  tables: Tables,
  needed: NeededKeys = {},
): Made | Promise<Made> {
  const { type, wireType } = way;
  if (wireType) checkSchema(wireType, value);
  if (wireType?.rules.length || type.rules.length > 0 || tables.reserving(type.plan.type).length > 0)
    return toCanonicalByRules(value, way, origin, tables, needed);
  const made = withRows(() => canonical(value, way, origin, needed));
  const free = ({ document }: Canonical): Made => ({ document, warnings: [] });
  return made instanceof Promise ? made.then(free) : free(made);
}

async function toCanonicalByRules(
  value: unknown,
  way: Way,
  origin: Origin,
  tables: Tables,
  needed: NeededKeys,
): Promise<Made> {
  if (way.wireType) {
    const { unchecked } = await checkRules(way.wireType, value, bindingsOf(way));
    // Wire rules cannot be checked later, when only the canonical document remains.
    if (unchecked.length > 0) throw new StoreUnavailableError(`${unchecked.join(', ')} cannot be queried right now`);
  }
  const { document, body } = await withRows(() => canonical(value, way, origin, needed));
  const { warnings, unchecked } = await checkAndReserve(tables, way.type, document, body, 'Reserved').catch((error) => {
    throw refusing(error, body);
  });
  return { warnings, document: unchecked.length > 0 ? { ...document, provisional: true } : document };
}

const bindingsOf = ({ origin, source }: Way) => (origin === 'partner' ? { partner: source } : {});

interface Canonical {
  document: Document;
  body: unknown;
}

/** Call only inside `withRows`. */
function canonical(value: unknown, way: Way, origin: Origin, needed: NeededKeys): Canonical {
  const { type, mapping } = way;
  const body = mapping ? mapping.run(value, bindingsOf(way)) : value;
  let identified: Identified;
  try {
    checkSchema(type, body);
    identified = identify(type, body);
    checkKeys(type, identified, needed);
  } catch (error) {
    throw refusing(error, body);
  }
  const { keys, revision, bodyHash, body: bytes } = identified;
  // Use a literal rather than a spread, so that all documents have the same V8 shape.
  const document: Document = {
    id: origin.id,
    type: type.plan.type,
    origin: way.origin,
    source: way.source,
    receivedAt: origin.receivedAt,
    epoch: origin.epoch,
    keys,
    bodyHash,
    contentType: 'application/json',
    body: bytes,
    ...traceOf(origin),
  };
  if (origin.causation !== undefined) document.causation = origin.causation;
  if (revision) document.revision = revision;
  if (mapping) document.mappedBy = versionOf(mapping);
  return { document, body };
}

function refusing(error: unknown, body: unknown): unknown {
  if (error instanceof DocumentError && error.class === 'ValidationFailed') error.refused = body;
  return error;
}

/** Identifies a mapping's version, so that the output of a bad version can be found. */
export const versionOf = ({ plan, hash }: CompiledMapping): string => `${plan.name}@${hash}`;

/** Additional information for accepting and journaling a document. */
export interface Circumstances {
  detail?: JournalEntry['detail'];
  by?: string;
  reason?: string;
  /**
   * The document came from a message that stays in its queue until `accept` resolves, so it is produced again if a
   * publish fails. The journal entry then need not wait for the publish to be confirmed.
   */
  queued?: boolean;
  /** The source message, if this document is its only output. Allows a direct handoff. */
  from?: MadeFrom | undefined;
  /**
   * Writes anything else that is kept for the document, concurrently with its journal entry. Same contract as
   * `Archive.write`.
   */
  beside?(): Promise<void> | undefined;
}

/**
 * Larger documents wait for the confirm first: the broker may never take them, and they must not be journaled as
 * accepted then.
 */
const SURELY_TAKEN_BYTES = 1_048_576;

/**
 * Publishes a canonical document to its readers, archives it and journals it as accepted. Resolves when all of that is
 * confirmed, or left to the `pendingAck` of the source message.
 */
export async function accept(environment: Environment, made: Made, circumstances: Circumstances = {}): Promise<void> {
  const { document } = made;
  const { queued = false, from, beside } = circumstances;
  const { type, origin, source } = document;
  const { integrations, queues } = environment.inForce().subscribers(type, origin, source);
  if (queues.length === 0) throw nobodyReads(document);
  // Only an inbox rechecks a provisional document, and this one goes to none.
  if (document.provisional && integrations.length === 0)
    throw new StoreUnavailableError(`the tables needed to check ${type} cannot be queried right now`);
  const { broker, journal, archive, metrics, now } = environment;
  try {
    const surely = queued && document.body.length <= SURELY_TAKEN_BYTES;
    const published =
      surely && from && queues.length === 1
        ? environment.onward(queues[0]!, { document }, from)
        : broker.publish(documentMessage(document, queues));
    if (!surely) await published;
    const at = now();
    const patient = isUnhurried(environment, from);
    const told = beforeAck(from, journal.write(acceptedEntry(made, circumstances, integrations, at), patient));
    // Only live tables read this document, so it ends here.
    const ended = integrations.length === 0 && journal.write(entryOf(document, '', 'Routed', at, { destinations: [] }));
    const archived = beforeAck(from, archive.write(canonicalPayload(document, at), patient));
    const kept = beside?.();
    if (published) await published;
    if (told || archived || ended || kept) await Promise.all([told, archived, ended, kept]);
  } catch (error) {
    if (error instanceof UnroutableError) throw nobodyReads(document, error);
    if (error instanceof PublishFailedError) tellUnpublished(environment, queues, error);
    throw tooLarge(`${type} as canonical JSON`, error) ?? error;
  }
  tellPublished(environment, queues);
  metrics.documents.inc({ integration: '', stage: 'intake', outcome: 'Accepted' });
}

const acceptedEntry = (
  { document, warnings }: Made,
  { detail, by, reason }: Circumstances,
  subscribers: readonly string[],
  at: number,
): JournalEntry => {
  const entry = entryOf(document, '', 'Accepted', at);
  entry.keys = document.keys;
  entry.bodyHash = document.bodyHash;
  entry.subscribers = [...subscribers];
  if (by !== undefined) entry.by = by;
  if (reason !== undefined) entry.reason = reason;
  if (detail) entry.detail = detail;
  if (document.mappedBy) entry.detail = { ...entry.detail, mapping: document.mappedBy };
  if (warnings[0])
    entry.detail = { ...entry.detail, warnings: warnings.length, warning: warnings[0].message.slice(0, 300) };
  if (document.revision) entry.revision = document.revision;
  if (document.causation) entry.causation = document.causation;
  return entry;
};

const nobodyReads = ({ type, origin, source }: Document, cause?: Error): DocumentError =>
  new DocumentError({
    class: 'Unroutable',
    code: 'documents.noSubscriber',
    message: `No running Integration reads ${type} from ${origin} ${source}`,
    disposition: 'Park',
    cause,
  });

/** A problem's message, prefixed with its location, which is what people look for first. */
export const inWords = ({ message, place: { line, segment, segmentId } }: Problem): string => {
  const where = segmentId ? `segment ${segment} (${segmentId})` : line !== undefined ? `line ${line}` : '';
  return where && !message.includes(where) ? `${where}: ${message}` : message;
};

export const undecodable = (problems: Problem[]): DocumentError =>
  new DocumentError({
    class: 'DecodeFailed',
    code: problems[0]?.code ?? 'decode.failed',
    message: problems.slice(0, 3).map(inWords).join('; '),
    violations: problems.slice(0, 100).map(({ code, message, place }) => ({ code, message, place })),
  });

/** Whether the document waits for a person or for data. The document itself may be correct. */
export const isWaiting = (error: DocumentError): boolean => error.disposition === 'Park';
