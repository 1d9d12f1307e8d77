/**
 * Processes one message from an integration's inbox: claims, routes and maps it, producing one shipment per
 * destination.
 */
import { UnroutableError } from '../../broker/broker.ts';
import type { Document, Shipment } from '../../document.ts';
import { DocumentError } from '../../errors.ts';
import { inbox } from '../../names.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import { deadLetter } from '../dead-letter.ts';
import { type Environment, entryOf, isUnhurried } from '../environment.ts';
import { isWaiting } from '../intake/accept.ts';
import { checkAndReserve } from '../intake/reserve.ts';
import { backToInbox, outboxOf, readDocument, shipmentMessage } from '../messages.ts';
import { beforeAck } from '../pending-ack.ts';
import type { CompiledIntegration } from '../plan/compiled.ts';
import { noteWaiting } from '../tables/release.ts';
import { tooLarge } from '../too-large.ts';
import type { Taken } from '../traced.ts';
import { type Keyed, type Routes, routesOf } from './routes.ts';

/** How long a document waits before a retry if it needs PostgreSQL and that is unavailable. */
const WAIT_STEP = '5s';
/**
 * How long a claim may wait to be batched. Documents in a steady trickle then continue together and share the cost of
 * each step.
 */
const GATHER_MS = 100;

/** Like `route`, for an unordered inbox. If PostgreSQL is needed and unavailable, the document waits in the retry ladder. */
export const routeDocument = (
  environment: Environment,
  integration: CompiledIntegration,
  delivery: Taken,
): Promise<void> =>
  route(environment, integration, delivery).catch(async (error) => {
    if (!(error instanceof StoreUnavailableError)) throw error;
    const { name } = integration.plan;
    // Wait in the retry ladder, so that documents that do not need PostgreSQL can proceed.
    await environment.broker.publish(backToInbox(delivery, name, WAIT_STEP));
    environment.trouble(`Integration/${name}`, { class: 'DeliveryFailed', code: 'store.away', message: error.message });
    environment.failing.failed(`Integration/${name}`, error.message);
  });

/**
 * Resolves when all of the document's output is confirmed, or left to the message's `pendingAck`. Rejects with
 * StoreUnavailableError if it needs PostgreSQL and that is unavailable.
 * @param keyed given for ordered delivery
 */
export async function route(
  environment: Environment,
  integration: CompiledIntegration,
  delivery: Taken,
  keyed?: Keyed,
): Promise<void> {
  const { name } = integration.plan;
  const { journal, metrics, now } = environment;
  const { document, onlyDestination: only, keyRevision } = readDocument(delivery);
  environment.pass('inbox.taken');
  metrics.queueAge.set({ queue: inbox(name) }, (now() - document.receivedAt) / 1000);
  // Do not delay a direct handoff or an ordered document: others are waiting for it.
  const patienceMs = keyed || delivery.made ? 0 : GATHER_MS;
  const ended =
    (document.provisional && (await recheck(environment, integration, document, delivery))) ||
    (document.revision && (await claim(environment, name, document, delivery, patienceMs)));
  if (ended) return;
  // Documents that awaited the same response or confirm all resume at once, so take turns again.
  if (document.revision || document.provisional || keyed) await environment.turn(`Integration/${name}`);
  const routes = await routesOf(environment.inForce(), integration, document, { only, keyRevision, keyed });
  const { destinations, detail } = routes;
  // Before anything is sent: if this has to wait for PostgreSQL, the whole document is routed again.
  for (const { destination, error } of routes.failures)
    await noteWaiting(environment, error, document, `${name}/${destination}`);
  const shipped = ship(environment, name, document, routes, delivery, keyed);
  // Safe to run concurrently: the message is acked only after both are confirmed, and a rerun produces the same output.
  const routed = entryOf(document, name, 'Routed', now(), { destinations, ...(detail && { detail }) });
  const told = beforeAck(delivery, journal.write(routed, isUnhurried(environment, delivery)));
  if (shipped) await shipped;
  environment.pass('inbox.shipped');
  if (told) await told;
  // A replay for a single destination ends here if its `when` is no longer true.
  if (only !== undefined && routes.shipments.length + routes.failures.length === 0)
    await journal.write(entryOf(document, `${name}/${only}`, 'Routed', now(), { destinations: [] }));
  metrics.documents.inc({ integration: name, stage: 'inbox', outcome: 'Routed' });
  delivery.span?.set({ 'crossdock.outcome': 'Routed', 'crossdock.destinations': destinations.join(' ') });
}

/** Dead-letters a document whose order key cannot be determined, as for a mapping failure. */
export const failUnkeyed = (
  environment: Environment,
  integration: CompiledIntegration,
  delivery: Taken,
  error: DocumentError,
): Promise<void> =>
  fail(environment, integration.plan.name, undefined, readDocument(delivery).document, error, delivery);

