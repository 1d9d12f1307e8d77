import { DocumentError } from '../../errors.ts';
import { retryStep } from '../../names.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import { type Span, type TraceContext, type Tracer, traceOf } from '../../telemetry/tracing.ts';
import { type Environment, entryOf, isUnhurried } from '../environment.ts';
import { unitId } from '../letters.ts';
import { orderKeysOf } from '../ordering/lanes.ts';
import { beforeAck } from '../pending-ack.ts';
import { type RawInterchange, rawMessage, readRaw } from '../raw-interchange.ts';
import type { Taken } from '../traced.ts';
import { accept, type Made, type Origin, takesLong, toCanonical, type Way, withKept } from './accept.ts';
import { acknowledge } from './acknowledge.ts';
import { isAside, takeAside } from './aside.ts';
import { buryOrWait, detailOf, type Failure } from './bury.ts';
import { type Read, readInterchange, type Unit } from './interchange.ts';
import { inTurn } from './large.ts';
import { archiveOriginal, type Came } from './original.ts';
import { matchAcknowledgment } from './received-acknowledgments.ts';
import { isResubmission, takeResubmission } from './resubmission.ts';

const WAIT_STEP = '5s';

/**
 * Processes one INTAKE message: a whole file or queue message. Valid transaction sets go on. Invalid ones are
 * dead-lettered together with the raw bytes, from which a replay takes only those. Resolves when all of this is
 * confirmed, or left to the message's `pendingAck`.
 */
export function takeRaw(environment: Environment, delivery: Taken): Promise<void> {
  if (delivery.made) return takeOne(environment, delivery);
  if (isAside(delivery)) return takeAside(environment, delivery);
  if (isResubmission(delivery)) return takeResubmission(environment, delivery);
  if (delivery.headers['crossdock-piece'] === undefined) return takeOne(environment, delivery);
  return inTurn(async () => (delivery.revoked.aborted ? delivery.requeue() : takeOne(environment, delivery)));
}

/** Maximum files with slow expressions being processed at once. More would hold up the rest of the intake. */
const MOST_LONG = 200;
let longInHand = 0;
function holding(): Disposable {
  longInHand += 1;
  return {
    [Symbol.dispose]() {
      longInHand -= 1;
    },
  };
}

type Readable = Unit & { value: unknown; way: Way };

/** Throws for a message that Crossdock did not publish. */
function takeOne(environment: Environment, delivery: Taken): Promise<void> {
  const raw = readRaw(delivery);
  const read = readInterchange(environment.inForce(), raw);
  const single = singleOf(environment, raw, read);
  return single ? takeSingle(environment, delivery, raw, single) : takeFile(environment, delivery, raw, read);
}

/**
 * Returns the document if the message qualifies for the fast path: it is not a replay, and holds exactly one document
 * that nothing holds up.
 */
function singleOf(
  environment: Environment,
  raw: RawInterchange,
  { units, received, toAcknowledge }: Read,
): Readable | undefined {
  const [unit] = units;
  if (units.length !== 1 || received.length + toAcknowledge.length > 0 || raw.only || raw.piece || raw.epoch > 0)
    return undefined;
  return unit && 'value' in unit && !isHeld(environment, unit) && !takesLong(unit.way) ? unit : undefined;
}

/**
 * A lighter equivalent of `takeFile` for a single document. Most messages in a busy runtime are of this kind, and
 * hundreds wait here at once (decision 39).
 */
function takeSingle(environment: Environment, delivery: Taken, raw: RawInterchange, unit: Readable): Promise<void> {
  const archived = archiveOriginal(environment, cameOf(raw), [unit.way], isUnhurried(environment, delivery));
  const failed = (error: unknown) => failSingle(environment, delivery, raw, unit, error, archived);
  const accepted = (made: Made) =>
    acceptUnit(environment, raw, unit, made, delivery).then(() => beforeAck(delivery, archived), failed);
  try {
    const made = canonicalOf(environment, raw, unit, raw);
    return made instanceof Promise ? made.then(accepted, failed) : accepted(made);
  } catch (error) {
    return failed(error);
  }
}

async function failSingle(
  environment: Environment,
  delivery: Taken,
  raw: RawInterchange,
  unit: Unit,
  error: unknown,
  archived: Promise<void> | undefined,
): Promise<void> {
  if (error instanceof StoreUnavailableError) return waitForStore(environment, delivery, raw, error);
  if (!(error instanceof DocumentError)) throw error;
  delivery.span?.fail(error.class);
  const away = await buryOrWait(environment, delivery, [{ unit, error }]);
  // A message that is put off is archived again when it returns.
  return away ? waitForStore(environment, delivery, raw, away) : archived;
}

