/**
 * Recognizes writes that hang while the API server works, as they do at an admission webhook that never answers. The
 * API server may wait longer for a webhook than the leader may wait for a write, so no error ever names the webhook.
 */
import type { Fence } from './client.ts';
import { isKube, KubeError } from './errors.ts';

/** A write that was given less time than this may merely have been slow. */
const PATIENCE_MS = 3_000;
/** How long similar writes fail without being sent, so that a reconcile waits once and not for each object. */
const PAUSE_MS = 10_000;

export class HangingWrites {
  readonly #fence: Fence;
  readonly #paused = new Set<string>();

  constructor(fence: Fence) {
    this.#fence = fence;
  }

  /** Runs `write`, whose deadline is `deadlineMs`. Writes are similar if `what` and `namespace` are the same. */
  async guard<T>(what: string, namespace: string | undefined, deadlineMs: number, write: () => Promise<T>): Promise<T> {
    const key = `${namespace}/${what}`;
    if (this.#paused.has(key)) throw hanging(what);
    try {
      return await write();
    } catch (error) {
      if (deadlineMs < PATIENCE_MS || !timedOut(error) || !this.#stillLeading()) throw error;
      this.#paused.add(key);
      setTimeout(() => this.#paused.delete(key), PAUSE_MS).unref();
      throw hanging(what);
    }
  }

  /** A write times out when the fence would expire. If it has not, the API server renewed the lease in the meantime. */
  #stillLeading(): boolean {
    try {
      return this.#fence() > PATIENCE_MS;
    } catch {
      return false;
    }
  }
}

const timedOut = (error: unknown): boolean =>
  isKube(error, 'Unavailable') && (error.cause as Error | undefined)?.name === 'TimeoutError';

const hanging = (what: string): KubeError =>
  new KubeError('Hanging', 0, `${what}: no answer, although other writes succeed; an admission webhook may be hanging`);
