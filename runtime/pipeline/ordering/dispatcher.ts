/**
 * Sends an ordered shipment on its way: into its lane or, if it has nothing to wait for, directly to its destination.
 * Decision 41 explains the conditions.
 */
import { type Delivery, UnroutableError } from '../../broker/broker.ts';
import type { Shipment } from '../../document.ts';
import { LANES } from '../../names.ts';
import type { Environment } from '../environment.ts';
import { shipmentMessage } from '../messages.ts';
import { Handed } from '../onward.ts';
import type { Again } from '../outbox/conclude.ts';
import type { CompiledIntegration } from '../plan/compiled.ts';
import { inSpan, type Taken } from '../traced.ts';
import { laneOf } from './lanes.ts';
import { type LaneConsumer, Ledger } from './ledger.ts';
import type { Shipping } from './shipping.ts';
import { type End, type Task, turnOf } from './task.ts';
import type { Turns } from './turns.ts';

/** The header by which a runtime recognizes its own shipments in a lane. */
const TICKET = 'crossdock-ticket';

export interface DispatcherOptions {
  environment: Environment;
  shipping: Shipping;
  /** The turns that the lanes' messages take. */
  turns: Turns;
  /** Called when a direct attempt has failed, so that the lane can continue with the next attempt when that is due. */
  onRetry(task: Task, again: Again): void;
}

export class Dispatcher {
  readonly #options: DispatcherOptions;
  /** By the lane's logical name. */
  readonly #ledgers = new Map<string, Ledger>();

  constructor(options: DispatcherOptions) {
    this.#options = options;
  }

  /** Call for each task of a lane, in queue order, once it is waiting for its turn. */
  received({ work, key, delivery }: Task): void {
    if (work.stage === 'outbox') this.#ledgerOf(work, key).received(key, delivery.headers[TICKET], delivery);
  }

  /**
   * `from` is the inbox message, which must keep its key's turn until this resolves. Rejects with UnroutableError if
   * the shipment needs its lane and the destination has been removed.
   */
  async send(
    integration: CompiledIntegration,
    shipment: Shipment,
    from: Delivery,
    broker: Environment['broker'],
  ): Promise<End> {
    const key = shipment.orderKey!;
    const ledger = this.#ledgerOf(shipment, key);
    const lane = ledger.caughtUp(key, from.revoked);
    if (lane && !from.redelivered && this.#mayBypass(lane, integration, shipment)) {
      const end = await this.#attemptHere(lane, integration, shipment, from);
      if (end) return end;
      // Another runtime may have routed later documents by now, and this one must not be queued behind them.
      if (from.revoked.aborted) return this.#leaveToInbox(shipment);
    }
    const message = shipmentMessage(shipment);
    await ledger.publish(key, from.revoked, (ticket) =>
      broker.publish({ ...message, headers: { ...message.headers, [TICKET]: ticket } }),
    );
    return 'over';
  }

  /** The document will be routed again. If that cannot reach the destination, nothing would ever end its account there. */
  #leaveToInbox({ integration, destination }: Shipment): End {
    const current = this.#options.environment.inForce().integrations.get(integration);
    if (!current?.destinations.has(destination)) throw new UnroutableError(`there is no destination ${destination}`);
    return 'revoked';
  }

  #mayBypass({ queue }: LaneConsumer, { destinations, plan }: CompiledIntegration, shipment: Shipment): boolean {
    const { turns, shipping } = this.#options;
    const destination = destinations.get(shipment.destination)!;
    const lanes = plan.queues.outbox[shipment.destination]!;
    return (
      destinations.size === 1 &&
      lanes.length === LANES &&
      lanes.includes(queue) &&
      !turns.isTaken(turnOf(queue, shipment.orderKey!)) &&
      shipping.hasRoom(destination, shipment)
    );
  }

  /** Resolves to undefined if the shipment needs another attempt. */
  async #attemptHere(
    lane: LaneConsumer,
    integration: CompiledIntegration,
    shipment: Shipment,
    from: Delivery,
  ): Promise<End | undefined> {
    const { environment, shipping, turns, onRetry } = this.#options;
    const { tracer, metrics, pass } = environment;
    // After a crash, an earlier shipment with this key must not return from the lane without this one.
    lane.sendAcks?.();
    const work = { stage: 'outbox' as const, integration: shipment.integration, destination: shipment.destination };
    let end: End | undefined;
    const attempt = async (delivery: Taken) => {
      const task = shipping.task(integration, work, delivery);
      const stop = metrics.stageDuration.startTimer({ integration: work.integration, stage: work.stage });
      pass('outbox.handed');
      // After an error, the lane repeats the attempt with the same idempotency key, and handles the error if it recurs.
      const result = await task.attempt().catch(() => undefined);
      if (typeof result === 'object') return onRetry(task, result);
      end = result;
      if (end === undefined || end === 'revoked') return;
      pass('outbox.concluded');
      stop();
    };
    const handed = new Handed(lane.queue, { shipment }, from.revoked);
    await turns.take(turnOf(lane.queue, shipment.orderKey!), () =>
      tracer ? inSpan(tracer, work, handed, attempt) : attempt(handed),
    );
    return end;
  }

  #ledgerOf({ integration, destination }: Pick<Shipment, 'integration' | 'destination'>, key: string): Ledger {
    const lane = laneOf(integration, destination, key);
    return this.#ledgers.get(lane) ?? this.#ledgers.set(lane, new Ledger()).get(lane)!;
  }
}
