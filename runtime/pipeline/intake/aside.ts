/**
 * All integrations share the intake. If an inbox accepts nothing, because someone limited its length or it has no
 * leader, some documents wait for it in memory. The rest are set aside, through the retry ladder and back to the
 * intake, so that other documents can proceed.
 */
import { type Delivery, type OutgoingMessage, UnroutableError } from '../../broker/broker.ts';
import { INTAKE, retryStep, WORK } from '../../names.ts';
import type { Environment, InForce } from '../environment.ts';
import { buryUnexpected } from '../unexpected.ts';

const STEP = '2m';
const HEADER = 'crossdock-bound-for';
const INBOX = /^(.+):inbox$/;

/** Returns undefined if the message is not for an inbox, or is for an ordered one, where it must not be overtaken. */
export function asideMessage({ integrations }: InForce, message: OutgoingMessage): OutgoingMessage | undefined {
  const integration = integrations.get(INBOX.exec(message.routingKey)?.[1] ?? '');
  if (!integration || integration.plan.ordering) return undefined;
  const headers = { ...message.headers, [HEADER]: message.routingKey };
  return { ...message, exchange: retryStep(STEP), routingKey: INTAKE, headers };
}

export const isAside = ({ headers }: Pick<Delivery, 'headers'>): boolean => headers[HEADER] !== undefined;

/** Handles a message that is back from the retry ladder: sends it to its inbox, or sets it aside again. */
export async function takeAside(environment: Environment, delivery: Delivery): Promise<void> {
  const { [HEADER]: boundFor, ...headers } = delivery.headers;
  const { messageId, contentType, body } = delivery;
  const routingKey = String(boundFor);
  try {
    await environment.broker.publish({
      ...{ exchange: WORK, routingKey, contentType, headers, body },
      ...(messageId && { messageId }),
    });
  } catch (error) {
    if (!(error instanceof UnroutableError)) throw error;
    // The Integration no longer exists.
    const integration = INBOX.exec(routingKey)![1]!;
    return buryUnexpected(environment, { stage: 'inbox', integration }, delivery, error);
  }
}
