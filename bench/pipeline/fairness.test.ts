/** In a runtime, a document of one integration does not wait for all that another has. The broker is in memory, so that the order is certain. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Broker, ConsumerOptions, Delivery, OutgoingMessage } from '../../runtime/broker/broker.ts';
import { deriveId } from '../../runtime/canonical.ts';
import { INTAKE, inbox, outbox } from '../../runtime/names.ts';
import { Pool } from '../../runtime/pipeline/pool.ts';
import { rawMessage } from '../../runtime/pipeline/raw-interchange.ts';
import type { Plan } from '../../runtime/plan.ts';
import { folderSecrets } from '../../runtime/secrets.ts';
import type { Store } from '../../runtime/store/store.ts';
import { createLog } from '../../runtime/telemetry/log.ts';
import { createMetrics } from '../../runtime/telemetry/metrics.ts';
import { canonicalMessage, LINES, schema } from './documents.ts';
import { planOfResources } from './stage.ts';

const integration = (name: string, destination: object = {}, source: object = {}) => ({
  kind: 'Integration',
  metadata: { name },
  spec: {
    source: { http: { path: `/${name}` }, documentTypeRef: { name: 'order-v1' }, ...source },
    destinations: [
      { name: 'erp', system: { connectorRef: { name: 'erp' }, http: { path: '/orders' } }, ...destination },
    ],
  },
});
const resources = [
  { kind: 'Connector', metadata: { name: 'erp' }, spec: { http: { url: 'http://erp.example.com' } } },
  { kind: 'DocumentType', metadata: { name: 'order-v1' }, spec: { name: 'order', version: 1, json: { schema } } },
  {
    kind: 'Mapping',
    metadata: { name: 'costly' },
    spec: {
      from: { documentTypeRef: { name: 'order-v1' } },
      to: { documentTypeRef: { name: 'order-v1' } },
      expression: '$merge([$, {"sum": $sum([1..400000].($ * 2))}])',
    },
  },
  integration('busy'),
  integration('quiet'),
  integration('costly', { mappingRef: { name: 'costly' } }),
  integration('costly-source', {}, { mappingRef: { name: 'costly' } }),
].map((each) => ({ apiVersion: 'crossdock.dev/v1alpha1', ...each }));

/** A runtime with these integrations; `shipped` resolves with the outboxes in their order, when so many documents are in them. */
async function start(count: number, claims: Promise<{ verdict: 'New' }>) {
  const folder = mkdtempSync(join(tmpdir(), 'crossdock-fairness-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { plan } = await planOfResources(folder, '3.10.8', resources);
  const consumers = new Map<string, ConsumerOptions>();
  const outboxes: string[] = [];
  const { promise: shipped, resolve, reject } = Promise.withResolvers<string[]>();
  const broker: Broker = {
    healthy: true,
    blocked: false,
    trouble: undefined,
    unconfirmed: 0,
    async publish({ routingKey }: OutgoingMessage) {
      outboxes.push(routingKey);
      if (outboxes.length === count) resolve(outboxes);
    },
    async consume(options) {
      consumers.set(options.queue, options);
      // Outboxes have their hands full: shipments go to their queues, and nothing is sent anywhere.
      const inFlight = options.queue.includes(':out:') ? options.prefetch : 0;
      return { queue: options.queue, inFlight, stop: async () => {} };
    },
    onHealth: () => () => {},
    close: async () => {},
  };
  const nowhere = { write: async () => {} };
  /** Keys that were claimed. */
  const asked = new Set<string>();
  const pool = new Pool({
    namespace: 'bench',
    pod: 'one',
    broker,
    journal: nowhere as never,
    archive: nowhere as never,
    store: {
      claim({ key }: { key: string }) {
        asked.add(key);
        return claims;
      },
    } as unknown as Store,
    secrets: folderSecrets(),
    log: createLog('test'),
    metrics: createMetrics(),
    onEndpoints() {},
  });
  await pool.apply(JSON.parse(readFileSync(plan, 'utf8')) as Plan);
  const deliverTo = (queue: string, { body, contentType, messageId, headers }: OutgoingMessage) => {
    const delivery: Delivery = {
      ...{ queue, body, contentType, messageId, headers: headers!, routingKey: queue, exchange: '' },
      ...{ redelivered: false, deliveryCount: 0, offset: undefined, revoked: new AbortController().signal },
      ack() {},
      requeue: () => reject(new Error('put back')),
      reject: () => reject(new Error('rejected')),
    };
    void consumers.get(queue)!.onDelivery(delivery);
  };
  /** A document in an inbox. */
  const deliver = (name: string, n: number, claimed = false) => {
    const message = canonicalMessage(n, LINES['2 KB'], true);
    const { 'crossdock-revision': revision, ...others } = message.headers!;
    deliverTo(inbox(name), { ...message, headers: claimed ? { ...others, 'crossdock-revision': revision! } : others });
  };
  /** As a message of a queue that the integration reads. */
  const receive = (name: string, n: number) => {
    const { body, contentType } = canonicalMessage(n, LINES['2 KB'], true);
    const about = { id: deriveId(name, n), channel: `integration/${name}`, label: name, receivedAt: n, epoch: 0 };
    deliverTo(INTAKE, rawMessage({ ...about, contentType, body }));
  };
  return { deliver, receive, shipped, asked };
}

const BACKLOG = 500;

/** Time goes on by looking at it. By the real one, a thread that others kept from the processor takes what it did for costly. */
function countTime(): void {
  let now = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => {
    now += 0.5;
    return now;
  });
  onTestFinished(() => clock.mockRestore());
}

test.each([
  { how: 'begun as they come', claimed: false },
  { how: 'that go on together, when PostgreSQL has answered', claimed: true },
])('a document of a quiet integration is not behind the backlog of a busy one: $how', async ({ claimed }) => {
  countTime();
  const { promise: claims, resolve: answer } = Promise.withResolvers<{ verdict: 'New' }>();
  const { deliver, shipped, asked } = await start(BACKLOG + 1, claims);
  for (let n = 0; n < BACKLOG; n++) deliver('busy', n, claimed);
  deliver('quiet', BACKLOG, claimed);
  while (claimed && !asked.has(`PO-${BACKLOG}`)) await setImmediate();
  answer({ verdict: 'New' });
  const outboxes = await shipped;
  expect(outboxes.filter((key) => key === outbox('busy', 'erp'))).toHaveLength(BACKLOG);
  expect(outboxes.indexOf(outbox('quiet', 'erp'))).toBeLessThan(BACKLOG / 2);
});

test('nor does it wait for a mapping that takes long and began before', async () => {
  const { deliver, shipped } = await start(3, Promise.resolve({ verdict: 'New' }));
  deliver('costly', 1);
  deliver('costly', 2);
  deliver('quiet', 3);
  expect(await shipped).toEqual([outbox('quiet', 'erp'), outbox('costly', 'erp'), outbox('costly', 'erp')]);
});

test('nor do files for such a mapping fill the intake', async () => {
  // A hundred are put off; the quiet one is not behind the two hundred in hand.
  const { receive, shipped } = await start(120, Promise.resolve({ verdict: 'New' }));
  for (let n = 0; n < 300; n++) receive('costly-source', n);
  receive('quiet', 300);
  const first = await shipped;
  // What is put off comes back to the intake.
  expect(first.filter((queue) => queue === INTAKE).length).toBeGreaterThan(90);
  expect(first).toContain(outbox('quiet', 'erp'));
});
