/** Starts, watches and stops the processes of a candidate. */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cpuMs, rssMiB } from '../measure.ts';

export interface Command {
  command: string;
  args: string[];
  env?: Record<string, string>;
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

async function ended(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const gone = new Promise((resolve) => child.once('exit', resolve));
  child.kill('SIGKILL');
  await gone;
}
