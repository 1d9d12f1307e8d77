/** Activates a plan. Each root is activated independently, and an invalid one stays on its last good version. */
import { withoutMoved } from '../../identity.ts';
import { othersTurn } from '../../mapping/lookups.ts';
import { runMappingTests } from '../../mapping/tests.ts';
import type { PartHash, Plan } from '../../plan.ts';
import type { FailedTest, RootKey, RootKind } from '../../state.ts';
import { subscribersOf } from '../../subscribers.ts';
import type { InForce } from '../environment.ts';
import type { CompiledIntegration, CompiledMapping, CompiledPartner, CompiledTable } from './compiled.ts';
import type { Outcome, PlanCompiler } from './compiler.ts';
import { Holds } from './holds.ts';

type CompiledRoot = CompiledIntegration | CompiledPartner | CompiledTable;

/** A newer version of a root that was refused. */
export interface Refusal {
  hash: PartHash;
  generation: number;
  message: string;
  failedTests: FailedTest[];
}
export interface Activation {
  inForce: InForce;
  refusals: Map<RootKey, Refusal>;
}

export const NOTHING_IN_FORCE: InForce = {
  integrations: new Map(),
  partners: new Map(),
  tables: new Map(),
  organization: { identifiers: [] },
  pods: {},
  neededKeys: {},
  holds: new Holds([]),
  subscribers: () => ({ integrations: [], queues: [] }),
};

export async function activate(compiler: PlanCompiler, plan: Plan, before: InForce): Promise<Activation> {
  await compiler.prepare(plan);
  const compiled = compiler.compile(plan);
  const refusals = new Map<RootKey, Refusal>();
  const tested = new Map<CompiledMapping, Promise<FailedTest[]>>();
  const testsOf = (mapping: CompiledMapping) => {
    const known = tested.get(mapping) ?? testsInTurn(mapping);
    tested.set(mapping, known);
    return known;
  };
  const choose = async <T extends CompiledRoot>(
    kind: RootKind,
    outcomes: Map<string, Outcome<T>>,
    last: ReadonlyMap<string, T>,
    mappingsOf: (value: T) => CompiledMapping[],
  ) => {
    const tests = async (value: T) => (await Promise.all(mappingsOf(value).map(testsOf))).flat();
    const chosen = new Map<string, T>();
    for (const [name, newest] of outcomes) {
      const previous = last.get(name);
      const refusal = await refusalOf(newest, previous, tests);
      if (refusal) refusals.set(`${kind}/${name}`, refusal);
      const value = !refusal && newest.ok ? newest.value : (previous ?? (await lastGoodOf(newest, tests)));
      if (value) chosen.set(name, value);
    }
    return chosen;
  };
  const integrations = await choose('Integration', compiled.integrations, before.integrations, (integration) =>
    present([
      integration.source.mapping,
      ...[...integration.destinations.values()].flatMap((d) => [d.mapping, d.reply?.mapping]),
    ]),
  );
  const partners = await choose('Partner', compiled.partners, before.partners, (partner) =>
    present(partner.terms.map((terms) => terms.mapping)),
  );
  leaveMoved(integrations, (name) => refusals.has(`Integration/${name}`));
  leaveMoved(partners, (name) => refusals.has(`Partner/${name}`));
  const tables = await choose('ReferenceTable', compiled.tables, before.tables, () => []);
  return {
    refusals,
    inForce: {
      integrations,
      partners,
      tables,
      organization: plan.index.organization,
      pods: plan.index.pods ?? {},
      neededKeys: plan.index.neededKeys ?? {},
      holds: new Holds(plan.index.holds),
      subscribers: subscribersOf(plan, integrations),
    },
  };
}

/** A mapping's first evaluation is slow, because V8 compiles its code only then. */
async function testsInTurn({ plan, test }: CompiledMapping): Promise<FailedTest[]> {
  if (plan.tests.length > 0) await othersTurn();
  return runMappingTests(plan, test);
}

/**
 * Removes from roots on an older version the unique values (identifiers, keys, paths) that have moved to another root.
 */
function leaveMoved<T extends CompiledIntegration | CompiledPartner>(
  roots: Map<string, T>,
  isOlder: (name: string) => boolean,
): void {
  const plans = [...roots.values()].map(({ plan }) => plan);
  const { older = [], current = [] } = Object.groupBy(plans, ({ name }) => (isOlder(name) ? 'older' : 'current'));
  for (const plan of withoutMoved(older, current)) {
    // Copy the descriptors, to preserve getters.
    const compiled = Object.getOwnPropertyDescriptors(roots.get(plan.name)!);
    roots.set(plan.name, Object.defineProperties({}, { ...compiled, plan: { value: plan, enumerable: true } }) as T);
  }
}

const present = <T>(values: (T | undefined)[]): T[] => values.filter((value) => value !== undefined);

/** A newly started runtime has no active version to keep, so it uses the last good version from the plan. */
async function lastGoodOf<T extends CompiledRoot>(
  newest: Outcome<T>,
  tests: (value: T) => Promise<FailedTest[]>,
): Promise<T | undefined> {
  const older = newest.lastGood?.();
  return older?.ok && !(await refusalOf(older, undefined, tests)) ? older.value : undefined;
}

async function refusalOf<T extends CompiledRoot>(
  outcome: Outcome<T>,
  previous: T | undefined,
  tests: (value: T) => Promise<FailedTest[]>,
): Promise<Refusal | undefined> {
  if (!outcome.ok)
    return { hash: outcome.hash, generation: outcome.generation, message: outcome.error.message, failedTests: [] };
  const { hash, generation } = outcome.value;
  if (previous?.hash === hash) return undefined;
  const failedTests = await tests(outcome.value);
  const first = failedTests[0];
  if (!first) return undefined;
  const more = failedTests.length > 1 ? ` (and ${failedTests.length - 1} more)` : '';
  const message = `Mapping ${first.mapping}, test "${first.test}": ${first.message}${more}`;
  return { hash, generation, message, failedTests };
}
