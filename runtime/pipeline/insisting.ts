/**
 * What is made of a message is published until that succeeds, as long as the message is in hand. Were it put back because one queue is full, it
 * would begin anew each second: what other queues took, and what a system answered, would happen again each time.
 */
import { type Delivery, type OutgoingMessage, PublishFailedError, UnroutableError } from '../broker/broker.ts';
import { backoff } from '../broker/common.ts';
import type { Environment } from './environment.ts';
import { asideMessage } from './intake/aside.ts';

/** What is made of the intake's messages waits in hand for so many attempts, about ten seconds, and less than half of them at a time. */
const MOST_ATTEMPTS = 6;
const MOST_WAITING = 200;
let waiting = 0;

/**
 * For the work on messages in hand. Rejects with PublishFailedError only when these are revoked. `shared`: messages for others wait behind them, so
 * what cannot go on for long goes aside.
 */
export function insisting(
  environment: Environment,
  { revoked }: Pick<Delivery, 'revoked'>,
  shared = false,
): Environment {
  const { broker, onward } = environment;
  const goneAside = async (message: OutgoingMessage): Promise<boolean> => {
    const aside = asideMessage(environment.inForce(), message);
    const gone = aside && broker.publish(aside).then(() => true);
    return (await gone?.catch(() => false)) ?? false;
  };
  const insist = async (message: OutgoingMessage, error: unknown, send: () => Promise<void>): Promise<void> => {
    const keys = [message.routingKey];
    for (let attempt = 0, cause = error; ; attempt++) {
      if (!(cause instanceof PublishFailedError) || revoked.aborted) throw cause;
      tellUnpublished(environment, keys, cause);
      await backoff(attempt, revoked);
      try {
        await send();
        return tellPublished(environment, keys);
      } catch (next) {
        cause = next;
      }
      const long = attempt >= MOST_ATTEMPTS || waiting > MOST_WAITING;
      if (shared && long && cause instanceof PublishFailedError && (await goneAside(message))) return;
    }
  };
  const until: typeof insist = async (...all) => {
    waiting += shared ? 1 : 0;
    await insist(...all).finally(() => {
      waiting -= shared ? 1 : 0;
    });
  };
  const publish = (message: OutgoingMessage): Promise<void> =>
    broker.publish(message).catch((error) => {
      const { routingKey, bcc = [] } = message;
      if (bcc.length === 0 || !(error instanceof PublishFailedError))
        return until(message, error, () => broker.publish(message));
      // Each by itself from now on: those that have room get one copy more, and no third.
      return toAny([routingKey, ...bcc].map((key) => publish({ ...message, routingKey: key, bcc: [] })));
    });
  return {
    ...environment,
    broker: { publish },
    onward: (to, made, message, from) => onward(to, made, message, from, publish),
  };
}

/** As one message to all of them: unroutable where nobody takes it. */
async function toAny(copies: Promise<void>[]): Promise<void> {
  const failures = (await Promise.allSettled(copies)).flatMap((one) => (one.status === 'rejected' ? one.reason : []));
  const failure = failures.find((error) => !(error instanceof UnroutableError));
  if (failure || failures.length === copies.length) throw failure ?? failures[0];
}

/** To the status of those whose queues these are, by their logical names. */
export function tellUnpublished(
  { trouble, failing }: Pick<Environment, 'trouble' | 'failing'>,
  queues: readonly string[],
  { message }: PublishFailedError,
): void {
  for (const root of rootsOf(queues)) {
    trouble(root, { class: 'DeliveryFailed', code: 'platform.away', message });
    failing.failed(root, `documents wait before its queues: ${message}`, { doing: 'Publish' });
  }
}

/** They take documents. */
export function tellPublished({ failing }: Pick<Environment, 'failing'>, queues: readonly string[]): void {
  if (failing.isEmpty) return;
  for (const root of rootsOf(queues)) failing.worked(root, 'Publish');
}

const rootsOf = (queues: readonly string[]): string[] =>
  queues.flatMap((queue) => {
    const [name, kind] = queue.split(':');
    return kind === undefined ? [] : `${kind === 'rows' ? 'ReferenceTable' : 'Integration'}/${name}`;
  });
