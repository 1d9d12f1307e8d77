/**
 * Benchmarks reference tables and prints the results next to their goals: 100,000 rows in memory (heap, load time,
 * lookup) and 1,000,000 rows in PostgreSQL (cold and warm lookup).
 *
 * Run: `node_modules/.bin/node bench/tables.ts [memory|postgres]`; the default is both. Starts a
 * PostgreSQL.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import pg from 'pg';
import { compileExpression } from '../runtime/mapping/compile.ts';
import { withRows } from '../runtime/mapping/lookups.ts';
import { tableOf } from '../runtime/mapping/tables.ts';
import type { TablePlan } from '../runtime/plan.ts';
import { openTables } from '../runtime/tables/tables.ts';
import { createLog } from '../runtime/telemetry/log.ts';
import { startPrivateDatabase } from '../standalone/database.ts';
import { quantile } from './measure.ts';

const parts = process.argv.slice(2);
const wants = (part: string) => parts.length === 0 || parts.includes(part);
const say = (what: string, value: string, goal: string) =>
  console.log(`${what.padEnd(58)} ${value.padStart(12)}   goal ${goal}`);
const log = createLog('bench');
log.silent = true;
setFlagsFromString('--expose-gc');
const gc = runInNewContext('gc') as () => void;
const microsOf = (run: (i: number) => unknown, times: number): number => {
  for (let i = 0; i < times / 10; i++) run(i);
  const started = performance.now();
  for (let i = 0; i < times; i++) run(i);
  return ((performance.now() - started) * 1_000) / times;
};

/** A separate function, so that its temporary objects do not count towards the measured heap. */
const itemsText = (count: number): string =>
  JSON.stringify(
    Array.from({ length: count }, (_, i) => ({
      partner: `partner-${i % 40}`,
      sku: `SKU-${i}`,
      gtin: String(4_000_000_000_000 + i),
      description: `Article number ${i}`,
    })),
  );

if (wants('memory')) {
  const count = 100_000;
  const text = itemsText(count);
  gc();
  const before = process.memoryUsage().heapUsed;
  const started = performance.now();
  const table = tableOf({ part: 'table', name: 'items', key: ['partner', 'sku'], rows: JSON.parse(text) });
  table.get(['', '']);
  const ms = performance.now() - started;
  gc();
  const mebibytes = (process.memoryUsage().heapUsed - before) / 1024 / 1024;
  say('100,000 rows in memory: heap', `${mebibytes.toFixed(1)} MiB`, '≤ 40 MB');
  say('100,000 rows in memory: read and indexed', `${ms.toFixed(0)} ms`, '≤ 1 s');
  const keys = Array.from({ length: 1024 }, (_, i) => [`partner-${(i * 97) % 40}`, `SKU-${(i * 97) % count}`]);
  if (text.length === 0) throw new Error('the text must live as long as it is measured');
  const micros = microsOf((i) => table.get(keys[i & 1023]!), 1_000_000);
  say('100,000 rows in memory: look-up', `${micros.toFixed(2)} µs`, '≤ 1 µs');
}

async function postgres(url: string): Promise<void> {
  const plan: TablePlan = {
    part: 'table',
    name: 'items',
    key: ['sku'],
    rows: [],
    live: { events: [], tables: {}, reserveForMs: 1, whenStale: 'Refuse', queues: [] },
  };
  const tables = openTables({ url, namespace: 'bench', log });
  tables.use(new Map([['items', { plan, events: [], tables: {} }]]), false);
  while (tables.get('items')!.knowledge.heardAt === undefined) await sleep(50);
  const database = new pg.Client({ connectionString: url, options: '-c search_path=crossdock_bench' });
  await database.connect();
  await database.query(
    `insert into live_rows (tbl, key, row) select 'items', 'SKU-' || i,
       json_build_object('sku', 'SKU-' || i, 'gtin', 4000000000000 + i, 'description', 'Article number ' || i)::text
     from generate_series(0, 999999) as i`,
  );
  await database.query('analyze live_rows');
  await database.end();
  const expression = compileExpression('$reference("items", sku).gtin', 'bench');
  const context = { tables: { items: tables.get('items')! } };
  const look = (i: number) => withRows(() => expression.evaluate({ sku: `SKU-${(i * 7919) % 1_000_000}` }, context));
  await look(0);
  const cold: number[] = [];
  for (let i = 1; i <= 1_000; i++) {
    const started = performance.now();
    await look(i);
    cold.push((performance.now() - started) * 1_000);
  }
  say('1,000,000 rows in PostgreSQL: cold look-up, p50', `${quantile(cold, 0.5).toFixed(0)} µs`, '–');
  const [times, started] = [200_000, performance.now()];
  let fetched = 0;
  for (let i = 0; i < times; i++) {
    const found = look(1 + (i % 1_000));
    if (!(found instanceof Promise)) continue;
    fetched += 1;
    await found;
  }
  const micros = ((performance.now() - started) * 1_000) / times;
  say('1,000,000 rows in PostgreSQL: warm look-up', `${micros.toFixed(2)} µs`, '≤ 20 µs');
  say(`… of ${times} warm look-ups, had to wait`, String(fetched), '–');
  await tables.close();
}

if (wants('postgres')) {
  const server = await startPrivateDatabase({ log: () => {} });
  await postgres(server.url);
  await server.stop();
}
process.exit(0);
