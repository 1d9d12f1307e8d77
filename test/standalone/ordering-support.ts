/** An ordered integration in its own vhost, pods that can be killed, and a sink that records the order of arrivals. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { isDeepStrictEqual } from 'node:util';
import { loadFolder } from '../../crds/folder.ts';
import { applyTopology, type TopologyReport } from '../../operator/apply/rabbitmq/apply.ts';
import { managementClient } from '../../operator/apply/rabbitmq/client.ts';
import { nextPlan } from '../../operator/reconcile/last-good.ts';
import { translateNamespace } from '../../operator/translate/translate.ts';
import { worldOf } from '../../operator/translate/world.ts';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import type { Broker } from '../../runtime/broker/broker.ts';
import { deriveId, sha256Hex } from '../../runtime/canonical.ts';
import { inbox, parseQueueName } from '../../runtime/names.ts';
import { documentMessage } from '../../runtime/pipeline/messages.ts';
import { testVhost } from '../support/broker.ts';
import { testDatabase } from '../support/database.ts';
import { WAIT_MS } from '../support/wait.ts';

export interface Level {
  sku: string;
  /** Sequence number within its key, from 1, in order of acceptance. */
  n: number;
  /** An alternative key, for tests that change the ordering key. */
  shelf: string;
}
export interface Arrival extends Level {
  /** Idempotency key. */
  key: string;
  /** The HTTP status that the sink answered. */
  status: number;
}

/** `more` adds lines to the integration's spec; `others` adds resources; `name` is the destination's. */
const yaml = (url: string, outcomes: string, ordering: string, more: string, others: string, name: string): string => `
apiVersion: crossdock.dev/v1alpha1
kind: Broker
metadata: {name: default}
spec: {connection: {secretRef: {name: rabbitmq}}}
---
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: level-v1}
spec: {name: level, version: 1, json: {schema: {type: object}}, keys: [{name: item, expression: sku}]}
---
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: shop}
spec: {http: {url: "${url}"}, timeout: 5s, limits: {concurrency: 16}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Integration
metadata: {name: stock}
spec:
  source: {http: {path: /levels}, documentTypeRef: {name: level-v1}}
  destinations:
  - {name: ${name}, system: {connectorRef: {name: shop}, http: {path: /levels}}, outcomes: [${outcomes}]}
  ${ordering}
  ${more}
${others}`;

export interface Pod {
  child: ChildProcess;
  /** Resolves with the signal or exit code that ended the process. */
  exited: Promise<string | number>;
  /** How many shipments have bypassed their lane. Up to date when `apply` resolves. */
  bypasses: number;
  /** Sends a newer plan and resolves when it is active. */
  apply(plan: string): Promise<void>;
}

