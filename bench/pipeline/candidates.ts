/**
 * The benchmark's candidates. Each peer runs between two plain queues; Crossdock runs in the vhost that its operator
 * would create.
 */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { ManagementClient } from '../../operator/apply/rabbitmq/client.ts';
import type { OutgoingMessage } from '../../runtime/broker/broker.ts';
import { INTAKE, inbox, outbox } from '../../runtime/names.ts';
import { YOUNG_GENERATION } from '../measure.ts';
import {
  canonicalMessage,
  mapped,
  message,
  OWN_QUEUES,
  queuesSecret,
  resources,
  type Source,
  source,
  type Target,
  type Variant,
} from './documents.ts';
import { peers } from './peers.ts';
import type { Command } from './pods.ts';
import { prepareStage } from './stage.ts';

export interface Candidate {
  name: string;
  what: string;
  from: string;
  to: string;
  /** Number of processes. */
  pods: number;
  /** True for Crossdock's own variants, which must not output any document twice. */
  own: boolean;
  /** Creates the queues in the empty vhost. Returns the command that starts a process, and the URI of the vhost. */
  prepare(vhost: string): Promise<{ command: Command; uri: string }>;
  message(n: number, lines: number): OutgoingMessage;
  /** Throws if an output document is incorrect. */
  check(body: Buffer, lines: number): void;
}

interface Parts {
  folder: string;
  broker: { uri: string; managementUri: string; version: string };
  databaseUrl: string;
  management: ManagementClient;
  say(line: string): void;
}

/** Reads the number from the output, because a candidate that works in parallel may finish any document first. */
const numberOf = (name: string): number => Number(name.slice('PO-'.length));
function isMapped(body: Buffer, lines: number): void {
  const target = JSON.parse(body.toString()) as Target;
  assert.deepEqual(target, mapped(source(numberOf(target.orderNumber), lines)));
}
function isSame(body: Buffer, lines: number): void {
  const document = JSON.parse(body.toString()) as Source;
  assert.deepEqual(document, source(numberOf(document.no), lines));
}

/** Creates the queues as a user would, and gives that user full permissions on the vhost. */
async function ownQueues(management: ManagementClient, vhost: string, uri: string): Promise<void> {
  const user = decodeURIComponent(new URL(uri).username);
  await management.putPermission(vhost, user, { configure: '.*', write: '.*', read: '.*' });
  for (const queue of OWN_QUEUES)
    await management.putQueue(vhost, { name: queue, durable: true, arguments: { 'x-queue-type': 'quorum' } });
}

/** Returns the peers that can be built on this machine, and calls `onMissing` for the others. */
export async function peerCandidates(
  { broker, management, say }: Parts,
  wanted: (name: string) => boolean,
  onMissing: (name: string, error: Error) => void,
): Promise<Candidate[]> {
  const candidates: Candidate[] = [];
  for (const { name, what, build } of peers.filter((peer) => wanted(peer.name))) {
    const command = await build(say).catch((error: Error) => onMissing(name, error));
    if (!command) continue;
    candidates.push({
      name,
      what,
      from: 'in',
      to: 'out',
      pods: 1,
      own: false,
      async prepare(vhost) {
        const uri = `${broker.uri}/${encodeURIComponent(vhost)}`;
        await management.putVhost(vhost, 'bench');
        await ownQueues(management, vhost, uri);
        return { uri, command: { ...command, env: environment(uri, 'in', 'out') } };
      },
      message,
      check: name === 'limit' ? isSame : isMapped,
    });
  }
  return candidates;
}

