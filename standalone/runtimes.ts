/**
 * The runtimes of `crossdock dev`, as many as it has cores for: like pods of one RuntimePool they take what waits in the same queues. The first
 * one receives what is posted. What they tell of themselves is told as one.
 */
import { availableParallelism } from 'node:os';
import type { RootKey, RootState, RuntimeState } from '../runtime/state.ts';
import { startAdmin } from '../runtime/telemetry/admin.ts';
import type { Log } from '../runtime/telemetry/log.ts';
import { textOfAll } from '../runtime/telemetry/metrics.ts';
import { type ApartOptions, type RuntimeApart, startRuntimeApart } from './runtime-apart.ts';

/** On two cores, two move a third more than one: while one waits, the other works. Further ones have a core for themselves, and leave the broker as much. */
const LEAST = 2;
const CORES_PER_RUNTIME = 2;
/** Each takes some 100 MB, and the broker is what they wait for then. */
const MOST = 4;

export const runtimesFor = (cores = availableParallelism()): number =>
  Math.min(cores, MOST, Math.max(LEAST, Math.floor(cores / CORES_PER_RUNTIME)));

export interface Runtimes extends Pick<RuntimeApart, 'state' | 'useSecrets' | 'apply' | 'stop'> {
  readonly httpPort: number;
  /** Health and metrics. */
  readonly adminPort: number;
}
type At = { host: string; port: number };

/** Rejects with what keeps one of them from starting. `otherMetrics` gives an exposition that is served after theirs. */
export async function startRuntimes(
  count: number,
  { http, admin, pod, ...options }: Omit<ApartOptions, 'http'> & { http: At; admin: At },
  log: Log,
  otherMetrics: () => Promise<string>,
): Promise<Runtimes> {
  const all = await Promise.all(
    Array.from({ length: count }, (_, i) =>
      startRuntimeApart({ ...options, ...(i === 0 ? { pod, http } : { pod: `${pod}-${i + 1}` }) }, log),
    ),
  );
  const health = () => Promise.all(all.map((each) => each.health()));
  const server = await startAdmin({
    ...admin,
    async ready() {
      const reasons = [...new Set((await health()).flatMap(({ unready }) => unready))];
      return { ok: reasons.length === 0, reasons };
    },
    metrics: {
      text: async () => (await textOfAll((await health()).map(({ metrics }) => metrics))) + (await otherMetrics()),
    },
  });
  const each = async (work: (runtime: RuntimeApart) => Promise<void>) => {
    await Promise.all(all.map(work));
  };
  return {
    httpPort: all[0]!.httpPort!,
    adminPort: server.port,
    get state() {
      return togetherOf(all.map(({ state }) => state));
    },
    useSecrets: (secrets) => each((runtime) => runtime.useSecrets(secrets)),
    apply: (plan) => each((runtime) => runtime.apply(plan)),
    async stop() {
      await server.stop();
      await each((runtime) => runtime.stop());
    },
  };
}

/** Of each root what is worst, so that trouble of one runtime is not hidden behind the others. */
export function togetherOf(states: readonly RuntimeState[]): RuntimeState {
  const [first, ...others] = states as [RuntimeState, ...RuntimeState[]];
  const roots = { ...first.roots };
  for (const { roots: more } of others)
    for (const [key, root] of Object.entries(more) as [RootKey, RootState][]) {
      const known = roots[key];
      if (!known || trouble(root) > trouble(known)) roots[key] = root;
    }
  return { ...first, roots };
}

function trouble({ rejected, state, health, blocked, lastError }: RootState): number {
  if (rejected) return 5;
  if (state === 'Failed') return 4;
  if (health === 'Degraded') return 3;
  if (blocked) return 2;
  return lastError ? 1 : 0;
}
