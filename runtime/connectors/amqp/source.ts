/**
 * Consumes a queue of the user's own RabbitMQ. A message is acked once its document is confirmed.
 *
 * If the sender sets `message_id`, a message's identity is (connector, queue, message ID, body hash). The hash is
 * included because some senders use the order number as the ID and reuse it for corrections. Without an ID, the
 * identity is a hash of the content type, exchange, routing key, headers (except brokers' `x-…` headers) and body. A
 * redelivery is then the same document, but so are two identical messages that were meant as two. Senders of such
 * messages must set `message_id`.
 *
 * A message that is not accepted is held and offered again with backoff, because a requeue would count toward the
 * delivery limit of a queue that we do not own. It is requeued after ten minutes, well within RabbitMQ's 30-minute
 * consumer timeout.
 */
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Broker, Consumer, Delivery } from '../../broker/broker.ts';
import { sha256Hex } from '../../canonical.ts';
import type { ConnectorPlan } from '../../plan.ts';
import { contextOf } from '../../telemetry/tracing.ts';
import type { Received, Secrets, Source } from '../connector.ts';
import { accessOf, type Connection, openConnection, sameAccess } from './connection.ts';

const HOLD_MS = 600_000;
const STOP_GRACE_MS = 10_000;
/** How often the Secret is checked for changes, even while connected: it may now point to another broker. */
const ACCESS_MS = 5_000;

export function amqpSource(plan: ConnectorPlan, secrets: Secrets): Source {
  const { queue, secretRef } = plan.amqp!;
  if (!queue) throw new Error(`connector "${plan.name}": set spec.amqp.queue to use it as a source`);

  return {
    async start(accept, onTrouble) {
      const stopping = new AbortController();
      const tell = (error: unknown): void => {
        const message = error instanceof Error ? error.message : String(error);
        onTrouble(new Error(`connector "${plan.name}", queue "${queue}": ${message}`, { cause: error }));
      };
      let consumer: Consumer | undefined;
      let connection: Connection | undefined;

      /** Runs until the Secret changes, the initial consume fails or the source is stopped. */
      const session = async (): Promise<void> => {
        const access = await accessOf(secrets, secretRef.name);
        if (stopping.signal.aborted) return;
        const over = new AbortController();
        const ended = new Promise<void>((resolve) =>
          over.signal.addEventListener('abort', () => resolve(), { once: true }),
        );
        stopping.signal.addEventListener('abort', () => over.abort(), { once: true, signal: over.signal });
        const looking = setInterval(() => {
          accessOf(secrets, secretRef.name).then(
            (now) => sameAccess(now, access) || over.abort(),
            // Keep the connection if the Secret is missing or malformed.
            () => {},
          );
        }, ACCESS_MS);
        connection = openConnection(plan.name, access, tell);
        const consuming = connection.broker.then(consume);
        try {
          consumer = await Promise.race([consuming, ended.then(() => undefined)]);
          await ended;
        } finally {
          clearInterval(looking);
          await consumer?.stop(STOP_GRACE_MS);
          consumer = undefined;
          await connection.close();
          await consuming.catch(() => {});
        }
      };
      const consume = (broker: Broker): Promise<Consumer> =>
        broker.consume({
          queue,
          prefetch: plan.concurrency,
          onDelivery(delivery) {
            const offer = () => accept(received(plan.name, delivery));
            void offer().then(
              () => delivery.ack(),
              (error) => offerAgain(delivery, offer, error, tell, stopping.signal),
            );
          },
          onTrouble: tell,
        });

      const running = (async () => {
        for (let attempt = 0; !stopping.signal.aborted; attempt += 1) {
          const started = performance.now();
          await session().catch((error) => {
            if (!stopping.signal.aborted) tell(error);
          });
          if (performance.now() - started > 60_000) attempt = 0;
          await pause(Math.min(30_000, 500 * 2 ** Math.min(attempt, 6)), stopping.signal);
        }
      })();

      return {
        async stop() {
          stopping.abort();
          await running;
        },
      };
    },
  };
}

async function offerAgain(
  delivery: Delivery,
  offer: () => Promise<void>,
  refusal: unknown,
  tell: (error: unknown) => void,
  stopping: AbortSignal,
): Promise<void> {
  tell(refusal);
  const until = performance.now() + HOLD_MS;
  for (let waitMs = 1_000; ; waitMs = Math.min(30_000, waitMs * 2)) {
    await pause(waitMs, stopping);
    if (stopping.aborted || performance.now() > until) return delivery.requeue();
    try {
      await offer();
      return delivery.ack();
    } catch (error) {
      tell(error);
    }
  }
}

const pause = (ms: number, signal: AbortSignal): Promise<void> => sleep(ms, undefined, { signal }).catch(() => {});

function received(connector: string, delivery: Delivery): Received {
  const contentType = delivery.contentType || 'application/octet-stream';
  const hash = delivery.messageId ? sha256Hex(delivery.body) : undefined;
  const identity = hash ? [`id:${delivery.messageId}`, hash] : [`sha256:${fingerprint(delivery)}`];
  return {
    body: delivery.body,
    contentType,
    identity: [connector, delivery.queue, ...identity],
    ...(hash && { hash }),
    label: delivery.messageId ?? `${delivery.queue} (no message id)`,
    trace: contextOf(delivery.headers),
    queued: delivery,
  };
}

/** Hashes what the sender wrote, leaving out headers that brokers add or change on redelivery. */
function fingerprint({ contentType, exchange, routingKey, headers, body }: Delivery): string {
  const own = Object.entries(headers)
    .filter(([name]) => !name.toLowerCase().startsWith('x-'))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return createHash('sha256')
    .update(JSON.stringify([contentType, exchange, routingKey, own]))
    .update(body)
    .digest('hex');
}
