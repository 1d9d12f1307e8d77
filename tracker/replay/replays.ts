/**
 * Carries replays out: selects, waits for approval, sends at the asked rate, and sees what comes of it. Every step is in the database, so
 * that a tracker that is killed is followed by one that goes on. An item whose account is in the item's epoch already was sent, even if
 * nobody wrote that down: it is not sent twice. What was sent and is not known of yet may be sent again, under the same ids and the same
 * idempotency key. The exception is a letter that a person parked in that epoch: it was not sent, and is skipped.
 */
import type pg from 'pg';
import { inTransaction } from '../../runtime/store/transaction.ts';
import { audit } from '../acts/audit.ts';
import type { Office } from '../acts/contract.ts';
import { Loop } from '../loop.ts';
import { DEFAULT_LIMIT, DEFAULT_RATE } from './check.ts';
import type { ReplayPlan, ReplayState } from './contract.ts';
import { messageOf } from './message.ts';
import { selectItems, storeItems } from './select.ts';
import { Sender } from './send.ts';
import {
  countItems,
  type ItemCounts,
  ROW,
  readResourceNames,
  replayOf,
  type StoredReplay,
  syncReplay,
} from './store.ts';

const IDLE_MS = 300;
const SWEEP_MS = 60_000;
/** The shortest pause before a failed step is tried again. */
const RETRY_MS = 1_000;
/**
 * How long to wait for in-flight documents after the last one was sent. After that, they are left to their normal
 * retries.
 */
const SETTLE_MS = 30_000;
/** How long a replay that a user requested is kept after it has ended. */
const DEFAULT_TTL_MS = 30 * 86_400_000;

interface ReplaysOptions extends Office {
  /** Called when something that appears in a status has changed. */
  onChange?(): void;
  settleMs?: number;
}

export class Replays {
  readonly #options: ReplaysOptions;
  readonly #sender: Sender;
  readonly #loop: Loop;
  /** By UID: the replays whose last step failed. */
  readonly #failing = new Map<string, { error: string; retryAt: number }>();
  /** Undefined until the first plan arrives. */
  #plans: readonly ReplayPlan[] | undefined;
  /** When to sync the stored replays with the plans next. */
  #syncAt = Number.POSITIVE_INFINITY;
  /** By name: why the last sync of a Replay resource failed. */
  #unsynced = new Map<string, string>();
  #sweptAt = Number.NEGATIVE_INFINITY;

  constructor(options: ReplaysOptions) {
    this.#options = options;
    this.#sender = new Sender(options);
    this.#loop = new Loop((signal) => this.#turn(signal), { ...options, failure: 'replays wait' });
  }

