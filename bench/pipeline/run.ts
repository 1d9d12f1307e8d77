/**
 * `make bench`: moves purchase orders from one quorum queue to another, mapped, validated, confirmed and acked.
 * Crossdock and its peers run in interleaved rounds on one private RabbitMQ. The limit is a C program that only
 * forwards messages. Throughput is measured by draining a backlog (second half only, median of the rounds), and latency
 * by sending documents at a steady rate. Writes bench/out/pipeline.json.
 *
 *   node bench/pipeline/run.ts [--documents 60000] [--rounds 2] [--only limit,crossdock] [--sizes '2 KB,10 KB'] [--pace 1500] [--add]
 *     [--broker-cores 0.4] [--pod-cores 0.3] [--apart] [--turns]
 *
 * `--pace 0` skips the latency measurement. `--add` keeps earlier results in the file that this run does not measure.
 * `--broker-cores` and `--pod-cores` put a CPU limit on the broker, or on each process of a candidate, while it drains.
 * `--apart` gives the broker one half of the cores and the candidate the other, as if each had its own machine.
 * `--turns` lets the candidates take turns of about a second, so that they meet the same machine. Use it with at most five, as a
 * longer pause costs a candidate its connections, and with at least 100,000 documents.
 * Sizes other than 2 KB get one round, and only for candidates with one hop and one process.
 */
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import pg from 'pg';
import { managementClient } from '../../operator/apply/rabbitmq/client.ts';
import { connectBroker } from '../../runtime/broker/amqp.ts';
import { startPrivateBroker } from '../../standalone/broker.ts';
import { temporaryFolder } from '../../standalone/cache.ts';
import { startPrivateDatabase } from '../../standalone/database.ts';
import { removeAtExit } from '../../standalone/process.ts';
import { type Candidate, OWN, ownCandidate, peerCandidates } from './candidates.ts';
import { LINES } from './documents.ts';
import { type Cores, type Drain, drain, type Figures } from './drain.ts';
import { type Latency, pace } from './pace.ts';
import { peers } from './peers.ts';
import { added, keep, type Row, ratiosOf, rowOf, tableOf } from './table.ts';

const { values } = parseArgs({
  options: {
    documents: { type: 'string', default: '60000' },
    rounds: { type: 'string', default: '2' },
    only: { type: 'string' },
    sizes: { type: 'string', default: Object.keys(LINES).join(',') },
    pace: { type: 'string', default: '1500' },
    add: { type: 'boolean', default: false },
    'broker-cores': { type: 'string' },
    'pod-cores': { type: 'string' },
    apart: { type: 'boolean', default: false },
    turns: { type: 'boolean', default: false },
  },
});
const [total, rounds, rate] = [Number(values.documents), Number(values.rounds), Number(values.pace)];
const sizes = values.sizes.split(',') as (keyof typeof LINES)[];
for (const size of sizes) if (!LINES[size]) throw new Error(`--sizes: ${size} is none of ${Object.keys(LINES)}`);
const cores: Cores = { apart: values.apart };
for (const whom of ['broker', 'pod'] as const) {
  const given = values[`${whom}-cores`];
  if (given === undefined) continue;
  if (!(Number(given) >= 0.1)) throw new Error(`--${whom}-cores: ${given} is not a number of at least 0.1`);
  cores[whom] = Number(given);
}
const chosen = values.only?.split(',').map((name) => name.trim());
const names = [...peers, ...OWN].map(({ name }) => name);
for (const name of chosen ?? [])
  if (!names.includes(name)) throw new Error(`--only: ${name} is none of ${names.join(', ')}`);
const wanted = (name: string) => !chosen || chosen.includes(name);
const say = (line: string) => console.error(line);
const silent = { info() {}, warn() {}, error: console.error };
const PACE_SECONDS = 10;
const STANDARD = '2 KB';

/** A build's output on one line, without colour codes. */
const reasonOf = ({ message: text }: Error): string =>
  stripVTControlCharacters(text)
    .split('\n')
    .filter((line) => line.trim())
    .join(' | ')
    .slice(0, 300);

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));

