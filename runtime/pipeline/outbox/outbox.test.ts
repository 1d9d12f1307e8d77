import { expect, it } from 'vitest';
import type { OutgoingMessage } from '../../broker/broker.ts';
import { AwaitedError, type SinkAnswer } from '../../connectors/connector.ts';
import { secretUnavailable, tokenUnavailable } from '../../connectors/failure.ts';
import type { JournalEntry } from '../../journal/entry.ts';
import { PARKED } from '../../names.ts';
import type { HoldPlan } from '../../plan.ts';
import { StoreUnavailableError } from '../../store/store.ts';
import { createMetrics } from '../../telemetry/metrics.ts';
import type { Environment } from '../environment.ts';
import { readShipment, retryMessage, shipmentMessage } from '../messages.ts';
import type { CompiledDestination, CompiledIntegration } from '../plan/compiled.ts';
import { Holds } from '../plan/holds.ts';
import type { Taken } from '../traced.ts';
import { retryDelay } from './backoff.ts';
import { judge } from './judge.ts';
import { deliverShipment, tryShipment } from './outbox.ts';

const document = {
  ...{ id: 'a', type: 'receipt.v1', origin: 'system' as const, source: 'receipts', receivedAt: 0, keys: {}, epoch: 0 },
  ...{ bodyHash: '', contentType: 'application/json', body: Buffer.from('{}') },
};
const place = { integration: 'receipts', destination: 'erp', attempt: 1, keyRevision: 0 };

it('asks a system once, also when PostgreSQL, which its answer needs, comes back later', async () => {
  let [sent, asked] = [0, 0];
  const published: OutgoingMessage[] = [];
  const nothing = () => {};
  const environment = {
    broker: { publish: async (message: OutgoingMessage) => void published.push(message) },
    journal: { write: async () => {} },
    metrics: createMetrics(),
    log: { warn: nothing },
    pass: nothing,
    trouble: nothing,
    now: () => 0,
    sinkOf: () => ({ send: async () => ({ status: 409, headers: {}, body: { sku: 'A' }, sent: ++sent }) }),
    store: { keyRevisions: { ifAvailable: async () => 0, raise: async () => 1 } },
    tables: {
      get: () => ({}),
      async wait() {
        if (++asked === 1) throw new StoreUnavailableError('PostgreSQL is away');
      },
    },
  } as unknown as Environment;
  const waits = { result: 'Park', releaseWhen: { table: 'items' } };
  const destination = {
    ...{ plan: { name: 'erp' }, connector: { timeoutMs: 1_000 } },
    outcomes: [{ plan: waits, when: { evaluate: () => true }, releaseKey: { evaluate: () => 'A' } }],
  } as unknown as CompiledDestination;
  const integration = { plan: { name: 'receipts', delivery: { retry: 1, timeoutMs: 1_000 } } };
  const delivery = {
    ...shipmentMessage({ ...place, document, payload: Buffer.from('{}'), target: {} }),
    revoked: new AbortController().signal,
  };
  await deliverShipment(environment, integration as CompiledIntegration, destination, delivery as unknown as Taken);
  expect([sent, asked]).toEqual([1, 2]);
  expect(published.map(({ routingKey }) => routingKey)).toEqual([PARKED]);
});

it('a missing Secret of ours uses up no retry: it goes on when that is back, and may fail as often as before', async () => {
  const nothing = () => {};
  const outcomes: string[] = [];
  let answer = async (): Promise<SinkAnswer> => {
    throw outcomes.length % 2 === 0 ? secretUnavailable('Secret "erp" does not exist') : tokenUnavailable('no token');
  };
  const environment = {
    ...{ metrics: createMetrics(), now: () => 0, random: () => 0, pass: nothing, trouble: nothing },
    ...{ log: { info: nothing, warn: nothing }, failing: { failed: nothing }, broker: { publish: async () => {} } },
    journal: { write: async ({ outcome }: JournalEntry) => void outcomes.push(outcome) },
    sinkOf: () => ({ send: () => answer() }),
  } as unknown as Environment;
  const destination = { plan: { name: 'erp' }, connector: { timeoutMs: 1_000 }, outcomes: [] };
  const delivery = { retry: 1, timeoutMs: 1_000, backoffPolicy: 'Linear', backoffDelayMs: 1_000, backoffMaxMs: 1_000 };
  const integration = { plan: { name: 'receipts', delivery } };
  const started = shipmentMessage({ ...place, document, payload: Buffer.from('{}'), target: {} });
  let message: OutgoingMessage | undefined = started;
  const attempt = async () => {
    const taken = { ...message!, revoked: new AbortController().signal } as unknown as Taken;
    const [to, by] = [destination as unknown as CompiledDestination, integration as CompiledIntegration];
    const { again } = (await tryShipment(environment, by, to, readShipment(taken), taken, retryDelay))!;
    message = again && retryMessage(again.shipment, again.delay.label);
  };
  for (let n = 0; n < 5; n++) await attempt();
  answer = async () => ({ status: 503, headers: {}, body: '' });
  while (message) await attempt();
  expect(outcomes).toEqual([...Array(6).fill('Retrying'), 'DeadLettered']);
});

