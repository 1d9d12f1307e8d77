/** What a Connector says of its answers holds for all who send by it. */
import { expect, it } from 'vitest';
import type { JournalEntry } from '../../journal/entry.ts';
import type { ConnectorPlan, DestinationPlan, IntegrationPlan, PartnerPlan, Plan } from '../../plan.ts';
import { createMetrics } from '../../telemetry/metrics.ts';
import type { Environment } from '../environment.ts';
import { shipmentMessage } from '../messages.ts';
import { PlanCompiler } from '../plan/compiler.ts';
import { Holds } from '../plan/holds.ts';
import type { Taken } from '../traced.ts';
import { deliverShipment } from './outbox.ts';

const connector: ConnectorPlan = {
  ...{ part: 'connector', name: 'portal', timeoutMs: 1_000, concurrency: 1 },
  http: {
    url: 'https://portal.acme.example',
    outcomes: [
      { when: 'body.error = "KNOWN"', result: 'Delivered' },
      { when: 'body.error = "BLOCKED"', result: 'Park', owner: 'sales' },
    ],
  },
};
const partner: PartnerPlan = {
  ...{ part: 'partner', name: 'acme', displayName: 'acme', labels: {}, identifiers: [], credentials: [] },
  ...{ acknowledgments: { send: 'None', interchange: 'None', x12: '997' }, outbound: 'c' },
  terms: [{ documentType: 't', direction: 'Outbound', usage: 'Production', json: {} }],
};
const toSystem: DestinationPlan = {
  ...{ name: 'system', system: { connector: 'c' } },
  outcomes: [{ when: 'body.error = "BLOCKED"', result: 'DeadLetter' }],
};
const toPartner: DestinationPlan = {
  ...{ name: 'partner', partner: { identifier: { scheme: 'DUNS' }, expression: 'to' }, outcomes: [] },
};
const integration = {
  ...{ part: 'integration', name: 'orders', state: 'Running', source: { partners: { documentTypes: ['t'] } } },
  ...{ destinations: [toSystem, toPartner], delivery: { retry: 1, timeoutMs: 1_000 } },
} as unknown as IntegrationPlan;
const type = { part: 'documentType', name: 'order-v1', type: 'order.v1', schema: {}, keys: [], rules: [] } as const;
const plan = {
  index: { integrations: { orders: { hash: 'i', generation: 1 } }, partners: { acme: { hash: 'p', generation: 1 } } },
  parts: { i: integration, p: partner, c: connector, t: type },
} as unknown as Plan;

it.each([
  ['partner', 'KNOWN', 'Delivered'],
  ['partner', 'BLOCKED', 'Parked'],
  ['partner', 'OTHER', 'DeadLettered'],
  ['system', 'KNOWN', 'Delivered'],
  // Its own come first.
  ['system', 'BLOCKED', 'DeadLettered'],
])('to a %s an answer %s means %s', async (to, error, outcome) => {
  const { integrations, partners } = new PlanCompiler().compile(plan);
  const [orders, acme] = [integrations.get('orders'), partners.get('acme')];
  if (!orders?.ok || !acme?.ok) throw new Error('the plan does not compile');
  const told: string[] = [];
  const nothing = () => {};
  const environment = {
    ...{
      metrics: createMetrics(),
      now: () => 0,
      pass: nothing,
      trouble: nothing,
      log: { info: nothing, warn: nothing },
    },
    ...{
      failing: { failed: nothing, worked: nothing },
      broker: { publish: async () => {} },
      archive: { write: async () => {} },
    },
    inForce: () => ({ holds: new Holds([]), partners: new Map([['acme', acme.value]]) }),
    journal: { write: async (entry: JournalEntry) => void told.push(entry.outcome) },
    store: { keyRevisions: { ifAvailable: async () => 0 } },
    sinkOf: () => ({ send: async () => ({ status: 422, headers: {}, body: { error } }) }),
  } as unknown as Environment;
  const body = Buffer.from('{}');
  const message = shipmentMessage({
    ...{ integration: 'orders', destination: to, attempt: 1, keyRevision: 0, payload: body },
    target: to === 'partner' ? { partner: 'acme' } : {},
    document: {
      ...{ id: 'a', type: 'order.v1', origin: 'system', source: 'orders', receivedAt: 0, keys: {}, epoch: 0 },
      ...{ bodyHash: '', contentType: 'application/json', body },
    },
  });
  const taken = { ...message, revoked: new AbortController().signal, ack: nothing } as unknown as Taken;
  await deliverShipment(environment, orders.value, orders.value.destinations.get(to)!, taken);
  expect(told).toEqual([outcome]);
});