const skipped = new Map<string, string>();
const skip = (name: string, error: Error) => {
  say(`${name} is skipped: ${error.message}`);
  skipped.set(name, reasonOf(error));
};
const folder = temporaryFolder('bench');
removeAtExit(folder);
const broker = await startPrivateBroker({ log: say });
const database = await startPrivateDatabase({ log: say });
const management = managementClient({ uri: broker.managementUri });
const parts = { folder, broker, management, databaseUrl: database.url, say };
const ofPeers = await peerCandidates(parts, wanted, skip);
const ours = await Promise.all(OWN.filter(({ name }) => wanted(name)).map((own) => ownCandidate(own, parts)));
const limit = ofPeers.filter(({ name }) => name === 'limit');
const candidates = [...limit, ...ours, ...ofPeers.filter((each) => !limit.includes(each))];

async function fill(uri: string, { from, message }: Candidate, documents: number, lines: number): Promise<void> {
  const publisher = await connectBroker({ uri, name: 'bench', log: silent });
  for (let n = 0; n < documents; ) {
    const publishes: Promise<void>[] = [];
    for (const end = Math.min(documents, n + 1_000); n < end; n++)
      publishes.push(publisher.publish({ ...message(n, lines), exchange: '', routingKey: from }));
    await Promise.all(publishes);
  }
  await publisher.close();
}

async function forgetClaims(): Promise<void> {
  const client = new pg.Client({ connectionString: database.url });
  await client.connect();
  await client.query('drop schema if exists crossdock_bench cascade');
  await client.end();
}

type Prepared = Awaited<ReturnType<Candidate['prepare']>>;
let vhosts = 0;
/** Runs `work` with a fresh vhost for each candidate. If it fails, they are all skipped from then on. */
async function inVhosts<T>(group: readonly Candidate[], work: (at: Prepared[]) => Promise<T>) {
  // Claims left by the previous round would make these documents duplicates.
  await forgetClaims();
  await using made = new AsyncDisposableStack();
  const at: Prepared[] = [];
  for (const candidate of group) at.push(await candidate.prepare(made.adopt(`bench.${++vhosts}`, drop)));
  try {
    return await work(at);
  } catch (error) {
    for (const { name } of group) skip(name, error as Error);
    return undefined;
  }
}

/** Retries because RabbitMQ answers 500 when deleting full queues takes long, although it continues the deletion. */
async function drop(vhost: string): Promise<void> {
  for (let attempt = 1; ; attempt++)
    try {
      return await management.deleteVhost(vhost);
    } catch (error) {
      if (attempt === 20) throw error;
      await sleep(1_000);
    }
}

const figures = new Map<string, Figures[]>();
const latencies = new Map<string, Latency>();
const keyOf = (name: string, size: string) => (size === STANDARD ? name : `${name}, ${size}`);

async function measureDrains(all: readonly Candidate[], size: keyof typeof LINES): Promise<void> {
  const lines = LINES[size];
  // Send the same number of bytes for every document size.
  const documents = Math.ceil((total * LINES[STANDARD]) / lines);
  const running = all.filter(({ name }) => !skipped.has(name));
  for (const group of values.turns ? [running] : running.map((one) => [one])) {
    const found = await inVhosts(group, async (at) => {
      const drains: Drain[] = [];
      for (const [i, candidate] of group.entries()) {
        const { to, pods, check } = candidate;
        await fill(at[i]!.uri, candidate, documents, lines);
        drains.push({ ...at[i]!, to, total: documents, pods, check: (body) => check(body, lines) });
      }
      return drain(drains, broker.pid, cores);
    });
    for (const [i, drained] of found?.entries() ?? []) {
      const { name, own } = group[i]!;
      if (own && drained.doubled > 0)
        skip(name, new Error(`${drained.doubled} of ${documents} documents came out twice`));
      else record(keyOf(name, size), drained);
    }
  }
}

