/**
 * Processes one outbox message: delivers it, classifies the response, then completes, retries, parks or dead-letters
 * it.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { AwaitedError } from '../../connectors/connector.ts';
import type { Shipment } from '../../document.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import type { Environment } from '../environment.ts';
import { outboxOf, readShipment, retryMessage } from '../messages.ts';
import type { CompiledDestination, CompiledIntegration } from '../plan/compiled.ts';
import type { Taken } from '../traced.ts';
import { type Attempted, attempt } from './attempt.ts';
import { type delayInPlace, retryDelay, stepWithin } from './backoff.ts';
import { type Again, type Concluded, conclude, rootOfReceiver } from './conclude.ts';
import { latestKeyRevision, mayBeRefused } from './key-revision.ts';

/** How long a shipment waits before a retry if it is on hold, or needs PostgreSQL while that is unavailable. */
const WAIT = { label: '5s', ms: 5_000 };
const ASKED_AGAIN_MS = 1_000;

/** Delivers a shipment from an unordered outbox. Retries wait in the ladder, so that they block nothing else. */
export const deliverShipment = (
  environment: Environment,
  integration: CompiledIntegration,
  destination: CompiledDestination,
  delivery: Taken,
): Promise<void> =>
  tryShipment(environment, integration, destination, readShipment(delivery), delivery, retryDelay).then((concluded) => {
    if (!concluded) return delivery.requeue();
    const { again } = concluded;
    return again && environment.broker.publish(retryMessage(again.shipment, again.delay.label));
  });

/**
 * Makes one attempt and acts on its result. Resolves when all its output is confirmed or left to the message's
 * `pendingAck`, or to undefined if the delivery was revoked before anything was sent.
 */
export async function tryShipment(
  environment: Environment,
  integration: CompiledIntegration,
  destination: CompiledDestination,
  taken: Shipment,
  delivery: Taken,
  delayOf: typeof retryDelay | typeof delayInPlace,
): Promise<Concluded | undefined> {
  let shipment = taken;
  const { metrics, now } = environment;
  metrics.queueAge.set({ queue: outboxOf(shipment) }, (now() - shipment.document.receivedAt) / 1000);
  const held = heldUp(environment, shipment);
  // This does not count as an attempt, because nothing was sent.
  if (held !== undefined)
    return { outcome: 'Retrying', again: { shipment, delay: WAIT, error: { code: 'partner.held', message: held } } };
  environment.pass('outbox.taken');
  let verdict: Attempted;
  try {
    if (mayBeRefused(environment, destination, shipment)) {
      shipment = { ...shipment, keyRevision: await latestKeyRevision(environment, destination, shipment) };
      // Another runtime may have sent this shipment and its successors in the meantime.
      if (delivery.revoked.aborted) return undefined;
    }
    verdict = await attempt(environment, integration, destination, shipment);
  } catch (error) {
    return { outcome: 'Retrying', again: postponed(environment, shipment, error) };
  }
  environment.pass('outbox.sent');
  const concluding = () => conclude(environment, integration, destination, shipment, verdict, delivery, delayOf);
  // After a successful delivery, only the reply can query tables.
  const mayAsk = verdict.result !== 'Delivered' || destination.reply;
  const concluded = await (mayAsk ? inHand(environment, shipment, delivery, concluding) : concluding());
  const { outcome } = concluded;
  metrics.documents.inc({ integration: integration.plan.name, stage: 'outbox', outcome });
  delivery.span?.set({ 'crossdock.outcome': outcome });
  return concluded;
}

/**
 * Reschedules a shipment without counting the attempt, if a receipt is pending or PostgreSQL is unavailable. Rethrows
 * any other error.
 */
function postponed(environment: Environment, shipment: Shipment, error: unknown): Again {
  if (error instanceof AwaitedError)
    return { shipment, delay: stepWithin(error.againMs), error: { code: 'receipt.awaited', message: error.message } };
  if (!(error instanceof StoreUnavailableError)) throw error;
  const { message } = error;
  environment.trouble(rootOfReceiver(shipment), { class: 'DeliveryFailed', code: 'store.away', message });
  environment.failing.failed(rootOfReceiver(shipment), message);
  return { shipment, delay: WAIT, error: { code: 'store.away', message } };
}

/**
 * The reason, if the partner or its channel's Connector is on hold. Holds on systems need no check: their outboxes are
 * not consumed.
 */
function heldUp({ inForce, now }: Environment, { target }: Shipment): string | undefined {
  if (target.partner === undefined) return undefined;
  const { holds, partners } = inForce();
  const channel = partners.get(target.partner)?.outbound?.name;
  const hold =
    holds.on('Partner', target.partner, 'Outbound', now()) ??
    (channel === undefined ? undefined : holds.on('Connector', channel, 'Outbound', now()));
  if (!hold) return undefined;
  return `${hold.kind} ${hold.kind === 'Partner' ? target.partner : channel} is on hold: ${hold.reason}`;
}

/**
 * Retries `conclude` until PostgreSQL is available to interpret the response. The response is kept in memory, because
 * resending could repeat the effect.
 */
async function inHand<T>(
  environment: Environment,
  shipment: Shipment,
  { revoked }: Taken,
  conclude: () => Promise<T>,
): Promise<T> {
  for (;;)
    try {
      return await conclude();
    } catch (error) {
      if (!(error instanceof StoreUnavailableError) || revoked.aborted) throw error;
      const message = `the response was received but cannot be processed yet: ${error.message}`;
      environment.trouble(rootOfReceiver(shipment), { class: 'DeliveryFailed', code: 'store.away', message });
      await pause(ASKED_AGAIN_MS, undefined, { signal: revoked }).catch(() => {});
    }
}
