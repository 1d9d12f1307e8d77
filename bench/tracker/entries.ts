/**
 * A tracker of many transactions: from the journal to committed rows, from those to business transactions, and what people ask of it, at each size.
 *
 *   node bench/tracker/entries.ts [--sizes 100000,1000000,5000000] [--entries 60000] [--runs 100] [--data /var/tmp/crossdock-bench]
 *
 * At 5,000,000 the database takes 35 GB and most of an hour; with --data it is kept, and the size that it has is not made again.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type pg from 'pg';
import { drawId } from '../../runtime/pipeline/intake/post.ts';
import { patiently } from '../../runtime/store/transaction.ts';
import type { Log } from '../../runtime/telemetry/log.ts';
import { PAYLOAD_STREAM } from '../../tracker/payloads.ts';
import { Processes } from '../../tracker/process/processes.ts';
import { type Followed, JOURNAL_STREAM, openTrackerDatabase, readPosition, writeBatch } from '../../tracker/store.ts';
import { cpuMsOfTree } from '../measure.ts';
import { copySample } from './copies.ts';
import { benchDatabase } from './database.ts';
import { ask, questions } from './questions.ts';
import { documentOf, journey, MARK, NAMESPACE, orderOf, PLAN, SAMPLE, type Told } from './sample.ts';

const { values } = parseArgs({
  options: {
    sizes: { type: 'string', default: '100000,1000000' },
    entries: { type: 'string', default: '60000' },
    runs: { type: 'string', default: '100' },
    data: { type: 'string' },
  },
});
const ENTRIES = Number(values.entries);
/** Of the sample. */
const ORDERS = 2_000;
/** What 200 messages of the journal hold at a busy hour, in documents of three entries. */
const BATCH = 667;
const ABOUT = { type: 'order.v1', origin: 'system', source: 'erp' } as const;
const quiet = () => {};
const log = { info: quiet, warn: console.warn, error: console.error } as unknown as Log;
const say = (what: string) => process.stderr.write(`${new Date().toISOString().slice(11, 19)} ${what}\n`);

const server = await benchDatabase(values.data);
const pool = await openTrackerDatabase(server.url);
await pool.query('create table if not exists bench (copies int not null, run int not null, at bigint not null)');

for (const size of values.sizes.split(',').map(Number)) {
  const copies = Math.ceil(size / ORDERS);
  const { run, at } = await made(copies);
  const documents = Array.from({ length: ENTRIES / 3 }, (_, i) => (i % 2 === 0 ? old(copies, run) : fresh(i, run)));
  const written = await measure(documents.length * 3, () => write(NAMESPACE, documents));
  const folded = await measure(documents.length, () => fold(NAMESPACE));
  const answers = await ask(questions(pool, ORDERS, copies, at), Number(values.runs));
  console.log(`\n${size} transactions`);
  console.log(`  entries       ${written}`);
  console.log(`  documents, into their transactions  ${folded}`);
  for (const { name, p50, p99 } of answers)
    console.log(`  ${name.padEnd(42)} p50 ${p50.toFixed(1).padStart(7)} ms   p99 ${p99.toFixed(1).padStart(7)} ms`);
}
await pool.end();
await server.stop();

/** So many copies, made now or by an earlier run; gives how often they were written to, and when it was in them. */
async function made(copies: number): Promise<{ run: number; at: number }> {
  const known = await pool.query<{ run: number; at: number }>(
    'update bench set run = run + 1 where copies = $1 returning run, at::float8 as at',
    [copies],
  );
  if (known.rows[0]) return known.rows[0];
  const now = Date.now();
  const { rowCount } = await pool.query('select from transactions where namespace = $1 limit 1', [SAMPLE]);
  if (rowCount === 0) {
    say(`${ORDERS} orders are written and folded`);
    const all = Array.from({ length: ORDERS }, (_, i) => orderOf(i, ORDERS, now)).flat();
    await archive(SAMPLE, all);
    await write(SAMPLE, all);
    await pool.query('analyze');
    await fold(SAMPLE);
  }
  await copySample(pool, ORDERS, copies, say);
  // By the sample's statistics the copies' namespace is empty, and PostgreSQL would scan it for each document.
  await pool.query(patiently('analyze'));
  await pool.query('delete from bench');
  await pool.query('insert into bench values ($1, 0, $2)', [copies, now]);
  return { run: 0, at: now };
}

/** Of all that are there, sent once more. */
function old(copies: number, run: number): Told {
  const order = `PO-${Math.floor(Math.random() * ORDERS)}${MARK}`;
  const copy = `-${Math.floor(Math.random() * copies)}`;
  const document = documentOf(order, 'order').replace(MARK, copy);
  const keys = { purchaseOrder: [order.replace(MARK, copy)] };
  return { entries: journey({ ...ABOUT, document, at: Date.now(), epoch: run + 1 }, { keys }) };
}
/** Numbers of orders count up, and so do ids that are drawn. */
function fresh(i: number, run: number): Told {
  const key = `PO-2${String(run * ENTRIES + i).padStart(9, '0')}`;
  const revision = { key, sequence: '1', action: 'Create' };
  const keys = { purchaseOrder: [key] };
  return { entries: journey({ ...ABOUT, document: drawId(), at: Date.now() }, { keys, revision }) };
}

/** By the tracker's own way, a batch after the other. */
async function write(namespace: string, documents: readonly Told[]): Promise<void> {
  for (let at = 0; at < documents.length; at += BATCH)
    await writeTo(
      JOURNAL_STREAM,
      namespace,
      documents.slice(at, at + BATCH).flatMap(({ entries }) => entries),
    );
}
async function archive(namespace: string, documents: readonly Told[]): Promise<void> {
  const payloads = documents.flatMap(({ payload }) => payload ?? []);
  for (let at = 0; at < payloads.length; at += BATCH)
    await writeTo(PAYLOAD_STREAM, namespace, payloads.slice(at, at + BATCH));
}
async function writeTo<T>(stream: Followed<T>, namespace: string, entries: readonly T[]): Promise<void> {
  const before = await readPosition(pool, namespace, stream);
  const offset = (before?.offset ?? 0n) + 1n;
  const after = { offset, message: `m${offset}` };
  await writeBatch(stream, pool, namespace, { entries, odd: [], gap: undefined, before, after });
}

async function fold(namespace: string): Promise<void> {
  const processes = new Processes({ namespace, database: pool, log });
  processes.use(PLAN);
  const waits = async (database: pg.Pool) =>
    (await database.query('select from touched where namespace = $1 limit 1', [namespace])).rowCount !== 0;
  while (!processes.complete || (await waits(pool))) await sleep(20);
  await processes.stop();
}

/** How many a second, and what one costs in CPU. */
async function measure(count: number, work: () => Promise<void>): Promise<string> {
  const cpu = { tracker: process.cpuUsage(), database: cpuMsOfTree(server.pid) };
  const began = performance.now();
  await work();
  const seconds = (performance.now() - began) / 1_000;
  const { user, system } = process.cpuUsage(cpu.tracker);
  const its = (cpuMsOfTree(server.pid) - cpu.database) * 1_000;
  const [own, theirs] = [user + system, its].map((micros) => (micros / count).toFixed(0));
  return `${Math.round(count / seconds)}/s, CPU µs: tracker ${own}, PostgreSQL ${theirs}`;
}
