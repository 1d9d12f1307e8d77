/**
 * Spans for a stage's work on a message, following OpenTelemetry's messaging conventions. Used only if there is a
 * Tracer.
 */
import type { Delivery } from '../broker/broker.ts';
import { type Attributes, contextOf, type Span, type Tracer } from '../telemetry/tracing.ts';
import type { Received } from './messages.ts';
import type { Ackable } from './pending-ack.ts';
import type { RawInterchange } from './raw-interchange.ts';
import { queueOf, type Work } from './wanted.ts';

/** A message that a stage works on, with the span of that work. */
export interface Taken extends Delivery, Received, Ackable {
  readonly span?: Span;
  /**
   * Retries the rest of this message after a delay, without letting later ones overtake it. If absent, the rest waits
   * in the retry ladder. After a call, an ack has no effect.
   */
  readonly later?: (rest: RawInterchange) => void;
}

/** Handles the message in its own span. */
export async function inSpan(
  tracer: Tracer,
  work: Work,
  delivery: Delivery,
  handle: (message: Taken) => Promise<void>,
): Promise<void> {
  const traced = taken(tracer, work, delivery);
  await handle(traced);
  traced.span.end();
}

/** Starts the span and puts its context in the message's headers, so that all output becomes part of that span. */
function taken(tracer: Tracer, work: Work, delivery: Delivery): Taken & { span: Span } {
  const { headers } = delivery;
  const place = queueOf(work);
  const span = tracer.start(`process ${place}`, {
    kind: 'Consumer',
    parent: contextOf(headers),
    attributes: {
      'messaging.system': 'rabbitmq',
      'messaging.operation.name': 'process',
      'messaging.operation.type': 'process',
      'messaging.destination.name': [...new Set([delivery.exchange, delivery.routingKey, delivery.queue])].join(':'),
      'messaging.destination.template': place,
      'messaging.rabbitmq.destination.routing_key': delivery.routingKey,
      'messaging.message.body.size': delivery.body.length,
      ...present('messaging.message.id', delivery.messageId),
      ...present('crossdock.document.id', headers['ce-id']),
      ...present('crossdock.document.type', headers['ce-type']),
      ...present('crossdock.source', headers['ce-source']),
      ...present('crossdock.attempt', headers['crossdock-attempt']),
      ...('integration' in work && { 'crossdock.integration': work.integration }),
      ...('destination' in work && { 'crossdock.destination': work.destination }),
    },
  });
  const { queue, body, routingKey, exchange, contentType, messageId, redelivered, deliveryCount, offset, revoked } =
    delivery;
  return {
    ...{ queue, body, routingKey, exchange, contentType, messageId, redelivered, deliveryCount, offset, revoked },
    unhurried: delivery.unhurried ?? false,
    headers: { ...headers, ...span.context },
    ack: () => delivery.ack(),
    requeue: () => delivery.requeue(),
    reject: () => delivery.reject(),
    ...(delivery.sendAcks && { sendAcks: delivery.sendAcks }),
    span,
  };
}

const present = (name: string, value: string | number | boolean | undefined): Attributes =>
  value === undefined || value === '' ? {} : { [name]: value };