it('waits for a receipt that comes by itself: no attempt counts, and nothing is told to fail', async () => {
  const environment = {
    ...{ metrics: createMetrics(), now: () => 0, random: () => 0, pass: () => {} },
    sinkOf: () => ({ send: () => Promise.reject(new AwaitedError('he owes the receipt', 12_000)) }),
  } as unknown as Environment;
  const destination = {
    plan: { name: 'erp' },
    connector: { timeoutMs: 1_000 },
    outcomes: [],
  } as unknown as CompiledDestination;
  const delivery = { retry: 1, timeoutMs: 1_000, backoffPolicy: 'Linear', backoffDelayMs: 1_000, backoffMaxMs: 1_000 };
  const integration = { plan: { name: 'receipts', delivery } } as CompiledIntegration;
  const shipment = { ...place, document, payload: Buffer.from('{}'), target: {} };
  const { again } = (await tryShipment(environment, integration, destination, shipment, {} as Taken, retryDelay))!;
  expect(again).toEqual({
    shipment,
    delay: { label: '5s', ms: 5_000 },
    error: { code: 'receipt.awaited', message: 'he owes the receipt' },
  });
});

it.each([
  [201, 'Delivered', false],
  [400, 'DeadLetter', true],
  [422, 'DeadLetter', true],
  // Who asks is not known there.
  [401, 'Retry', false],
  [403, 'Retry', false],
  // The key may be at work: a runtime that was killed, or a sender's repetition, asked before.
  [409, 'Retry', false],
  [503, 'Retry', false],
])('an answer %i means %s, and that nothing happened: %s', async (status, result, definite) => {
  expect(await judge({ status, headers: {}, body: '' }, [])).toMatchObject({ result, definite });
});

it('what goes to a partner waits while he, or the Connector of his channel, is on hold', async () => {
  const holdOf = (kind: 'Partner' | 'Connector', target: string): HoldPlan => ({
    name: 'stop',
    kind,
    target,
    direction: 'Both',
    reason: 'INC-1',
  });
  const heldBy = async (...holds: HoldPlan[]) => {
    const partners = new Map([['acme', { outbound: { name: 'acme-mailbox' } }]]);
    const environment = {
      ...{ metrics: createMetrics(), now: () => 0, pass: () => {} },
      inForce: () => ({ holds: new Holds(holds), partners }),
    } as unknown as Environment;
    const shipment = { ...place, document, payload: Buffer.from('{}'), target: { partner: 'acme' } };
    const nothing = {} as never;
    return (await tryShipment(environment, nothing, nothing, shipment, nothing, nothing))?.again?.error.message;
  };
  expect(await heldBy(holdOf('Partner', 'acme'))).toBe('Partner acme is on hold: INC-1');
  expect(await heldBy(holdOf('Connector', '*'))).toBe('Connector acme-mailbox is on hold: INC-1');
});

it.each<[string, unknown, string, string]>([
  ['a problem', { title: 'No', detail: 'closed', code: 'PERIOD' }, 'PERIOD', 'closed'],
  ['SAP', { error: { code: 'V1/302', message: { lang: 'en', value: 'closed' } } }, 'V1/302', 'closed'],
  ['Dynamics', { error: { code: 'BadRequest', message: 'closed' } }, 'BadRequest', 'closed'],
  ['Salesforce', [{ errorCode: 'REQUIRED', message: 'closed' }], 'REQUIRED', 'closed'],
  [
    'NetSuite',
    { title: 'Bad Request', status: 400, 'o:errorDetails': [{ detail: 'closed', 'o:errorCode': 'INVALID' }] },
    'INVALID',
    'closed',
  ],
  ['who says a title', { title: 'closed' }, 'http.400', 'closed'],
  ['who says a word', { error: 'closed' }, 'http.400', '{"error":"closed"}'],
])('a refusal is told in the words of %s', async (_, body, code, said) => {
  const { error } = await judge({ status: 400, headers: {}, body }, []);
  expect(error).toMatchObject({ code, message: `The other side refused it with 400: ${said}` });
});
