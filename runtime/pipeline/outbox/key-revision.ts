/**
 * Keeps all copies of a shipment on one idempotency key. A redelivery or a sender's resend produces a copy that starts
 * at revision 0, and nothing marks it. If the original was refused and then applied under its next key, a receiver that
 * remembers only its successes would apply the copy too (decision 43).
 */
import type { Shipment } from '../../document.ts';
import type { Environment } from '../environment.ts';
import { placeOf } from '../messages.ts';
import type { CompiledDestination } from '../plan/compiled.ts';
import { outcomesOf } from './attempt.ts';

const rowOf = (shipment: Shipment): string => `${placeOf(shipment)} ${shipment.document.id}`;

/** Whether a response can be a definite refusal. A queue or a directory takes a shipment or fails. */
export function mayBeRefused(environment: Environment, destination: CompiledDestination, shipment: Shipment): boolean {
  const { partner } = shipment.target;
  const channel = partner === undefined ? destination.connector : environment.inForce().partners.get(partner)?.outbound;
  return Boolean(channel?.http ?? channel?.as2) || outcomesOf(environment, destination, shipment).length > 0;
}

/**
 * Records the shipment's key revision, so that no copy uses an earlier one from now on. Resolves to the highest that is
 * recorded. Rejects with StoreUnavailableError.
 */
export const recordKeyRevision = ({ store }: Environment, shipment: Shipment): Promise<number> =>
  store.keyRevisions.raise(rowOf(shipment), shipment.keyRevision);

/**
 * The revision for an attempt that starts now. If PostgreSQL is unavailable, rejects with StoreUnavailableError, except
 * for the first key of a destination without a `Retry` outcome: only a replay or a release changes that, which is too
 * rare to stop all deliveries for.
 */
export async function latestKeyRevision(
  environment: Environment,
  destination: CompiledDestination,
  shipment: Shipment,
): Promise<number> {
  if (shipment.keyRevision > 0) return recordKeyRevision(environment, shipment);
  const { keyRevisions } = environment.store;
  const retries = outcomesOf(environment, destination, shipment).some(({ plan }) => plan.result === 'Retry');
  return retries ? keyRevisions.of(rowOf(shipment)) : ((await keyRevisions.ifAvailable(rowOf(shipment))) ?? 0);
}
