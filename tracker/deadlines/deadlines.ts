/**
 * Detects missing documents: changes an objective's state when its warning time or deadline passes. The next due time
 * comes from PostgreSQL and the clock is read at least twice a second, so nothing is missed after a restart or a clock
 * jump.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { Loop } from '../loop.ts';
import type { Place } from '../place.ts';
import type { TrackerPlan } from '../plan.ts';
import { aloneWithProcesses } from '../process/alone.ts';
import { nextDeadline, passDeadlines } from './store.ts';

interface DeadlinesOptions extends Place {
  /** The time (epoch ms) up to which all events are in the database, though not necessarily folded yet. */
  toldUntil: () => number;
  now?: () => number;
}

const TICK_MS = 500;
/** The maximum number of deadlines per database transaction. */
const BATCH = 5_000;
/** How long to wait for pending changes to be folded before deadlines pass without them. */
const FOLD_WAIT_MS = 60_000;
const FOLD_LOOK_MS = 40;

export class Deadlines {
  readonly #options: DeadlinesOptions;
  readonly #now: () => number;
  readonly #loop: Loop;
  #plan: TrackerPlan | undefined;

  constructor(options: DeadlinesOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#loop = new Loop((signal) => this.#turn(signal), { ...options, failure: 'deadlines are not being checked' });
  }

  /** The current error, if any, that may cause deadlines to go unnoticed. */
  get trouble(): string | undefined {
    return this.#loop.trouble;
  }

  /** Sets the plan, which says who is notified. The objectives themselves are in the database. */
  use(plan: TrackerPlan): void {
    this.#plan = plan;
  }

  stop(): Promise<void> {
    return this.#loop.stop();
  }

  /** Processes due deadlines and returns the ms until the next check. */
  async #turn(signal: AbortSignal): Promise<number> {
    const plan = this.#plan;
    if (!plan) return TICK_MS;
    const { namespace, database, toldUntil } = this.#options;
    const next = await nextDeadline(database, namespace);
    if (next === undefined) return TICK_MS;
    const until = toldUntil();
    if (next > until) return Math.min(TICK_MS, Math.max(10, next - until));
    await this.#folded(signal);
    const told = new Set(plan.sla?.policies.flatMap(({ name, notify }) => (notify.length > 0 ? [name] : [])));
    const passed = await aloneWithProcesses(database, namespace, (client) =>
      passDeadlines(client, namespace, until, this.#now(), told, BATCH),
    );
    return passed > 0 ? 0 : 10;
  }

  /** Waits until the currently pending changes are folded, because they may meet an objective that is due. */
  async #folded(signal: AbortSignal): Promise<void> {
    const { namespace, database } = this.#options;
    const { rows } = await database.query<{ last: string | null }>(
      'select seq as last from touched where namespace = $1 order by seq desc limit 1',
      [namespace],
    );
    const last = rows[0]?.last;
    if (last == null) return;
    for (const end = performance.now() + FOLD_WAIT_MS; performance.now() < end && !signal.aborted; ) {
      const { rowCount } = await database.query('select from touched where namespace = $1 and seq <= $2 limit 1', [
        namespace,
        last,
      ]);
      if (rowCount === 0) return;
      await delay(FOLD_LOOK_MS, undefined, { signal }).catch(() => {});
    }
  }
}