  /** Why replays cannot proceed, by UID. */
  get blocked(): ReadonlyMap<string, string> {
    const blocked = new Map([...this.#failing].map(([uid, { error }]) => [uid, `a step failed: ${error}`]));
    for (const { name, uid } of this.#plans ?? []) {
      const error = this.#unsynced.get(name);
      if (error !== undefined) blocked.set(uid, `the tracker cannot store this Replay in PostgreSQL: ${error}`);
    }
    return blocked;
  }

  /** Sets the current Replay resources. */
  use(plans: readonly ReplayPlan[]): void {
    this.#plans = plans;
    this.#syncAt = 0;
  }

  stop(): Promise<void> {
    return this.#loop.stop();
  }

  async #turn(signal: AbortSignal): Promise<number> {
    let wait = IDLE_MS;
    if (this.#plans && performance.now() >= this.#syncAt) await this.#sync(this.#plans);
    const replays = await this.#unfinished();
    for (const uid of this.#failing.keys()) if (!replays.some((one) => one.uid === uid)) this.#failing.delete(uid);
    for (const replay of replays) {
      if (signal.aborted) break;
      // Its resource may have been cancelled or deleted, and the row would not show it.
      if (this.#unsynced.has(replay.name) && !replay.cancelled) continue;
      if (await this.#tryStep(replay)) wait = 0;
    }
    return wait;
  }

  /** Like #step, but a failure delays only this replay. */
  async #tryStep(replay: StoredReplay): Promise<boolean> {
    const { namespace, log } = this.#options;
    const last = this.#failing.get(replay.uid);
    const began = performance.now();
    if (last && began < last.retryAt && !replay.cancelled) return false;
    try {
      const more = await this.#step(replay);
      this.#failing.delete(replay.uid);
      return more;
    } catch (thrown) {
      const error = (thrown as Error).message;
      if (error !== last?.error)
        log.warn('a replay step failed, trying again', { namespace, replay: replay.name, error });
      this.#failing.set(replay.uid, { error, retryAt: retryAfter(began) });
      return false;
    }
  }

  /** A failure delays only the replay that it is about. */
  async #sync(plans: readonly ReplayPlan[]): Promise<void> {
    const { database, namespace, log } = this.#options;
    const began = performance.now();
    const byName = new Map(plans.map((plan) => [plan.name, plan]));
    const unsynced = new Map<string, string>();
    const stored = await readResourceNames(database, namespace).catch((error: Error) => {
      this.#unsynced = new Map(plans.map(({ name }) => [name, error.message]));
      throw error;
    });
    for (const name of new Set([...stored, ...byName.keys()])) {
      try {
        await inTransaction(database, (client) => syncReplay(client, namespace, name, byName.get(name)));
      } catch (thrown) {
        const error = (thrown as Error).message;
        if (error !== this.#unsynced.get(name))
          log.warn('a Replay resource could not be stored, trying again', { namespace, replay: name, error });
        unsynced.set(name, error);
      }
    }
    this.#unsynced = unsynced;
    if (plans === this.#plans) this.#syncAt = unsynced.size > 0 ? retryAfter(began) : Number.POSITIVE_INFINITY;
    this.#options.onChange?.();
  }

  async #unfinished(): Promise<StoredReplay[]> {
    const { database, namespace } = this.#options;
    if (performance.now() - this.#sweptAt >= SWEEP_MS) await this.#sweep();
    const { rows } = await database.query<Parameters<typeof replayOf>[0]>(
      `select ${ROW} from replays where namespace = $1 and finished_at is null order by created_at, name`,
      [namespace],
    );
    return rows.map(replayOf);
  }

  /**
   * Deletes expired replays that users requested. A resource's row stays as long as the resource, or the replay would
   * start again.
   */
  async #sweep(): Promise<void> {
    const { database, namespace } = this.#options;
    this.#sweptAt = performance.now();
    // Sync again, to delete replays that were cancelled because their resource is gone and have ended since.
    this.#syncAt = 0;
    await database.query(
      `with gone as (delete from replays where namespace = $1 and origin = 'Person'
         and finished_at + coalesce((spec->>'ttlMs')::bigint, $3) < $2 returning name)
       delete from replay_items where namespace = $1 and replay in (select name from gone)`,
      [namespace, Date.now(), DEFAULT_TTL_MS],
    );
  }

  /**
   * Advances a replay by one step, and returns whether more can be done immediately. Does nothing while another tracker
   * holds the lock.
   */
  async #step(replay: StoredReplay): Promise<boolean> {
    const { database, namespace } = this.#options;
    return inTransaction(database, async (client) => {
      const { rows } = await client.query<{ free: boolean }>('select pg_try_advisory_xact_lock(hashtext($1)) as free', [
        `crossdock replays ${namespace}`,
      ]);
      if (!rows[0]!.free) return false;
      if (replay.cancelled) return this.#finish(client, replay, 'Cancelled');
      if (replay.state === 'Pending') return this.#select(client, replay);
      if (replay.state === 'AwaitingApproval') return this.#approve(client, replay);
      if (replay.sentAt !== undefined) return this.#settle(client, replay);
      if (await this.#sender.send(client, replay)) return this.#count(client, replay);
      await this.#update(client, replay, { sent_at: Date.now() });
      return true;
    });
  }

  async #select(client: pg.ClientBase, replay: StoredReplay): Promise<boolean> {
    const { namespace, log } = this.#options;
    const { name, mode, selector, limit = DEFAULT_LIMIT } = replay;
    const items = selectItems(client, namespace, selector);
    const { selected, refused } = await storeItems(client, namespace, name, items, mode === 'DryRun');
    log.info('replay selected', { namespace, replay: name, selected, mode });
    if (selected === 0 || mode === 'DryRun')
      return this.#finish(client, { ...replay, selected }, 'Succeeded', {
        Selected: selected - refused,
        Refused: refused,
      });
    const waits = selected > limit;
    await this.#update(client, replay, {
      selected,
      state: waits ? 'AwaitingApproval' : 'Running',
      message: waits
        ? `${selected} documents are selected, above the limit of ${limit}: someone other than ${replay.requestedBy} must approve`
        : `sending ${selected} documents at ${replay.ratePerSecond ?? DEFAULT_RATE} per second`,
      ...(!waits && { started_at: Date.now() }),
    });
    return true;
  }

  async #approve(client: pg.ClientBase, replay: StoredReplay): Promise<boolean> {
    const { approvals, requestedBy, selected } = replay;
    const [by] = approvals.filter((one) => one !== requestedBy);
    if (by === undefined) return false;
    const message = `sending ${selected} documents, approved by ${by}`;
    await this.#update(client, replay, { state: 'Running', message, started_at: Date.now() });
    return true;
  }

  async #count(client: pg.ClientBase, replay: StoredReplay): Promise<boolean> {
    const counts = await countItems(client, this.#options.namespace, replay.name);
    await this.#update(client, replay, figures(counts));
    return true;
  }

  async #settle(client: pg.ClientBase, replay: StoredReplay): Promise<boolean> {
    const counts = await countItems(client, this.#options.namespace, replay.name);
    const { InFlight = 0 } = counts;
    const waited = Date.now() - replay.sentAt!;
    if (InFlight > 0 && waited < (this.#options.settleMs ?? SETTLE_MS)) {
      await this.#update(client, replay, { message: messageOf(replay, 'Running', counts), ...figures(counts) });
      return false;
    }
    const { failed } = figures(counts);
    return this.#finish(client, replay, failed > 0 ? 'Failed' : 'Succeeded', counts);
  }

  async #finish(client: pg.ClientBase, replay: StoredReplay, state: ReplayState, known?: ItemCounts): Promise<boolean> {
    const { namespace, log } = this.#options;
    const counts = known ?? (await countItems(client, namespace, replay.name));
    const message = messageOf(replay, state, counts);
    await this.#update(client, replay, {
      ...{ state, message, selected: replay.selected, finished_at: Date.now() },
      ...figures(counts),
    });
    const { name, requestedBy: actor, reason, selected } = replay;
    const detail = { state, selected, ...figures(counts) };
    const outcome = state === 'Failed' ? 'Failed' : 'Done';
    await audit(client, namespace, { actor, act: 'ReplayEnded', target: `Replay/${name}`, outcome, reason, detail });
    log.info('replay ended', { namespace, replay: name, ...detail });
    return false;
  }

  async #update(client: pg.ClientBase, { name }: StoredReplay, values: Record<string, unknown>): Promise<void> {
    const names = Object.keys(values);
    const { rowCount } = await client.query(
      `update replays set ${names.map((column, i) => `${column} = $${i + 3}`).join(', ')} where namespace = $1 and name = $2
       and (${names.map((column, i) => `${column} is distinct from $${i + 3}`).join(' or ')})`,
      [this.#options.namespace, name, ...Object.values(values)],
    );
    if (rowCount) this.#options.onChange?.();
  }
}

/** Pauses for at least as long as the failed attempt took, so that a slow failure leaves time for the other replays. */
function retryAfter(began: number): number {
  const now = performance.now();
  return now + Math.max(RETRY_MS, now - began);
}

/** Computes the `done` and `failed` counts for a status. */
function figures(counts: ItemCounts): { done: number; failed: number } {
  const { Waiting = 0, Selected = 0, Skipped = 0, Refused = 0, DeadLettered = 0, Parked = 0, Rejected = 0 } = counts;
  const failed = Refused + DeadLettered + Parked + Rejected;
  const all = Object.values(counts).reduce((sum, count) => sum + count, 0);
  return { done: all - Waiting - Selected - Skipped - failed, failed };
}
