/**
 * One drain: a process moves all messages from one queue to another. Speed and cost are measured over the second half.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import amqp from 'amqplib';
import { limitCpu, pinToHalf } from '../cpu-limit.ts';
import { cpuMs, rssMiB } from '../measure.ts';

export interface Command {
  command: string;
  args: string[];
  env?: Record<string, string>;
}
export interface Figures {
  documentsPerSecond: number;
  cpuMicrosPerDocument: number;
  brokerMicrosPerDocument: number;
  rssMiB: number;
  /**
   * Share of the machine that other processes used meanwhile, 0 to 1. Above 0.1, rates are unreliable, but CPU per
   * document is still valid.
   */
  othersShare: number;
  /** How many more documents came out than went in. */
  doubled: number;
}
/** CPU limits in cores. Without one, a process takes what the machine has. */
export interface Cores {
  broker?: number;
  /** For each of a candidate's processes. */
  pod?: number;
  /** The broker has one half of the cores, and the candidate the other. */
  apart?: boolean;
}
interface Drain {
  /** AMQP URI, including the vhost. */
  uri: string;
  to: string;
  total: number;
  brokerPid: number;
  command: Command;
  /** Number of processes that run the command; default 1. */
  pods?: number;
  cores?: Cores;
  /** Throws if an output document is incorrect. */
  check(body: Buffer): void;
}

const POLL_MS = 10;
/** A candidate that makes no progress for this long has failed. JVMs take seconds to start on a busy machine. */
const STALL_MS = 60_000;

/** Busy time and total time in ms, summed over all cores. */
const machineMs = (): { busy: number; all: number } => {
  const line = readFileSync('/proc/stat', 'utf8').split('\n', 1)[0]!;
  // user nice system idle iowait irq softirq steal
  const [user, nice, system, idle, iowait, irq, softirq, steal] = line
    .split(/\s+/)
    .slice(1, 9)
    .map((ticks) => Number(ticks) * 10);
  const busy = user! + nice! + system! + irq! + softirq! + steal!;
  return { busy, all: busy + idle! + iowait! };
};

/** Waits up to 10 s for the broker to finish its background work after the backlog was written. */
async function untilQuiet(pid: number): Promise<void> {
  for (let waited = 0; waited < 10_000; waited += 250) {
    const before = cpuMs(pid);
    await sleep(250);
    if (cpuMs(pid) - before <= 50) return;
  }
}

/** Several processes of one command, distinguished by BENCH_POD. If one fails, all count as failed. */
export class Pods {
  readonly #children: ChildProcess[];
  readonly #words: string[] = [];
  readonly #end = () => {
    for (const child of this.#children) child.kill('SIGKILL');
  };
  #failure: string | undefined;
  readonly #gone: Promise<void>;

  constructor({ command, args, env }: Command, count: number) {
    this.#children = Array.from({ length: count }, (_, n) =>
      spawn(command, args, {
        stdio: ['ignore', 'pipe', 'pipe'],
        env: { ...process.env, ...env, BENCH_POD: `pod-${n}` },
      }),
    );
    process.once('exit', this.#end);
    this.#gone = Promise.race(this.#children.map((child) => this.#watch(child)));
  }

  #watch(child: ChildProcess): Promise<void> {
    for (const stream of [child.stdout!, child.stderr!])
      stream.setEncoding('utf8').on('data', (chunk: string) => this.#words.push(chunk));
    child.once('error', ({ message }) => {
      this.#failure ??= message;
    });
    return new Promise((resolve) => {
      child.once('close', (code, signal) => {
        this.#failure ??= `it ended (${signal ?? code})`;
        resolve();
      });
    });
  }

  get pids(): number[] {
    return this.#children.flatMap(({ pid }) => pid ?? []);
  }
  /** The tail of their combined output. */
  get words(): string {
    return this.#words.join('').trim().slice(-600);
  }
  /** Total CPU time in ms and RSS in MiB. Throws if a process has exited. */
  async use(): Promise<{ cpu: number; rss: number }> {
    // If a child's /proc entry is gone, its exit event has been delivered or is about to be.
    const there = this.#children.every(({ pid }) => pid !== undefined && existsSync(`/proc/${pid}/stat`));
    if (!there) await this.#gone;
    if (this.#failure) throw new Error(`${this.#failure}: ${this.words}`);
    const sum = (of: (pid: number) => number) => this.#children.reduce((total, { pid }) => total + of(pid!), 0);
    return { cpu: sum(cpuMs), rss: sum(rssMiB) };
  }

  async stop(): Promise<void> {
    await Promise.all(this.#children.map(ended));
    process.off('exit', this.#end);
  }
}

export async function drain(options: Drain): Promise<Figures> {
  const { uri, to, total, brokerPid, command, pods: count = 1, cores = {}, check } = options;
  const connection = await amqp.connect(uri);
  const channel = await connection.createChannel();
  await untilQuiet(brokerPid);
  const pods = new Pods(command, count);
  const sample = async () => {
    const { cpu, rss } = await pods.use();
    const { messageCount } = await channel.checkQueue(to);
    return { count: messageCount, at: performance.now(), cpu, rss, broker: cpuMs(brokerPid), machine: machineMs() };
  };
  try {
    using limits = new DisposableStack();
    let limited = false;
    let now = await sample();
    let middle: typeof now | undefined;
    for (let moved = now; now.count < total; now = await sample()) {
      // The first quarter runs at full speed, so that a JVM has compiled its code before it is slowed down.
      if (!limited && now.count >= total / 4) {
        limited = true;
        if (cores.broker) limits.use(limitCpu(brokerPid, cores.broker));
        if (cores.pod) for (const pid of pods.pids) limits.use(limitCpu(pid, cores.pod));
        if (cores.apart) {
          limits.use(pinToHalf(brokerPid, 'First'));
          for (const pid of pods.pids) limits.use(pinToHalf(pid, 'Second'));
        }
      }
      if (!middle && now.count >= total / 2) middle = now;
      if (now.count > moved.count) moved = now;
      else if (now.at - moved.at > STALL_MS) throw new Error(`stuck at ${now.count} of ${total}: ${pods.words}`);
      await sleep(POLL_MS);
    }
    if (!middle) throw new Error('too fast to be measured: give it more documents');
    const documents = now.count - middle.count;
    const [cpu, brokerCpu] = [now.cpu - middle.cpu, now.broker - middle.broker];
    const others = now.machine.busy - middle.machine.busy - cpu - brokerCpu;
    limits.dispose();
    // Duplicates may still be on their way.
    await untilQuiet(brokerPid);
    const { count: arrived } = await sample();
    const first = await channel.get(to);
    if (!first) throw new Error('nothing can be read from the output');
    check(first.content);
    return {
      documentsPerSecond: documents / ((now.at - middle.at) / 1000),
      cpuMicrosPerDocument: (cpu * 1000) / documents,
      brokerMicrosPerDocument: (brokerCpu * 1000) / documents,
      rssMiB: now.rss,
      othersShare: Math.max(0, others / (now.machine.all - middle.machine.all)),
      doubled: arrived - total,
    };
  } finally {
    await pods.stop();
    await connection.close();
  }
}

async function ended(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const gone = new Promise((resolve) => child.once('exit', resolve));
  child.kill('SIGKILL');
  await gone;
}
