/** Runs a task ("turn") repeatedly, with a pause in between, until it is stopped. A failed turn is retried. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Log } from '../runtime/telemetry/log.ts';

const RETRY_MS = 1_000;

export interface Failure {
  log: Log;
  namespace: string;
  /** The consequence of failing turns, for messages: `deadlines are not being checked`. */
  failure: string;
}

export class Loop {
  readonly #stopping = new AbortController();
  readonly #ended: Promise<void>;
  #trouble: string | undefined;

  /**
   * `turn` returns the ms until the next turn, or undefined to end the loop. Without `told`, failures are not logged,
   * on the assumption that they are reported elsewhere.
   */
  constructor(turn: (signal: AbortSignal) => Promise<number | undefined>, told?: Failure) {
    this.#ended = this.#run(turn, told);
  }

  /** Why the last turn failed. */
  get trouble(): string | undefined {
    return this.#trouble;
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#ended;
  }

  async #run(turn: (signal: AbortSignal) => Promise<number | undefined>, told?: Failure): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      let wait: number | undefined = RETRY_MS;
      try {
        wait = await turn(signal);
        this.#trouble = undefined;
      } catch (error) {
        if (signal.aborted) return;
        if (told) this.#tell(told, (error as Error).message);
      }
      if (wait === undefined) return;
      if (wait > 0) await delay(wait, undefined, { signal }).catch(() => {});
    }
  }

  /** Logs a failure once, however often it repeats. */
  #tell({ log, namespace, failure }: Failure, error: string): void {
    const trouble = `${failure}: ${error}`;
    if (trouble !== this.#trouble) log.warn(`${failure}, trying again`, { namespace, error });
    this.#trouble = trouble;
  }
}