/** Checks the rules of a provisionally accepted document. Returns true if they refuse it, which ends it here. */
async function recheck(
  environment: Environment,
  integration: CompiledIntegration,
  document: Document,
  delivery: Taken,
): Promise<boolean> {
  const type = integration.types.get(document.type);
  if (!type) return false;
  try {
    const body: unknown = JSON.parse(document.body.toString());
    const { unchecked } = await checkAndReserve(environment.tables, type, document, body, 'Accepted');
    if (unchecked.length > 0)
      throw new StoreUnavailableError(`accepted provisionally, but ${unchecked.join(', ')} cannot be queried yet`);
    return false;
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    await noteWaiting(environment, error, document, integration.plan.name);
    await fail(environment, integration.plan.name, undefined, document, error, delivery);
    return true;
  }
}

/**
 * Returns true if the document ends here: it is a duplicate, is superseded, or conflicts with another that has the same
 * key and sequence.
 */
async function claim(
  environment: Environment,
  integration: string,
  document: Document,
  delivery: Taken,
  patienceMs: number,
) {
  const revision = document.revision!;
  const { store, journal, metrics, now } = environment;
  const result = await store.claim(
    {
      type: document.type,
      source: `${document.origin}/${document.source}`,
      key: revision.key,
      sequence: revision.sequence,
      document: document.id,
      bodyHash: document.bodyHash,
    },
    patienceMs,
  );
  const end = async (outcome: 'Duplicate' | 'Superseded', by: string) => {
    await journal.write(entryOf(document, integration, outcome, now(), { detail: { by } }));
    metrics.documents.inc({ integration, stage: 'inbox', outcome });
    delivery.span?.set({ 'crossdock.outcome': outcome });
    return true;
  };
  switch (result.verdict) {
    case 'New':
      return false;
    case 'Duplicate':
      return end('Duplicate', result.of);
    case 'Superseded':
      return end('Superseded', result.by);
    case 'Conflict': {
      // An edited document replaces its original.
      if (result.with === document.causation) return false;
      const error = new DocumentError({
        class: 'DuplicateDocument',
        code: 'revision.conflict',
        message: `${document.type} ${revision.key} ${revision.sequence} was already received with different content, as document ${result.with}`,
        disposition: 'Park',
      });
      await fail(environment, integration, undefined, document, error, delivery);
      return true;
    }
  }
}

/**
 * Resolves when each shipment is in its outbox or fully processed, and each failure has become a letter. Returns nothing
 * if that is left to the message's `pendingAck`.
 */
function ship(
  environment: Environment,
  integration: string,
  document: Document,
  { shipments, failures }: Routes,
  delivery: Taken,
  keyed: Keyed | undefined,
): Promise<unknown> | undefined {
  const alone = shipments.length === 1 && failures.length === 0;
  const send = (shipment: Shipment): Promise<void> | undefined => {
    const sent =
      keyed?.send(shipment) ??
      (alone
        ? environment.onward(outboxOf(shipment), { shipment }, delivery)
        : environment.broker.publish(shipmentMessage(shipment)));
    return sent?.catch((error) => {
      const refusal =
        keyed && error instanceof UnroutableError
          ? laneGone(shipment)
          : tooLarge(`The mapping's output for ${shipment.destination}`, error);
      if (!refusal) throw error;
      return fail(environment, integration, shipment.destination, document, refusal, delivery);
    });
  };
  if (alone) return send(shipments[0]!);
  return Promise.all([
    ...failures.map(({ destination, error }) => fail(environment, integration, destination, document, error, delivery)),
    ...shipments.map(send),
  ]);
}

/** A lane can be removed while an attempt that bypassed it is in flight. */
const laneGone = ({ integration, destination }: Shipment) =>
  new DocumentError({
    class: 'Unroutable',
    code: 'destination.gone',
    message: `Destination ${destination} of Integration ${integration} was removed, or ordering was turned off, before the document was queued for it; replay the dead letter while the destination exists, or discard it`,
  });

/** Dead-letters or parks the document for one destination, or for the whole integration. A replay routes it again. */
async function fail(
  environment: Environment,
  integration: string,
  destination: string | undefined,
  document: Document,
  error: DocumentError,
  delivery: Taken,
): Promise<void> {
  const { broker, journal, metrics, now, log } = environment;
  const waits = isWaiting(error);
  const cause = new DocumentError({
    class: error.class,
    code: error.code,
    message: error.message,
    disposition: waits ? 'Park' : 'DeadLetter',
    ...(error.owner && { owner: error.owner }),
    ...(waits && error.waitsFor && { waitsFor: error.waitsFor }),
  });
  await broker.publish(
    deadLetter(delivery, {
      stage: 'inbox',
      returnTo: inbox(integration),
      error: cause,
      integration,
      ...(destination && { destination }),
      at: now(),
    }),
  );
  const outcome = waits ? 'Parked' : 'DeadLettered';
  const { class: errorClass, code, message, violations } = error;
  await journal.write(
    entryOf(document, destination ? `${integration}/${destination}` : integration, outcome, now(), {
      error: { class: errorClass, code, message, violations: violations.slice(0, 10) },
    }),
  );
  metrics.documents.inc({ integration, stage: 'inbox', outcome });
  delivery.span?.set({ 'crossdock.outcome': outcome });
  delivery.span?.fail(errorClass);
  environment.trouble(`Integration/${integration}`, { class: errorClass, code, message });
  log.warn('document not routed', {
    integration,
    destination,
    document: document.id,
    class: errorClass,
    code,
    reason: message,
  });
}