interface Own extends Variant {
  name: string;
  what: string;
  pods?: number;
  /** Discards the journal and payloads instead of writing them. */
  journalless?: boolean;
  /** Runs through `crossdock dev`, which includes more than the runtime. */
  dev?: boolean;
}
/** Gives each runtime one core, and leaves as many cores for the broker. */
const PODS = Math.max(2, Math.floor(availableParallelism() / 2));
export const OWN: readonly Own[] = [
  {
    name: 'crossdock whole',
    what: 'an integration from a queue to a queue, all that a user gets: decode, map, validate, keys, route, deliver, journal, payloads',
    hop: 'Whole',
  },
  {
    name: 'crossdock dev',
    what: 'the same by `crossdock dev`, whose tracker folds all accounts into PostgreSQL meanwhile',
    hop: 'Whole',
    dev: true,
  },
  {
    name: 'crossdock',
    what: 'a runtime: decode, compiled map, validate, keys, journal and payload streams; acks in batches',
    hop: 'Intake',
  },
  {
    name: 'crossdock without journal',
    what: 'the same without journal and payload streams',
    hop: 'Intake',
    journalless: true,
  },
  {
    name: 'crossdock whole in pods',
    what: `the same in ${PODS} runtimes, as a RuntimePool has them where there are more cores; peers use theirs by threads`,
    hop: 'Whole',
    pods: PODS,
  },
  { name: 'crossdock inbox', what: 'the second hop: from the inbox, routed to an outbox, journalled', hop: 'Inbox' },
  {
    name: 'crossdock inbox with dedupe',
    what: 'the same, each document claimed in PostgreSQL against duplicates',
    hop: 'Inbox',
    dedupe: true,
  },
];

export async function ownCandidate(own: Own, parts: Parts): Promise<Candidate> {
  const { name, what, hop, pods = 1, journalless, dev } = own;
  const folder = join(parts.folder, name.replaceAll(/\W+/g, '-'));
  mkdirSync(folder, { recursive: true });
  const stage = await prepareStage(folder, parts.management, parts.broker, own);
  const [from, to] = {
    Intake: [INTAKE, inbox('orders')] as const,
    Inbox: [inbox('orders'), outbox('orders', 'box')] as const,
    Whole: OWN_QUEUES,
  }[hop];
  return {
    name,
    what,
    from,
    to,
    pods,
    own: true,
    async prepare(vhost) {
      const uri = await stage.declare(vhost);
      const own = `${parts.broker.uri}/${encodeURIComponent(vhost)}`;
      if (hop === 'Whole') await ownQueues(parts.management, vhost, own);
      if (dev) return { uri, command: devCommand(parts, folder, resources(join(folder, 'inbound'), { hop }, own)) };
      const program = join(import.meta.dirname, 'peers/crossdock.ts');
      const command: Command = {
        command: process.execPath,
        args: ['--no-warnings', YOUNG_GENERATION, program, ...(journalless ? ['--no-journal'] : [])],
        env: {
          ...environment(uri, from, to),
          BENCH_PLAN: stage.plan,
          BENCH_SECRETS: JSON.stringify([queuesSecret(own)]),
          BENCH_DATABASE: parts.databaseUrl,
          LOG_LEVEL: 'error',
        },
      };
      return { uri, command };
    },
    message: hop !== 'Inbox' ? message : (n, lines) => canonicalMessage(n, lines, own.dedupe ?? false),
    check: isMapped,
  };
}

function devCommand({ broker }: Parts, folder: string, all: readonly object[]): Command {
  const path = join(folder, 'dev');
  mkdirSync(path, { recursive: true });
  writeFileSync(join(path, 'bench.yaml'), all.map((each) => stringify(each)).join('---\n'));
  const ports = ['--http-port', '0', '--admin-port', '0', '--console-port', '0'];
  const parts = ['--broker', broker.uri, '--management', broker.managementUri];
  const program = join(import.meta.dirname, '../../cli/main.ts');
  return { command: process.execPath, args: ['--no-warnings', program, 'dev', path, ...parts, ...ports] };
}

function environment(uri: string, from: string, to: string): Record<string, string> {
  const { hostname, port, username, password, pathname } = new URL(uri);
  return {
    BENCH_URI: uri,
    BENCH_HOST: hostname,
    BENCH_PORT: port,
    BENCH_USER: decodeURIComponent(username),
    BENCH_PASSWORD: decodeURIComponent(password),
    BENCH_VHOST: decodeURIComponent(pathname.slice(1)),
    BENCH_IN: from,
    BENCH_OUT: to,
  };
}