async function takeFile(environment: Environment, delivery: Taken, raw: RawInterchange, read: Read): Promise<void> {
  if (read.units.length + read.received.length === 0 && !raw.piece)
    environment.log.info('a file holds no document', {
      file: raw.label,
      connector: raw.channel,
      bytes: raw.body.length,
    });
  const units = askedOf(raw, read.units);
  const failures: Failure[] = [];
  const putOff = (rest: RawInterchange) => takeLater(environment, delivery, rest);
  const wait = (error: StoreUnavailableError, rest = raw) => waitForStore(environment, delivery, rest, error);
  const { held = [], free = [] } = Object.groupBy(units, (unit) => (isHeld(environment, unit) ? 'held' : 'free'));
  if (held.length > 0 && free.length === 0) return putOff(raw);
  const long = free.some(({ way }) => way && takesLong(way));
  if (long && longInHand >= MOST_LONG) return putOff(raw);
  using _ = long ? holding() : undefined;
  const received = read.received.filter(({ index }) => !raw.only || raw.only.includes(index));
  // Archive concurrently with processing. The final piece of a large file holds no received bytes.
  const archived =
    raw.piece?.kind !== 'End' &&
    archiveOriginal(
      environment,
      cameOf(raw),
      read.units.map((unit) => ('value' in unit ? unit.way : undefined)),
    );
  try {
    for (const acknowledgment of received) {
      const error = await matchAcknowledgment(environment, raw, acknowledgment);
      const { id, index, partner, detail } = acknowledgment;
      if (error) failures.push({ unit: { id, index, partner, detail, error }, error });
    }
  } catch (error) {
    if (!(error instanceof StoreUnavailableError)) throw error;
    // Matching needs PostgreSQL, which records what was sent.
    return wait(error);
  }
  let waiting = await takeUnits(environment, delivery, raw, free, failures);
  if (waiting?.rest.length === free.length) return wait(waiting.error);
  const away = await buryOrWait(environment, delivery, failures);
  if (away)
    waiting = { error: away, rest: [...new Set([...failures.map(({ unit }) => unit), ...(waiting?.rest ?? [])])] };
  if (raw.epoch > 0) await settleVanished(environment, raw, [...units, ...received]);
  // Skip when replaying some transaction sets: the interchange was acknowledged on arrival.
  if (!raw.only && read.toAcknowledge.length > 0) await acknowledge(environment, raw, read.toAcknowledge);
  await archived;
  if (waiting || held.length > 0) {
    // Retry only the remaining units, so that finished ones are not sent again each time.
    const rest = { ...raw, only: [...(waiting?.rest ?? []), ...held].map(({ index }) => index).sort((a, b) => a - b) };
    return waiting ? wait(waiting.error, rest) : putOff(rest);
  }
}

const cameOf = ({ id, channel, receivedAt, contentType, body, hash }: RawInterchange): Came => ({
  id,
  source: channel,
  receivedAt,
  contentType,
  body,
  hash,
});

/** Defers the rest of a message so that it does not block others. */
async function takeLater({ broker }: Environment, delivery: Taken, rest: RawInterchange): Promise<void> {
  if (delivery.later) return delivery.later(rest);
  await broker.publish({ ...rawMessage(rest), exchange: retryStep(WAIT_STEP) });
}

function waitForStore(
  environment: Environment,
  delivery: Taken,
  rest: RawInterchange,
  { message }: StoreUnavailableError,
): Promise<void> {
  environment.log.warn('a file is waiting for PostgreSQL', { file: rest.label, reason: message });
  return takeLater(environment, delivery, rest);
}

/** A shared mailbox stays open while one of its partners is on hold, so that partner's documents wait here. */
const isHeld = ({ inForce, now }: Environment, { partner }: Unit): boolean =>
  partner !== undefined && inForce().holds.on('Partner', partner, 'Inbound', now()) !== undefined;

/** Number of documents from one file that may await their confirms at once. */
const TOGETHER = 200;

/**
 * Accepts documents in file order. If a document's rules need an unavailable live table, it and all later ones are
 * returned as `rest`.
 */
