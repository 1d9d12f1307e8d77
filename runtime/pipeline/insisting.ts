/**
 * Retries publishing a message's output until it succeeds, for as long as we hold the message. Requeuing it because one
 * queue is full would restart it every second, and repeat each time the publishes to other queues and the calls to
 * systems.
 */
import { type Delivery, type OutgoingMessage, PublishFailedError, UnroutableError } from '../broker/broker.ts';
import { backoff } from '../broker/common.ts';
import type { Environment } from './environment.ts';
import { asideMessage } from './intake/aside.ts';

/**
 * Intake output is retried in memory for this many attempts (about ten seconds), and for fewer than half of the
 * intake's messages at once.
 */
const MOST_ATTEMPTS = 6;
const MOST_WAITING = 200;
let waiting = 0;

/**
 * Returns an environment whose publishes are retried. They reject with PublishFailedError only once the delivery is
 * revoked. `shared` means that messages for other integrations wait behind this one, so output that stays blocked is
 * set aside.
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
      // Retry each key separately, so that queues with room get at most one duplicate.
      return toAny([routingKey, ...bcc].map((key) => publish({ ...message, routingKey: key, bcc: [] })));
    });
  return {
    ...environment,
    broker: { publish },
    onward: (to, made, from) => onward(to, made, from, publish),
  };
}

/** Combines the copies as if they were one publish: unroutable only if all of them are. */
async function toAny(copies: Promise<void>[]): Promise<void> {
  const failures = (await Promise.allSettled(copies)).flatMap((one) => (one.status === 'rejected' ? one.reason : []));
  const failure = failures.find((error) => !(error instanceof UnroutableError));
  if (failure || failures.length === copies.length) throw failure ?? failures[0];
}

/** Reports a failed publish in the status of the roots that own these logical queues. */
export function tellUnpublished(
  { trouble, failing }: Pick<Environment, 'trouble' | 'failing'>,
  queues: readonly string[],
  { message }: PublishFailedError,
): void {
  for (const root of rootsOf(queues)) {
    trouble(root, { class: 'DeliveryFailed', code: 'platform.away', message });
    failing.failed(root, `documents are waiting to be published to its queues: ${message}`, { doing: 'Publish' });
  }
}

/** Reports that these queues accept documents again. */
export function tellPublished({ failing }: Pick<Environment, 'failing'>, queues: readonly string[]): void {
  if (failing.isEmpty) return;
  for (const root of rootsOf(queues)) failing.worked(root, 'Publish');
}

const rootsOf = (queues: readonly string[]): string[] =>
  queues.flatMap((queue) => {
    const [name, kind] = queue.split(':');
    return kind === undefined ? [] : `${kind === 'rows' ? 'ReferenceTable' : 'Integration'}/${name}`;
  });
