/**
 * Handles one unordered message: dispatches it to its queue's stage, using the plan that is active when it starts. The
 * message is acked here, and only when everything that it caused is confirmed: the stage has waited for that, or left it
 * to the message's `pendingAck`.
 */
import type { Environment } from './environment.ts';
import { routeDocument } from './inbox/inbox.ts';
import { insisting } from './insisting.ts';
import { acknowledging } from './intake/acknowledge.ts';
import { takeRaw } from './intake/intake.ts';
import { deliverShipment } from './outbox/outbox.ts';
import { PendingAck } from './pending-ack.ts';
import type { Point } from './points.ts';
import type { Quarantine } from './quarantine.ts';
import { TableWorker } from './tables/worker.ts';
import type { Taken } from './traced.ts';
import { buryUnexpected, isPassing } from './unexpected.ts';
import { rootOf, type Work } from './wanted.ts';

/** Delay before requeuing a message after a transient platform failure. */
const REQUEUE_DELAY_MS = 1_000;

/** The point between each stage's last confirm and the ack. */
const BEFORE_ACK: Partial<Record<Work['stage'], Point>> = {
  intake: 'intake.done',
  inbox: 'inbox.routed',
  outbox: 'outbox.concluded',
};

export class Handler {
  readonly #environment: Environment;
  readonly #quarantine: Quarantine;
  readonly #tableWorker: TableWorker;
  /** Cached by revocation signal, which all messages of one consumer share. */
  readonly #insisting = new WeakMap<AbortSignal, Partial<Record<Work['stage'], Environment>>>();

  constructor(environment: Environment, quarantine: Quarantine) {
    this.#environment = environment;
    this.#quarantine = quarantine;
    this.#tableWorker = new TableWorker(environment);
  }

  /** Resolves when the message is settled. Rejects only if it cannot even be dead-lettered. */
  take(work: Work, delivery: Taken): Promise<void> {
    return new Promise((resolve) => this.start(work, delivery, resolve));
  }

  /** Like `take`, for a caller that does not wait. A message that cannot even be dead-lettered is then requeued. */
  start(work: Work, delivery: Taken, onEnd?: OnEnd): void {
    // The connection was lost while the message waited for its turn, so the broker redelivers it.
    if (delivery.revoked.aborted) {
      delivery.requeue();
      onEnd?.();
      return;
    }
    const environment = this.#environmentOf(work, delivery);
    const ack = new Handling(environment, work, delivery, onEnd);
    delivery.pendingAck = ack;
    ack.expect();
    try {
      if (!environment.ackAfterConfirm) delivery.ack();
      ack.follow(this.#quarantine.take(delivery, () => this.#do(work, environment, delivery)));
    } catch (error) {
      ack.fail(error);
    }
  }

  #environmentOf({ stage }: Work, { revoked }: Taken): Environment {
    const known = this.#insisting.get(revoked) ?? this.#insisting.set(revoked, {}).get(revoked)!;
    known[stage] ??= insisting(this.#environment, { revoked }, stage === 'intake');
    return known[stage];
  }

  #do(work: Work, environment: Environment, delivery: Taken): Promise<void> {
    // A suspect may have waited in the quarantine for minutes.
    if (delivery.revoked.aborted) return requeue(delivery);
    if (work.stage === 'table') return this.#tableWorker.take(work.table, delivery);
    if (work.stage === 'intake') return takeRaw(environment, delivery);
    const own = work.stage === 'outbox' && work.destination === '';
    const integration = own ? acknowledging : environment.inForce().integrations.get(work.integration);
    if (!integration) return requeue(delivery);
    if (work.stage === 'inbox') return routeDocument(environment, integration, delivery);
    const destination = integration.destinations.get(work.destination);
    if (!destination) return requeue(delivery);
    return deliverShipment(environment, integration, destination, delivery);
  }
}

/** Called when a message is settled, or with the promise of its recovery from a failure. */
type OnEnd = (recovery?: Promise<void>) => void;

/** One message, from its start to its ack. */
class Handling extends PendingAck {
  readonly #environment: Environment;
  readonly #work: Work;
  readonly #delivery: Taken;
  readonly #onEnd: OnEnd | undefined;
  readonly #startedAt = performance.now();

  constructor(environment: Environment, work: Work, delivery: Taken, onEnd: OnEnd | undefined) {
    super();
    this.#environment = environment;
    this.#work = work;
    this.#delivery = delivery;
    this.#onEnd = onEnd;
  }

  /** Confirms or fails with the stage. */
  follow(stage: void | Promise<void>): void {
    Promise.resolve(stage).then(
      () => this.confirm(),
      (error) => this.fail(error),
    );
  }

  requeue(): void {
    this.#delivery.requeue();
  }

  protected ended(failure: { error: unknown } | undefined): void {
    if (failure) this.#recover(failure.error);
    else this.#ack();
  }

  #ack(): void {
    const environment = this.#environment;
    const work = this.#work;
    const point = BEFORE_ACK[work.stage];
    if (point) environment.pass(point);
    // This has no effect if the message has been requeued.
    this.#delivery.ack();
    const labels = { integration: 'integration' in work ? work.integration : '', stage: work.stage };
    environment.metrics.stageDuration.observe(labels, (performance.now() - this.#startedAt) / 1_000);
    this.#onEnd?.();
  }

  #recover(error: unknown): void {
    const recovery = recover(this.#environment, this.#work, this.#delivery, error);
    if (this.#onEnd) this.#onEnd(recovery);
    else recovery.catch(() => this.requeue());
  }
}

async function requeue(delivery: Taken): Promise<void> {
  delivery.requeue();
}

/** Requeues a message that met a transient platform failure, and dead-letters one that met any other error. */
async function recover(environment: Environment, work: Work, delivery: Taken, error: unknown): Promise<void> {
  const code = isPassing(error) ? 'platform.away' : 'internal.error';
  const { message } = error as Error;
  delivery.span?.fail(code);
  environment.trouble(rootOf(work), { class: 'DeliveryFailed', code, message });
  if (!isPassing(error)) return buryUnexpected(environment, work, delivery, error);
  environment.log.warn('put back', { queue: delivery.queue, error: message });
  setTimeout(() => delivery.requeue(), REQUEUE_DELAY_MS);
}
