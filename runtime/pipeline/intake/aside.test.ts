import { expect, it } from 'vitest';
import { type OutgoingMessage, PublishFailedError, UnroutableError } from '../../broker/broker.ts';
import type { Environment } from '../environment.ts';
import { insisting } from '../insisting.ts';
import type { Taken } from '../traced.ts';
import { takeRaw } from './intake.ts';

const message = (routingKey: string): OutgoingMessage => ({
  ...{ exchange: 'work', routingKey, contentType: 'application/json', body: Buffer.from('{}') },
  headers: { 'ce-id': 'd1', 'ce-source': '/partner/acme', 'ce-type': 'order.v1', 'ce-time': '2026-01-01T00:00:00Z' },
});

/** The inboxes of Integrations `full` and `ordered` take nothing for now; that of `gone` is not there. */
function stand() {
  const published: OutgoingMessage[] = [];
  const state = { full: true };
  const publish = async (message: OutgoingMessage) => {
    const { exchange, routingKey } = message;
    if (exchange === 'work' && routingKey === 'gone:inbox') throw new UnroutableError('no queue');
    if (exchange === 'work' && state.full) throw new PublishFailedError('a queue is full');
    published.push(message);
  };
  const nothing = () => {};
  const integrations = new Map(
    ['full', 'ordered'].map((name) => [name, { plan: { ...(name === 'ordered' && { ordering: {} }) } }]),
  );
  const environment = {
    ...{ broker: { publish }, inForce: () => ({ integrations }), now: Date.now },
    ...{ trouble: nothing, failing: { failed: nothing, worked: nothing }, log: { error: nothing } },
    journal: { write: async () => {} },
  } as unknown as Environment;
  const revoked = new AbortController();
  const shared = insisting(environment, { revoked: revoked.signal }, true);
  /** As it comes home to the intake. */
  const takeBack = ({ headers = {}, body, contentType }: OutgoingMessage) =>
    takeRaw(environment, { headers, body, contentType, queue: 'intake', ack: nothing } as unknown as Taken);
  return { published, state, shared, revoked, takeBack };
}

it('of many documents before a full inbox some wait in the hand of the intake; the others go aside and come back', async () => {
  const { published, state, shared, takeBack } = stand();
  const all = Array.from({ length: 250 }, () => shared.broker.publish(message('full:inbox')));
  await expect.poll(() => published.length).toBeGreaterThanOrEqual(50);
  const [aside] = published;
  expect(aside).toMatchObject({ exchange: 'retry:2m', routingKey: 'intake' });
  state.full = false;
  await Promise.all(all);
  expect(published.length).toBe(250);
  await takeBack(aside!);
  expect(published.at(-1)).toEqual(message('full:inbox'));
});

it('none goes aside before an inbox that keeps an order', async () => {
  const { published, revoked, shared } = stand();
  const all = Array.from({ length: 250 }, () => shared.broker.publish(message('ordered:inbox')));
  const one = shared.broker.publish(message('full:inbox'));
  await one;
  revoked.abort();
  const ends = await Promise.allSettled(all);
  expect([published.length, ends.every(({ status }) => status === 'rejected')]).toEqual([1, true]);
});

it('what comes back to an Integration that is gone is a dead letter of its inbox', async () => {
  const { published, takeBack } = stand();
  const { headers, ...rest } = message('intake');
  await takeBack({ ...rest, headers: { ...headers, 'crossdock-bound-for': 'gone:inbox' } });
  expect(published).toMatchObject([{ exchange: 'dead-letters', headers: { 'crossdock-return-to': 'gone:inbox' } }]);
});
