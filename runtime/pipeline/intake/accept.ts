/** From a decoded wire document to a canonical one that the broker and the journal have: map ▸ check ▸ identify ▸ publish. */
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
import { type Environment, entryOf } from '../environment.ts';
import { tellPublished, tellUnpublished } from '../insisting.ts';
import { documentMessage } from '../messages.ts';
import type { MadeFrom } from '../onward.ts';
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

/** Whether its documents wait for expressions that take long. */
export const takesLong = ({ type, wireType, mapping }: Way): boolean =>
  type.takesLong || wireType?.takesLong === true || mapping?.takesLong === true;

/** What a document has before it is one. */
export interface Origin extends TraceContext {
  id: string;
  receivedAt: number;
  epoch: number;
  causation?: string;
}

export interface Made {
  document: Document;
  /** In spite of which it passes: its sender is told where he waits, the journal keeps them. */
  warnings: Violation[];
}

/** Adds what was kept although it is against the rules of its format. */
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
 * Checks, maps and identifies, and reserves rows of live tables. Throws, or rejects with, DocumentError and TableUnavailableError.
 * At once where nothing has to be fetched: of hundreds of deliveries, one is done with before the next, not all half done at a time.
 * A reply needs no keys: it is found by the document that caused it.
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
    // What was not checked on the wire cannot be checked later: the canonical document is another.
    if (unchecked.length > 0) throw new StoreUnavailableError(`${unchecked.join(', ')} cannot be asked now`);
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

/** Inside `withRows` only. */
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
  // A literal, not a spread: all documents have one shape for the engine then.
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

/** Which version of a mapping made something: so that what a bad one made can be found. */
export const versionOf = ({ plan, hash }: CompiledMapping): string => `${plan.name}@${hash}`;

/** What an account of acceptance says besides. */
export interface Circumstances {
  detail?: JournalEntry['detail'];
  by?: string;
  reason?: string;
  /**
   * It was made of a message that stays in its queue until this resolves: should a publish fail, it is made again. Then the account need
   * not wait for the broker's confirm of what it tells.
   */
  queued?: boolean;
  /** That message, where this is all that is made of it: it may go on at once. */
  from?: MadeFrom | undefined;
  /** Writes what else is kept of it, side by side with its account; as `Archive.write`. */
  beside?(): Promise<void> | undefined;
}

/** Of what is larger the broker's answer comes first: it may never take it, and then nothing must tell that it was accepted. */
const SURELY_TAKEN_BYTES = 1_048_576;

/** Publishes a canonical document to who reads it, archives it, and journals it as accepted. All confirmed when this resolves. */
export async function accept(environment: Environment, made: Made, circumstances: Circumstances = {}): Promise<void> {
  const { document } = made;
  const { queued = false, from, beside } = circumstances;
  const { type, origin, source } = document;
  const { integrations, queues } = environment.inForce().subscribers(type, origin, source);
  if (queues.length === 0) throw nobodyReads(document);
  // An inbox checks it again, and here is none.
  if (document.provisional && integrations.length === 0)
    throw new StoreUnavailableError(`what ${type} is checked by cannot be asked now`);
  const { broker, journal, archive, metrics, now } = environment;
  try {
    const message = () => documentMessage(document, queues);
    const surely = queued && document.body.length <= SURELY_TAKEN_BYTES;
    const published =
      surely && from && queues.length === 1
        ? environment.onward(queues[0]!, { document }, message, from)
        : broker.publish(message());
    if (!surely) await published;
    const at = now();
    const told = journal.write(acceptedEntry(made, circumstances, integrations, at));
    // Only live tables take it: that is all that is to become of it.
    const ended = integrations.length === 0 && journal.write(entryOf(document, '', 'Routed', at, { destinations: [] }));
    const archived = archive.write(canonicalPayload(document, at));
    const kept = beside?.();
    await published;
    await told;
    await archived;
    if (ended || kept) await Promise.all([ended, kept]);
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

/** With the place, which is what a person looks for first. */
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

/** Somebody must act or data must come; the document itself may be right. */
export const isWaiting = (error: DocumentError): boolean => error.disposition === 'Park';
