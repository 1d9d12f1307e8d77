/**
 * Measures the cost of ordered delivery. The same documents, with 1,000 keys, go from an inbox through routing and
 * delivery into a queue, with and without `ordering`, taking turns on one private RabbitMQ. Only the second
 * half of each drain counts.
 *
 * Run: `node bench/ordering.ts [documents] [rounds]`.
 */
import assert from 'node:assert/strict';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { managementClient } from '../operator/apply/rabbitmq/client.ts';
import { connectBroker } from '../runtime/broker/amqp.ts';
import { inbox } from '../runtime/names.ts';
import { startPrivateBroker } from '../standalone/broker.ts';
import { temporaryFolder } from '../standalone/cache.ts';
import { startPrivateDatabase } from '../standalone/database.ts';
import { removeAtExit } from '../standalone/process.ts';
import { quantile, YOUNG_GENERATION } from './measure.ts';
import { canonicalMessage, LINES, schema } from './pipeline/documents.ts';
import { type Drain, drain, type Figures } from './pipeline/drain.ts';
import { declareIn, planOfResources } from './pipeline/stage.ts';

const [documents, rounds] = [Number(process.argv[2] ?? 20_000), Number(process.argv[3] ?? 3)];
const say = (line: string) => console.error(line);
const folder = temporaryFolder('bench-ordering');
removeAtExit(folder);
const broker = await startPrivateBroker({ log: say });
const database = await startPrivateDatabase({ log: say });
const management = managementClient({ uri: broker.managementUri });

/** 1,000 keys: the last three digits of an order's number. */
const ORDERING = { keyExpression: '$substring(orderNumber, -3)' };
const resources = (ordering: object | undefined) =>
  [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'queue', labels: { 'crossdock.dev/use': 'true' } },
      stringData: { uri: 'amqp://127.0.0.1' },
    },
    {
      kind: 'Connector',
      metadata: { name: 'queue' },
      spec: { amqp: { secretRef: { name: 'queue' }, routingKey: 'done' }, limits: { concurrency: 400 } },
    },
    {
      kind: 'DocumentType',
      metadata: { name: 'order-v1' },
      spec: { name: 'order', version: 1, json: { schema }, keys: [{ name: 'order', expression: 'orderNumber' }] },
    },
    {
      kind: 'Integration',
      metadata: { name: 'orders' },
      spec: {
        source: { http: { path: '/orders' }, documentTypeRef: { name: 'order-v1' } },
        destinations: [{ name: 'queue', system: { connectorRef: { name: 'queue' } } }],
        ...(ordering && { ordering }),
      },
    },
  ].map((each) => ({ apiVersion: 'crossdock.dev/v1alpha1', ...each }));

async function backlogOf(
  name: string,
  ordering: object | undefined,
  round: number,
): Promise<Drain & { vhost: string }> {
  const { plan, topology } = await planOfResources(folder, broker.version, resources(ordering), `${name}.json`);
  const vhost = `bench.${name}.${round}`;
  const uri = await declareIn(management, broker.uri, vhost, topology);
  await management.putQueue(vhost, { name: 'done', durable: true, arguments: { 'x-queue-type': 'quorum' } });
  const publisher = await connectBroker({ uri, name: 'bench', log: { info() {}, warn() {}, error: console.error } });
  for (let n = 0; n < documents; n += 1_000)
    await Promise.all(
      Array.from({ length: Math.min(1_000, documents - n) }, (_, i) =>
        publisher.publish({
          ...canonicalMessage(n + i, LINES['2 KB'], false),
          exchange: '',
          routingKey: inbox('orders'),
        }),
      ),
    );
  await publisher.close();
  const program = join(import.meta.dirname, 'pipeline/peers/crossdock.ts');
  const secrets = JSON.stringify([{ metadata: { name: 'queue' }, stringData: { uri } }]);
  const env = { BENCH_URI: uri, BENCH_PLAN: plan, BENCH_DATABASE: database.url, BENCH_SECRETS: secrets };
  return {
    vhost,
    uri,
    to: 'done',
    total: documents,
    command: {
      command: process.execPath,
      args: ['--no-warnings', YOUNG_GENERATION, program],
      env: { ...env, LOG_LEVEL: 'error' },
    },
    check: (body) => assert.match(body.toString(), /"orderNumber":"PO-\d+"/),
  };
}

function report(name: string, figures: Figures): void {
  if (figures.doubled > 0) throw new Error(`${name}: ${figures.doubled} documents came out twice`);
  const { documentsPerSecond: rate, cpuMicrosPerDocument: cpu, brokerMicrosPerDocument: its, othersShare } = figures;
  console.log(
    `${name.padEnd(10)} ${rate.toFixed(0).padStart(6)}/s ${cpu.toFixed(0).padStart(4)} + ${its.toFixed(0)} µs of the broker (others use ${(othersShare * 100).toFixed(0)} %)`,
  );
}

const ratios: { rate: number; cpu: number }[] = [];
for (let round = 1; round <= rounds; round++) {
  const backlogs = [await backlogOf('unordered', undefined, round), await backlogOf('ordered', ORDERING, round)];
  const [free, ordered] = (await drain(backlogs, broker.pid)) as [Figures, Figures];
  for (const { vhost } of backlogs) await management.deleteVhost(vhost);
  report('unordered', free);
  report('ordered', ordered);
  ratios.push({
    rate: ordered.documentsPerSecond / free.documentsPerSecond,
    cpu: free.cpuMicrosPerDocument / ordered.cpuMicrosPerDocument,
  });
}
const median = (all: number[]) => quantile(all, 0.5).toFixed(2);
console.log(
  `ordered / unordered: ${median(ratios.map(({ rate }) => rate))} by rate, ${median(ratios.map(({ cpu }) => cpu))} by CPU, medians of ${rounds}; ${documents} documents, 1,000 keys, RabbitMQ ${broker.version}, load ${loadavg()[0]!.toFixed(1)}`,
);
await management.close();
await broker.stop();
await database.stop();
