/** Acts on the result of an attempt: the shipment is delivered, is retried, or becomes a letter. */
import { deriveId } from '../../canonical.ts';
import { usesNoRetry } from '../../connectors/failure.ts';
import type { Shipment } from '../../document.ts';
import { DocumentError } from '../../errors.ts';
import { sentPayload } from '../../journal/payload.ts';
import { traceOf } from '../../telemetry/tracing.ts';
import { deadLetter } from '../dead-letter.ts';
import { type Environment, entryOf, isUnhurried } from '../environment.ts';
import { accept, toCanonical } from '../intake/accept.ts';
import { outboxOf, placeOf } from '../messages.ts';
import { beforeAck } from '../pending-ack.ts';
import type { CompiledDestination, CompiledIntegration } from '../plan/compiled.ts';
import { noteWaiting } from '../tables/release.ts';
import type { Taken } from '../traced.ts';
import type { Attempted } from './attempt.ts';
import type { delayInPlace, retryDelay } from './backoff.ts';
import type { Verdict } from './judge.ts';
import { recordKeyRevision } from './key-revision.ts';

/** A shipment that is to be tried again, and when. */
export interface Again {
  shipment: Shipment;
  delay: { label: string; ms: number };
  /** The reason for the retry. */
  error: { code: string; message: string };
}

export interface Concluded {
  outcome: 'Delivered' | 'Retrying' | 'Parked' | 'DeadLettered';
  /** Set if the outcome is Retrying. */
  again?: Again;
}

/**
 * The root that a delivery problem belongs to. An unreachable partner affects only that Partner, and acknowledgments
 * have no Integration.
 */
export const rootOfReceiver = ({ target: { partner }, integration }: Shipment): string =>
  partner ? `Partner/${partner}` : `Integration/${integration}`;

export async function conclude(
  environment: Environment,
  integration: CompiledIntegration,
  destination: CompiledDestination,
  shipment: Shipment,
  verdict: Attempted,
  delivery: Taken,
  delayOf: typeof retryDelay | typeof delayInPlace,
): Promise<Concluded> {
  const { journal, archive } = environment;
  const at = environment.now();
  const place = placeOf(shipment);
  /** The key revision for the next attempt or a replay. */
  const keyRevision = shipment.keyRevision + (verdict.definite ? 1 : 0);
  const entry = (outcome: Concluded['outcome'], more = {}) =>
    entryOf(shipment.document, place, outcome, at, {
      attempt: shipment.attempt,
      detail: {
        ...verdict.detail,
        ...(shipment.target.partner && { partner: shipment.target.partner }),
        ...(keyRevision > 0 && { keyRevision }),
      },
      ...more,
    });
  if (verdict.result === 'Delivered') {
    environment.failing.worked(rootOfReceiver(shipment));
    const replied = destination.reply && (await reply(environment, destination.reply, shipment, verdict));
    if (replied) return { outcome: await bury(environment, shipment, replied, delivery, entry, false) };
    const patient = isUnhurried(environment, delivery);
    const archived = verdict.sent && archive.write(sentPayload(shipment.document, place, verdict.sent, at), patient);
    const left = [beforeAck(delivery, journal.write(entry('Delivered'), patient)), beforeAck(delivery, archived)];
    for (const written of left) if (written) await written;
    return { outcome: 'Delivered' };
  }
  const error = verdict.error!;
  delivery.span?.fail(error.class);
  environment.trouble(`Integration/${shipment.integration}`, error);
  const unsent = (shipment.unsent ?? 0) + (usesNoRetry(error) ? 1 : 0);
  const mayRetry = verdict.result === 'Retry' && shipment.attempt - unsent <= integration.plan.delivery.retry;
  const delay = mayRetry
    ? delayOf(integration.plan.delivery, shipment.attempt, verdict.afterMs, environment.random())
    : undefined;
  if (verdict.result === 'Retry') {
    const message = `${place}: ${error.message} (${error.code})`.slice(0, 300);
    environment.failing.failed(rootOfReceiver(shipment), message, { againMs: delay?.ms });
  }
  const next = nextAttempt(shipment, verdict.definite, unsent);
  // Otherwise a copy could succeed under the refused key while this shipment waits for its retry or its release.
  if (verdict.definite && (delay || error.waitsFor)) await recordKeyRevision(environment, next);
  if (!delay) return { outcome: await bury(environment, shipment, error, delivery, entry, verdict.definite) };
  const { class: errorClass, code, message } = error;
  const { document, attempt: attempts } = shipment;
  const tried = {
    to: place,
    document: document.id,
    attempts,
    class: errorClass,
    code,
    reason: message,
    again: delay.label,
  };
  environment.log.info('delivery failed, trying again', tried);
  await journal.write(entry('Retrying', { nextAt: at + delay.ms, error: { class: errorClass, code, message } }));
  return { outcome: 'Retrying', again: { shipment: next, delay, error } };
}