function record(name: string, found: Figures): void {
  figures.set(name, [...(figures.get(name) ?? []), found]);
  const [perSecond, others] = [Math.round(found.documentsPerSecond), Math.round(found.othersShare * 100)];
  say(
    `${name} ${perSecond}/s, ${found.cpuMicrosPerDocument.toFixed(0)} + ${found.brokerMicrosPerDocument.toFixed(0)} µs (others use ${others} % of the machine)${found.doubled > 0 ? `; ${found.doubled} documents came out twice` : ''}`,
  );
}

async function measurePace(candidate: Candidate): Promise<void> {
  const { from, to } = candidate;
  const message = (n: number) => candidate.message(n, LINES[STANDARD]);
  const found = await inVhosts([candidate], ([at]) =>
    pace({ ...at!, from, to, rate, seconds: PACE_SECONDS, brokerPid: broker.pid, message }),
  );
  if (!found) return;
  latencies.set(candidate.name, found);
  const [p50, p99, cpu] = [found.p50Ms.toFixed(1), found.p99Ms.toFixed(1), found.steadyCpuMicros.toFixed(0)];
  say(`${candidate.name} at ${rate}/s: p50 ${p50} ms, p99 ${p99} ms, ${cpu} µs with the broker's`);
}

/** True for candidates that, like the peers, make one hop in one process. */
const isPlain = ({ from, pods, name }: Candidate) =>
  pods === 1 && (from === 'in' || from === 'intake') && !name.includes('without');

say(`${total} documents, ${rounds} rounds, RabbitMQ ${broker.version}`);
if (sizes.includes(STANDARD)) for (let round = 1; round <= rounds; round++) await measureDrains(candidates, STANDARD);
for (const size of sizes.filter((each) => each !== STANDARD)) await measureDrains(candidates.filter(isPlain), size);
if (rate > 0)
  for (const candidate of candidates.filter(isPlain)) if (!skipped.has(candidate.name)) await measurePace(candidate);

const rows: Row[] = [];
const known = [...peers, ...OWN].filter(({ name }) => wanted(name));
for (const size of sizes)
  for (const { name, what } of [...known].sort((a, b) => rank(a.name) - rank(b.name))) {
    const key = keyOf(name, size);
    const found = figures.get(key) ?? [];
    const reason = skipped.get(name);
    const latency = size === STANDARD ? latencies.get(name) : undefined;
    if (reason !== undefined) rows.push({ name: key, what, skipped: reason });
    else if (found.length > 0) rows.push(rowOf({ name: key, what }, found, figures.get(keyOf('limit', size)), latency));
    else if (latency) rows.push(rowOf({ name: key, what }, [], undefined, latency));
  }
function rank(name: string): number {
  return name === 'limit' ? 0 : name.startsWith('crossdock') ? 1 : 2;
}

const machine = {
  cpu: cpus()[0]?.model,
  cores: cpus().length,
  load: loadavg(),
  rabbitmq: broker.version,
  node: process.version,
};
const out = join(import.meta.dirname, '../out/pipeline.json');
const all = values.add ? added(out, rows) : rows;
keep(
  out,
  {
    at: new Date().toISOString(),
    documents: total,
    rounds,
    pacePerSecond: rate,
    cpuLimits: cores,
    turns: values.turns,
    machine,
  },
  all,
);
console.log(tableOf(all));
console.log(ratiosOf(all));
for (const whom of ['broker', 'pod'] as const)
  if (cores[whom]) console.log(`While draining, each ${whom} was limited to ${cores[whom]} cores.`);
if (values.turns) console.log('The candidates took turns.');
if (cores.apart) console.log('While draining, the broker had one half of the cores, and the candidate the other.');
console.log(
  `${total} documents × ${rounds} rounds, second halves; latency at ${rate}/s; ${machine.cores} cores, load ${machine.load.map((each) => each.toFixed(1)).join(' ')} at the end; bench/out/pipeline.json`,
);
await management.close();
await broker.stop();
await database.stop();
process.exit(OWN.some(({ name }) => skipped.has(name)) ? 1 : 0);
