/** Makes the tasks that deliver ordered shipments, within each destination's concurrency limit. */
import type { Delivery } from '../../broker/broker.ts';
import type { Shipment } from '../../document.ts';
import { LANES } from '../../names.ts';
import type { Environment } from '../environment.ts';
import { insisting } from '../insisting.ts';
import { placeOf, readShipment, shipmentMessage } from '../messages.ts';
import { delayInPlace } from '../outbox/backoff.ts';
import type { Again } from '../outbox/conclude.ts';
import { tryShipment } from '../outbox/outbox.ts';
import type { CompiledDestination, CompiledIntegration } from '../plan/compiled.ts';
import { concurrencyOf } from '../wanted.ts';
import { laneIndexOf } from './lanes.ts';
import { currentOf, type End, type OrderedWork, PASSING_MS, type Task } from './task.ts';
import { Slots } from './turns.ts';
import type { WaitingDocuments } from './waiting.ts';

/** At least this many finished shipments are remembered. */
const REMEMBERED = 10_000;

export class Shipping {
  readonly #environment: Environment;
  readonly #waiting: WaitingDocuments;
  /** By destination. */
  readonly #slots = new Map<string, Slots>();
  /**
   * Shipments that finished here. If one is redelivered because its ack was lost, it must not be sent again after its
   * successors. There are two sets, because deleting a Set's oldest member over and over takes linear time.
   */
  #done = { recent: new Set<string>(), earlier: new Set<string>() };

  constructor(environment: Environment, waiting: WaitingDocuments) {
    this.#environment = environment;
    this.#waiting = waiting;
  }

  /** Whether an attempt could start at once. */
  hasRoom(destination: CompiledDestination, shipment: Shipment): boolean {
    return this.#slotsOf(shipment).hasRoom(concurrencyOf(destination));
  }

  task(integration: CompiledIntegration, work: OrderedWork, delivery: Delivery): Task {
    const environment = insisting(this.#environment, delivery);
    let shipment = readShipment(delivery);
    const { document, orderKey, keyRevision, destination: name } = shipment;
    const place = placeOf(shipment);
    const id = `${place} ${document.id} ${document.epoch} ${keyRevision}`;
    const known = this.#waiting.get(id);
    if (known) {
      const { attempt, keyRevision, unsent } = known;
      shipment = { ...shipment, attempt, keyRevision, ...(unsent !== undefined && { unsent }) };
    }
    const attempt = async (): Promise<Again | End> => {
      if (this.#done.recent.has(id) || this.#done.earlier.has(id)) return 'over';
      const current = currentOf(environment, integration);
      const destination = current.destinations.get(name);
      if (!destination) return later(shipment, 'destination.gone', `there is no destination ${name} any more`);
      const lane = current.plan.queues.outbox[name]!.slice(-LANES).indexOf(delivery.queue);
      // Move a replay, which arrives in the first lane, to its own lane. An older queue generation is drained in place.
      if (orderKey !== undefined && lane >= 0 && lane !== laneIndexOf(orderKey)) {
        await environment.broker.publish(shipmentMessage(shipment));
        return 'over';
      }
      const result = await this.#slotsOf(shipment).run(concurrencyOf(destination), delivery.revoked, async () => {
        const concluded = await tryShipment(environment, current, destination, shipment, delivery, delayInPlace);
        if (!concluded || concluded.again) return concluded?.again;
        this.#finished(id);
        return concluded.outcome === 'Delivered' ? 'over' : 'givenUp';
      });
      if (typeof result === 'object') shipment = result.shipment;
      return result ?? 'revoked';
    };
    // A shipment from before ordering was enabled has no key and waits for nothing.
    return { work, delivery, id, key: orderKey ?? `? ${document.id}`, document: document.id, attempt };
  }

  #slotsOf(shipment: Shipment): Slots {
    const place = placeOf(shipment);
    return this.#slots.get(place) ?? this.#slots.set(place, new Slots()).get(place)!;
  }

  #finished(id: string): void {
    const { recent } = this.#done;
    if (recent.add(id).size >= REMEMBERED) this.#done = { recent: new Set(), earlier: recent };
  }
}

const later = (shipment: Shipment, code: string, message: string): Again => ({
  shipment,
  delay: { label: '2s', ms: PASSING_MS },
  error: { code, message },
});