export async function makeOrderingStand(
  answer: (arrival: Arrival, response: ServerResponse) => number | Promise<number>,
  outcomes = '',
) {
  const folder = mkdtempSync(join(tmpdir(), 'crossdock-ordering-'));
  const place = await testVhost();
  const database = await testDatabase();
  const client = managementClient({ uri: place.managementUri });
  const arrivals: Arrival[] = [];
  const sink = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const level = JSON.parse(Buffer.concat(chunks).toString()) as Level;
    const arrival = { ...level, key: String(request.headers['idempotency-key']), status: 0 };
    arrivals.push(arrival);
    arrival.status = await answer(arrival, response);
    response.writeHead(arrival.status).end();
  });
  await new Promise<void>((resolve) => sink.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(sink.address() as AddressInfo).port}`;
  let report: TopologyReport | undefined;
  let plans = 0;
  const pods = new Set<Pod>();
  let broker: Broker | undefined;
  const counts = new Map<string, number>();

  const stand = {
    arrivals,
    client,
    vhost: place.vhost,
    brokerUri: place.uri,
    databaseUrl: database.url,
    pods,
    /**
     * Applies the topology and translates again until the queue generations are stable, as the operator does. Returns
     * the plan's file.
     */
    async plan(ordering: string, more = '', others = '', destination = 'shop'): Promise<string> {
      const written = join(folder, 'resources');
      mkdirSync(written, { recursive: true });
      writeFileSync(join(written, 'stock.yaml'), yaml(url, outcomes, ordering, more, others, destination));
      const loaded = await loadFolder(written);
      for (;;) {
        const before = factsOf(report);
        const { generations, draining } = before;
        const world = worldOf(loaded, {
          namespace: 'ordering',
          brokerVersion: place.version,
          generations,
          draining,
        });
        const translation = translateNamespace(world);
        report = await applyTopology(client, place.vhost, translation.topology, {
          owner: 'test',
          previous: report,
          settleMs: 1_000,
        });
        if (!isDeepStrictEqual(factsOf(report), before)) continue;
        const { index, texts } = nextPlan(translation, undefined);
        if (!index.integrations.stock)
          throw new Error(JSON.stringify(translation.translations.flatMap(({ findings }) => findings)));
        const file = join(folder, `plan-${++plans}.json`);
        const parts = Object.fromEntries([...texts].map(([hash, text]) => [hash, JSON.parse(text)]));
        writeFileSync(file, JSON.stringify({ index, parts }));
        return file;
      }
    },
    /** The older queue generations that still exist. */
    draining: () => report?.draining.map(({ queue }) => queue) ?? [],
    /** Starts a pod. Resolves when its plan is active or it has exited. */
    async start(plan: string, env: Record<string, string> = {}): Promise<Pod> {
      const child = spawn(
        process.execPath,
        ['--no-warnings', '--max-semi-space-size=8', join(import.meta.dirname, 'ordering-pod.ts')],
        {
          env: {
            ...process.env,
            LOG_LEVEL: process.env.TEST_LOG ? 'info' : 'silent',
            POD_PLAN: plan,
            POD_BROKER: place.uri,
            POD_DATABASE: database.url,
            POD_NAMESPACE: 'ordering',
            ...env,
          },
          stdio: ['pipe', 'pipe', 'inherit'],
        },
      );
      const lines = createInterface({ input: child.stdout! });
      let applied = Promise.withResolvers<void>();
      lines.on('line', (line) => {
        if (line === 'applied') applied.resolve();
        else if (line === 'bypassed') pod.bypasses += 1;
        else if (process.env.TEST_LOG) console.error(line);
      });
      const exited = new Promise<string | number>((resolve) =>
        child.once('exit', (code, signal) => resolve(signal ?? code ?? 0)),
      );
      const pod: Pod = {
        child,
        exited,
        bypasses: 0,
        async apply(file) {
          applied = Promise.withResolvers();
          child.stdin!.write(`${file}\n`);
          await applied.promise;
        },
      };
      pods.add(pod);
      void exited.then(() => pods.delete(pod));
      await Promise.race([applied.promise, exited]);
      return pod;
    },
    /** Publishes the levels to the inbox in the given order, as a runtime does when it accepts them. An `n` repeats a level. */
    async accept(skus: readonly { sku: string; shelf?: string; n?: number }[]): Promise<void> {
      broker ??= await connectBroker({ uri: place.uri, name: 'accepting', log: { info() {}, warn() {}, error() {} } });
      await Promise.all(
        skus.map(({ sku, shelf = '', n = (counts.get(sku) ?? 0) + 1 }) => {
          counts.set(sku, Math.max(n, counts.get(sku) ?? 0));
          const body = Buffer.from(JSON.stringify({ sku, n, shelf } satisfies Level));
          return broker!.publish(
            documentMessage(
              {
                id: deriveId('ordering', sku, n),
                type: 'level.v1',
                origin: 'system',
                source: 'stock',
                receivedAt: Date.now(),
                keys: { item: [sku] },
                bodyHash: sha256Hex(body),
                epoch: 0,
                contentType: 'application/json',
                body,
              },
              [inbox('stock')],
            ),
          );
        }),
      );
    },
    /** For each key, the levels that took effect, in the order of their first successful delivery. */
    effects(keyOf: (level: Level) => string = ({ sku }) => sku): Map<string, Level[]> {
      const seen = new Set<string>();
      const effects = new Map<string, Level[]>();
      for (const arrival of arrivals) {
        if (arrival.status !== 200 || seen.has(arrival.key)) continue;
        seen.add(arrival.key);
        const key = keyOf(arrival);
        effects.set(key, [...(effects.get(key) ?? []), arrival]);
      }
      return effects;
    },
    async until(what: string, holds: () => boolean | Promise<boolean>, deadlineMs = WAIT_MS): Promise<void> {
      for (const end = Date.now() + deadlineMs; !(await holds()); ) {
        if (Date.now() > end) throw new Error(`not within ${deadlineMs} ms: ${what}; ${arrivals.length} arrivals`);
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    },
    async [Symbol.asyncDispose]() {
      for (const { child } of pods) child.kill('SIGKILL');
      await Promise.all([...pods].map(({ exited }) => exited));
      await broker?.close();
      sink.closeAllConnections();
      sink.close();
      await client.close();
      await place.remove();
      await database.remove();
      rmSync(folder, { recursive: true, force: true });
    },
  };
  return stand;
}

function factsOf({ generations = {}, draining = [] }: Partial<TopologyReport> = {}) {
  const older: Record<string, number[]> = {};
  for (const { queue } of draining) {
    const { logical, generation } = parseQueueName(queue);
    older[logical] = [...(older[logical] ?? []), generation];
  }
  return { generations, draining: older };
}

/** mulberry32, a seeded pseudo-random number generator. */
export function randomOf(seed: number): (below: number) => number {
  let state = seed | 0;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) % below;
  };
}
