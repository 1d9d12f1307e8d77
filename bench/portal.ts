/**
 * Measures the response time that a supplier sees. Ship notices are posted to `crossdock dev` at a steady rate. Rounds
 * alternate between notices that are checked against open orders, with one reservation each, and the same notices as a
 * type without checks. All of them are delivered and tracked during the measurement.
 *
 *   node bench/portal.ts [--rate 200] [--rounds 3]
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Pool } from 'undici';
import { startPrivateBroker } from '../standalone/broker.ts';
import { temporaryFolder } from '../standalone/cache.ts';
import { startPrivateDatabase } from '../standalone/database.ts';
import { removeAtExit } from '../standalone/process.ts';
import { type Answer, cpuMs, cpuMsOfTree, latencyOf } from './measure.ts';
import { openOrders } from './portal-resources.ts';

const { values } = parseArgs({
  options: { rate: { type: 'string', default: '200' }, rounds: { type: 'string', default: '3' } },
});
const [rate, rounds] = [Number(values.rate), Number(values.rounds)];
const ORDERS = 2_000;
/** Number of notices needed to warm up the JIT compiler. */
const COLD_NOTICES = 4_000;
const ROUND_SECONDS = 10;
const TYPES = { unchecked: 'plain-v1', checked: 'notice-v1' };
const ITEMS = ['I-1', 'I-2', 'I-3'];

const folder = temporaryFolder('bench');
removeAtExit(folder);
let [accepted, delivered] = [0, 0];
const sink = createServer((request, response) => {
  delivered += 1;
  request.resume().on('end', () => response.end());
});
await once(sink.listen(0, '127.0.0.1'), 'listening');
writeFileSync(join(folder, 'orders.yaml'), openOrders(`http://127.0.0.1:${(sink.address() as AddressInfo).port}`));
const quiet = { log: () => {} };
const [broker, database] = await Promise.all([startPrivateBroker(quiet), startPrivateDatabase(quiet)]);
const flags = ['--json', '--http-port', '0', '--admin-port', '0', '--console-port', '0'];
const parts = ['--broker', broker.uri, '--management', broker.managementUri, '--database', database.url];
const program = join(import.meta.dirname, '../cli/main.ts');
const dev = spawn(process.execPath, ['--no-warnings', program, 'dev', folder, ...flags, ...parts], {
  env: { ...process.env, LOG_LEVEL: 'error' },
  stdio: ['ignore', 'pipe', 'inherit'],
});
process.once('exit', () => dev.kill());
const portal = new Pool(
  await new Promise<string>((resolve, reject) => {
    dev.once('exit', (code) => reject(new Error(`crossdock dev ended with ${code}`)));
    createInterface({ input: dev.stdout }).on('line', (line) => {
      const told = line.startsWith('{') ? JSON.parse(line) : {};
      if (told.broken?.length > 0) reject(new Error(`broken: ${told.broken.join(', ')}`));
      if (told.ready) resolve(told.http);
    });
  }),
);

/** Resolves to whether the document was accepted. Avoids `fetch`, which would use a fifth of the cores being measured. */
function post(path: string, key: string, document: object): Promise<boolean> {
  let taken = false;
  const headers = { 'x-api-key': key, 'content-type': 'application/json' };
  return new Promise((resolve, reject) =>
    portal.dispatch(
      { method: 'POST', path, headers, body: JSON.stringify(document) },
      {
        onRequestStart() {},
        onResponseStart(_, status) {
          taken = status === 202;
          if (taken) accepted += 1;
        },
        onResponseData() {},
        onResponseEnd: () => resolve(taken),
        onResponseError: (_, error) => reject(error),
      },
    ),
  );
}
const lines = (quantity: number) => ITEMS.map((item) => ({ item, quantity }));
const order = (n: number) => post('/orders', 'erp-key', { number: `PO-${n}`, supplier: 'acme', lines: lines(1_000) });
let notices = 0;
function notice(type: string): Promise<boolean> {
  const orders = [{ orderNumber: `PO-${(++notices * 7) % ORDERS}`, lines: lines(1) }];
  return post(`/documents/${type}`, 'acme-key', { number: `S-${notices}`, version: 1, orders });
}

/** Waits for all deliveries, so that no round's work spills over into the next. */
async function untilDelivered(): Promise<void> {
  for (const end = performance.now() + 120_000; delivered < accepted; await sleep(50))
    if (performance.now() > end) throw new Error(`${accepted} documents were accepted, ${delivered} delivered`);
}
async function prepare(count: number, send: (n: number) => Promise<unknown>): Promise<void> {
  for (let n = 0; n < count; n += 20) await Promise.all(Array.from({ length: 20 }, (_, i) => send(n + i)));
  await untilDelivered();
}

const cpuNow = () => ({
  crossdock: cpuMs(dev.pid!),
  RabbitMQ: cpuMsOfTree(broker.pid),
  PostgreSQL: cpuMsOfTree(database.pid),
  'sender and sink': cpuMs(process.pid),
});

/**
 * Returns each notice's latency in ms, counted from its scheduled time so that queueing in the sender cannot hide
 * delays.
 */
async function round(name: string, type: string): Promise<Answer[]> {
  const [cpu, began] = [cpuNow(), performance.now()];
  const flying: Promise<Answer>[] = [];
  for (let i = 0; i < rate * ROUND_SECONDS; i++) {
    const due = began + (i * 1_000) / rate;
    const early = due - performance.now();
    if (early > 0) await sleep(early);
    flying.push(notice(type).then((taken) => ({ accepted: taken, ms: performance.now() - due })));
  }
  const answers = await Promise.all(flying);
  await untilDelivered();
  const costs = Object.entries(cpuNow()).map(
    ([part, ms]) => `${part} ${((ms - cpu[part as keyof typeof cpu]) / answers.length).toFixed(1)}`,
  );
  console.log(`${name.padEnd(20)} ${latencyOf(answers)}; ms of CPU each: ${costs.join(', ')}`);
  return answers;
}

await prepare(ORDERS, order);
await prepare(COLD_NOTICES, (n) => notice(n % 4 === 0 ? TYPES.unchecked : TYPES.checked));
await round('not counted', TYPES.checked);
const all = { unchecked: [] as Answer[], checked: [] as Answer[] };
for (let n = 1; n <= rounds; n++)
  for (const kind of ['unchecked', 'checked'] as const)
    all[kind].push(...(await round(`round ${n}, ${kind}`, TYPES[kind])));
console.log(`at ${rate}/s, unchecked: ${latencyOf(all.unchecked)}`);
console.log(`at ${rate}/s, checked:   ${latencyOf(all.checked)} (goal at 200/s: p99 ≤ 50 ms, none refused)`);
dev.kill();
await once(dev, 'exit');
await Promise.all([broker.stop(), database.stop()]);
process.exit(0);
