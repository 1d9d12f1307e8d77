/**
 * The state that a tracker reports to the operator at `GET /state?after=REVISION`, as a runtime does. Figures are
 * rounded and refreshed at most once a minute; a newly active plan is reported immediately.
 */
import type pg from 'pg';
import { canonicalJson } from '../runtime/canonical.ts';
import { countObjectives } from './deadlines/read.ts';
import { type ImpactWords, readImpact } from './impact/impact.ts';
import { rounded } from './impact/words.ts';
import { Loop } from './loop.ts';
import type { TrackerPlan } from './plan.ts';
import { type ReplayReport, reportReplays } from './replay/report.ts';
import { countLate, countOpen } from './transactions.ts';

export interface TrackerState {
  /** Increases with every change, and starts over when the process restarts. */
  revision: number;
  pod: string;
  namespaces: Record<string, TrackedNamespace>;
}
export interface TrackedNamespace {
  /** Human-readable reason why the namespace is not up to date. */
  trouble?: string;
  /** The processes that are being folded, by name. */
  processes: Record<string, { generation: number; open: number; late: number }>;
  /** The active policies, by name. `failing` is the error of a recipient that cannot be notified. */
  policies: Record<string, { generation: number; open: number; warning: number; breached: number; failing?: string }>;
  /** Replay resources, by name. */
  replays: Record<string, ReplayReport>;
  /** Why replays cannot proceed, by UID. One that could never be stored is listed only here. */
  blockedReplays?: Record<string, string>;
  /** For example `12 purchase orders of 3 partners wait, oldest 40 min`. */
  impact: ImpactWords;
}

/** Throws if the text is not a valid report. */
export function parseTrackerState(text: string, url: string): TrackerState {
  const state = JSON.parse(text) as Partial<TrackerState> | null;
  if (typeof state?.revision !== 'number' || typeof state.pod !== 'string' || typeof state.namespaces !== 'object')
    throw new Error(`${url}/state answered something that is no report`);
  return state as TrackerState;
}

/** The parts of a namespace's supervisor that the reporter uses. */
interface Tracked {
  readonly namespace: string;
  readonly trouble: string | undefined;
  /** The plan that all rows are based on. */
  readonly inForce: TrackerPlan | undefined;
  readonly failing: ReadonlyMap<string, string>;
  readonly blockedReplays: ReadonlyMap<string, string>;
}

const LOOK_MS = 500;
const FIGURES_MS = 60_000;
/** Problems that clear within this time are not reported. */
const LASTING_MS = 5_000;

type Figures = Awaited<ReturnType<typeof figuresOf>>;

export class Reporter {
  readonly #pod: string;
  readonly #tracked: () => readonly Tracked[];
  readonly #database: () => pg.Pool | undefined;
  readonly #loop: Loop;
  readonly #figures = new Map<string, { at: number; plan: TrackerPlan; figures: Figures }>();
  readonly #troubledSince = new Map<string, number>();
  #state: TrackerState;
  #changed = Promise.withResolvers<void>();

  constructor(pod: string, tracked: () => readonly Tracked[], database: () => pg.Pool | undefined) {
    this.#pod = pod;
    this.#tracked = tracked;
    this.#database = database;
    this.#state = { revision: 1, pod, namespaces: {} };
    // The supervisors already report database outages.
    this.#loop = new Loop(() => this.#look());
  }

  /** Resolves when the revision differs from `after` (which may come from an earlier process), or the signal aborts. */
  async after(after: number, signal: AbortSignal): Promise<TrackerState> {
    const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
    while (this.#state.revision === after && !signal.aborted) await Promise.race([this.#changed.promise, aborted]);
    return this.#state;
  }

  stop(): Promise<void> {
    return this.#loop.stop();
  }

  async #look(): Promise<number> {
    const namespaces: Record<string, TrackedNamespace> = {};
    for (const one of this.#tracked()) namespaces[one.namespace] = await this.#namespace(one);
    if (canonicalJson(namespaces) === canonicalJson(this.#state.namespaces)) return LOOK_MS;
    this.#state = { revision: this.#state.revision + 1, pod: this.#pod, namespaces };
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
    return LOOK_MS;
  }

  async #namespace({ namespace, trouble, inForce, failing, blockedReplays }: Tracked): Promise<TrackedNamespace> {
    const now = performance.now();
    if (trouble === undefined) this.#troubledSince.delete(namespace);
    else if (!this.#troubledSince.has(namespace)) this.#troubledSince.set(namespace, now);
    const lasts = trouble !== undefined && now - this.#troubledSince.get(namespace)! >= LASTING_MS;
    let known = this.#figures.get(namespace);
    const database = this.#database();
    let replays = this.#state.namespaces[namespace]?.replays ?? {};
    try {
      if (inForce && database && (known?.plan !== inForce || now - known.at >= FIGURES_MS)) {
        known = { at: now, plan: inForce, figures: await figuresOf(database, namespace, inForce) };
        this.#figures.set(namespace, known);
      }
      if (database) replays = await reportReplays(database, namespace);
    } catch {
      // Keep the last figures, so that the trouble is still reported while the database is down.
    }
    const { processes = [], sla } = (known && inForce) || {};
    const { open = {}, late = {}, policies = {}, impact = NO_IMPACT } = known?.figures ?? {};
    return {
      ...(lasts && { trouble }),
      processes: Object.fromEntries(
        processes.map(({ name, generation }) => [
          name,
          { generation, open: rounded(open[name] ?? 0), late: rounded(late[name] ?? 0) },
        ]),
      ),
      policies: Object.fromEntries(
        (sla?.policies ?? []).map(({ name, generation }) => {
          const { pending = 0, warning = 0, breached = 0 } = policies[name] ?? {};
          const why = failing.get(name);
          return [
            name,
            {
              generation,
              open: rounded(pending + warning),
              warning: rounded(warning),
              breached: rounded(breached),
              failing: why,
            },
          ];
        }),
      ),
      replays,
      ...(blockedReplays.size > 0 && { blockedReplays: Object.fromEntries(blockedReplays) }),
      impact,
    };
  }
}
const NO_IMPACT: ImpactWords = { integrations: {}, connectors: {} };

async function figuresOf(database: pg.Pool, namespace: string, plan: TrackerPlan) {
  const policies: Record<string, { pending: number; warning: number; breached: number }> = {};
  for (const { policy, counts } of await countObjectives(database, namespace)) {
    const sum = policies[policy] ?? { pending: 0, warning: 0, breached: 0 };
    policies[policy] = {
      pending: sum.pending + counts.Pending,
      warning: sum.warning + counts.Warning,
      breached: sum.breached + counts.Breached,
    };
  }
  return {
    open: await countOpen(database, namespace),
    late: await countLate(database, namespace, Date.now()),
    policies,
    impact: await readImpact(database, namespace, plan),
  };
}