async function takeUnits(
  environment: Environment,
  delivery: Taken,
  raw: RawInterchange,
  units: Unit[],
  failures: Failure[],
): Promise<{ rest: Unit[]; error: StoreUnavailableError } | undefined> {
  const many = units.length > 1;
  const underWay: Promise<void>[] = [];
  /** By order key: the last document of this file that has it. */
  const lastOf = new Map<string, Promise<void>>();
  let waiting: { rest: Unit[]; error: StoreUnavailableError } | undefined;
  let trouble: unknown;
  for (const [at, unit] of units.entries()) {
    // A single document continues its sender's trace. With several, each gets its own trace.
    const own = many ? environment.tracer && apart(environment.tracer, raw, unit) : undefined;
    const failed = (error: unknown) => {
      if (error instanceof StoreUnavailableError) waiting ??= { rest: units.slice(at), error };
      else if (error instanceof DocumentError) {
        failures.push({ unit, error });
        (own ?? delivery.span)?.fail(error.class);
      } else trouble ??= error;
    };
    try {
      if ('error' in unit) throw unit.error;
      if (at > 0) await environment.turn('intake');
      const pending = canonicalOf(environment, raw, unit, own?.context ?? (many ? {} : raw));
      const made = pending instanceof Promise ? await pending : pending;
      // Publishes that RabbitMQ refuses are repeated each at its own time, so two with the same key must not be in flight together.
      const orderKeys = many ? await orderKeysOf(environment.inForce(), made.document) : [];
      for (const key of orderKeys) await lastOf.get(key);
      // No direct handoff here. A slow system would delay the next piece of a file, and a crash while it is called would
      // repeat the file's other output, such as its acknowledgment.
      const taken = acceptUnit(environment, raw, unit, made).catch(failed);
      for (const key of orderKeys) lastOf.set(key, taken);
      underWay.push(own ? taken.finally(() => own.end()) : taken);
    } catch (error) {
      failed(error);
      own?.end();
    }
    if (many) await underWay[underWay.length - TOGETHER];
    if (waiting || trouble) break;
  }
  await (many ? Promise.all(underWay) : underWay[0]);
  if (trouble) throw trouble;
  failures.sort((a, b) => a.unit.index - b.unit.index);
  return waiting;
}

/** Calls `toCanonical` for a unit. */
function canonicalOf(
  { tables, inForce }: Environment,
  raw: RawInterchange,
  { id, value, way }: Readable,
  trace: TraceContext,
): Made | Promise<Made> {
  const origin: Origin = { id, receivedAt: raw.receivedAt, epoch: raw.epoch, causation: raw.id, ...traceOf(trace) };
  return toCanonical(value, way, origin, tables, inForce().neededKeys);
}

/** Calls `accept` for a unit. `from` is the source message, if this document is its only output. */
function acceptUnit(
  environment: Environment,
  raw: RawInterchange,
  unit: Readable,
  made: Made,
  from?: Taken,
): Promise<void> {
  // Release the parsed value, because hundreds of documents wait for the broker at once.
  unit.value = undefined;
  return accept(environment, withKept(made, unit.warnings), { detail: detailOf(raw, unit), queued: true, from });
}

const apart = (tracer: Tracer, raw: RawInterchange, { id, partner }: Unit): Span =>
  tracer.start('take', {
    kind: 'Internal',
    link: raw,
    attributes: { 'crossdock.document.id': id, ...(partner && { 'crossdock.partner': partner }) },
  });

/**
 * The units that a replay asks for. If the file as a whole now fails, each requested transaction set gets that error.
 */
function askedOf(raw: RawInterchange, units: Unit[]): Unit[] {
  if (!raw.only) return units;
  const there = new Map(units.map((unit) => [unit.index, unit]));
  const file = there.get(-1);
  return raw.only.flatMap((index) => there.get(index) ?? (file ? { ...file, id: unitId(raw.id, index), index } : []));
}

/**
 * Ends the accounts of replayed units (transaction sets, or the file as a whole) that the interchange no longer yields,
 * for example because the terms now skip a transaction set or the file is now readable.
 */
async function settleVanished(
  { journal, now }: Environment,
  raw: RawInterchange,
  units: { index: number }[],
): Promise<void> {
  const there = new Set(units.map(({ index }) => index));
  for (const index of raw.only ?? [-1]) {
    if (there.has(index)) continue;
    const { epoch, channel: source } = raw;
    const document = { id: unitId(raw.id, index), type: '', origin: 'partner' as const, source, epoch };
    await journal.write(entryOf(document, '', 'Routed', now(), { causation: raw.id, destinations: [] }));
  }
}
