/**
 * In a drain, a process moves all messages from one queue to another. Speed and cost are measured over the second half.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import amqp from 'amqplib';
import { limitCpu, pinToHalf } from '../cpu-limit.ts';
import { cpuMs } from '../measure.ts';
import { type Command, Pods } from './pods.ts';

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
export interface Drain {
  /** AMQP URI, including the vhost. */
  uri: string;
  to: string;
  total: number;
  command: Command;
  /** Number of processes that run the command; default 1. */
  pods?: number;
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

/** A backlog is drained in this many steps. */
const STEPS = 20;
/** After a pause, this many documents pass before measuring resumes: twice the prefetch, which was waiting. */
const LEAD_IN = 800;

const SUMMED = ['count', 'ms', 'cpu', 'broker', 'busy', 'all'] as const;
type Sample = Record<(typeof SUMMED)[number], number>;

/** One candidate at work on its backlog. Its processes start with the first step. */
class Draining {
  readonly #drain: Drain;
  readonly #brokerPid: number;
  readonly #channel: amqp.Channel;
  readonly #measured: Sample = { count: 0, ms: 0, cpu: 0, broker: 0, busy: 0, all: 0 };
  #pods: Pods | undefined;
  #count = 0;
  #rss = 0;
  #paused = false;

  constructor(drain: Drain, brokerPid: number, channel: amqp.Channel) {
    this.#drain = drain;
    this.#brokerPid = brokerPid;
    this.#channel = channel;
  }

  get pids(): number[] {
    return this.#pods?.pids ?? [];
  }

  /** Runs until `step` of STEPS is done. Steps in the second half are measured. */
  async advance(step: number): Promise<void> {
    const { command, pods = 1, total } = this.#drain;
    const goal = Math.ceil((total * step) / STEPS);
    this.#pods ??= new Pods(command, pods);
    const first = await this.#until(this.#resume() ? Math.min(goal, this.#count + LEAD_IN) : 0);
    const last = await this.#until(goal);
    if (step > STEPS / 2) for (const key of SUMMED) this.#measured[key] += last[key] - first[key];
  }

  pause(): void {
    this.#paused = true;
    for (const pid of this.pids) process.kill(pid, 'SIGSTOP');
  }

  /** Returns whether it was paused. */
  #resume(): boolean {
    if (!this.#paused) return false;
    this.#paused = false;
    for (const pid of this.pids) process.kill(pid, 'SIGCONT');
    return true;
  }

  async #until(goal: number): Promise<Sample> {
    for (let moved = await this.#sample(), now = moved; ; now = await this.#sample()) {
      if (now.count >= goal) return now;
      if (now.count > moved.count) moved = now;
      else if (now.ms - moved.ms > STALL_MS)
        throw new Error(`stuck at ${now.count} of ${this.#drain.total}: ${this.#pods!.words}`);
      await sleep(POLL_MS);
    }
  }

  async #sample(): Promise<Sample> {
    const { cpu, rss } = await this.#pods!.use();
    this.#rss = rss;
    this.#count = (await this.#channel.checkQueue(this.#drain.to)).messageCount;
    return { count: this.#count, ms: performance.now(), cpu, broker: cpuMs(this.#brokerPid), ...machineMs() };
  }

  /** Call after the last step. Checks the output. */
  async figures(): Promise<Figures> {
    const { to, total, check } = this.#drain;
    const { count, ms, cpu, broker, busy, all } = this.#measured;
    if (count < total / 8) throw new Error('too fast to be measured: give it more documents');
    const rssMiB = this.#rss;
    this.#resume();
    // Duplicates may still be on their way.
    await untilQuiet(this.#brokerPid);
    const { count: arrived } = await this.#sample();
    const first = await this.#channel.get(to);
    if (!first) throw new Error('nothing can be read from the output');
    check(first.content);
    return {
      documentsPerSecond: count / (ms / 1000),
      cpuMicrosPerDocument: (cpu * 1000) / count,
      brokerMicrosPerDocument: (broker * 1000) / count,
      rssMiB,
      othersShare: Math.max(0, (busy - cpu - broker) / all),
      doubled: arrived - total,
    };
  }

  async stop(): Promise<void> {
    await this.#pods?.stop();
  }
}

/**
 * Returns the figures of each drain. Several drains take turns, a step at a time, while the others are paused. They
 * then see nearly the same machine, even if its speed drifts from minute to minute.
 */
export async function drain(drains: readonly Drain[], brokerPid: number, cores: Cores = {}): Promise<Figures[]> {
  await using open = new AsyncDisposableStack();
  const all: Draining[] = [];
  for (const one of drains) {
    const connection = open.adopt(await amqp.connect(one.uri), (connected) => connected.close());
    all.push(open.adopt(new Draining(one, brokerPid, await connection.createChannel()), (each) => each.stop()));
  }
  await untilQuiet(brokerPid);
  using limits = new DisposableStack();
  for (let step = 1; step <= STEPS; step++) {
    // The JVMs are listed last and start first: a pause as long as their start would outlast our client's heartbeats.
    for (const one of step === 1 ? all.toReversed() : all) {
      await one.advance(step);
      if (all.length > 1) one.pause();
    }
    // The first quarter runs at full speed, so that a JVM has compiled its code before it is slowed down.
    if (step === STEPS / 4)
      limits.use(
        limited(
          brokerPid,
          all.flatMap(({ pids }) => pids),
          cores,
        ),
      );
  }
  limits.dispose();
  const figures: Figures[] = [];
  for (const one of all) figures.push(await one.figures());
  return figures;
}

function limited(brokerPid: number, pids: readonly number[], cores: Cores): Disposable {
  using limits = new DisposableStack();
  if (cores.broker) limits.use(limitCpu(brokerPid, cores.broker));
  if (cores.pod) for (const pid of pids) limits.use(limitCpu(pid, cores.pod));
  if (cores.apart) {
    limits.use(pinToHalf(brokerPid, 'First'));
    for (const pid of pids) limits.use(pinToHalf(pid, 'Second'));
  }
  return limits.move();
}