/**
 * After a definite refusal, the next attempt is a new effect and gets a new key. Otherwise the effect may have
 * happened, so the key stays.
 */
const nextAttempt = (shipment: Shipment, definite: boolean, unsent: number): Shipment => ({
  ...shipment,
  attempt: shipment.attempt + 1,
  keyRevision: shipment.keyRevision + (definite ? 1 : 0),
  ...(unsent > 0 && { unsent }),
});

async function bury(
  environment: Environment,
  shipment: Shipment,
  error: DocumentError,
  delivery: Taken,
  entry: (outcome: 'Parked' | 'DeadLettered', more: object) => Parameters<Environment['journal']['write']>[0],
  definite: boolean,
): Promise<'Parked' | 'DeadLettered'> {
  const { broker, journal, log } = environment;
  const outcome = error.disposition === 'Park' ? 'Parked' : 'DeadLettered';
  const { class: errorClass, code, message, violations } = error;
  // A replay starts counting attempts again; the key revision is what the next attempt must use.
  const headers = {
    ...delivery.headers,
    'crossdock-attempt': 1,
    'crossdock-key-revision': shipment.keyRevision + (definite ? 1 : 0),
  };
  if (outcome === 'Parked') await noteWaiting(environment, error, shipment.document, placeOf(shipment));
  await broker.publish(
    deadLetter(
      { body: delivery.body, contentType: delivery.contentType, messageId: delivery.messageId, headers },
      {
        stage: 'outbox',
        returnTo: outboxOf(shipment),
        error,
        integration: shipment.integration,
        destination: shipment.destination,
        at: environment.now(),
      },
    ),
  );
  await journal.write(
    entry(outcome, { error: { class: errorClass, code, message, violations: violations.slice(0, 10) } }),
  );
  const { integration, destination, attempt: attempts } = shipment;
  const said = {
    integration,
    destination,
    document: shipment.document.id,
    class: errorClass,
    code,
    reason: message,
    attempts,
  };
  log.warn('document not delivered', said);
  return outcome;
}

/** Publishes the response as a document. Returns an error if the delivery succeeded but the response is invalid. */
async function reply(
  environment: Environment,
  { type, mapping }: NonNullable<CompiledDestination['reply']>,
  shipment: Shipment,
  verdict: Verdict,
): Promise<DocumentError | undefined> {
  const { document, payload } = shipment;
  const way = { origin: 'system' as const, source: shipment.integration, type, ...(mapping && { mapping }) };
  const input = mapping ? { request: JSON.parse(payload.toString()), answer: verdict.answer } : verdict.answer?.body;
  try {
    const made = await toCanonical(
      input,
      way,
      {
        id: deriveId(document.id, placeOf(shipment), 'reply'),
        receivedAt: environment.now(),
        epoch: document.epoch,
        causation: document.id,
        ...traceOf(document),
      },
      environment.tables,
    );
    await accept(environment, made);
    return undefined;
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    // If nothing reads the reply, ignore it. The delivery still counts.
    if (error.class === 'Unroutable') return undefined;
    return new DocumentError({
      class: error.class,
      code: `reply.${error.code}`,
      message: `Delivered, but the response is not a valid ${type.plan.type}: ${error.message}`,
      disposition: 'Park',
      violations: [...error.violations],
    });
  }
}
