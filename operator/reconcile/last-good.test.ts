import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadFolder } from '../../crds/folder.ts';
import type { Resource } from '../../crds/generated/types.ts';
import { canonicalJson } from '../../runtime/canonical.ts';
import type { ConnectorPlan, IntegrationPlan, Part, PartnerPlan, PlanIndex } from '../../runtime/plan.ts';
import { closure } from '../../runtime/published.ts';
import { hashOf } from '../translate/parts.ts';
import { translateNamespace } from '../translate/translate.ts';
import type { Translation } from '../translate/translation.ts';
import { worldOf } from '../translate/world.ts';
import { entriesOf, type InForce, mappingsOf, nextPlan, oversizedRoots } from './last-good.ts';

const connector = (name: string): ConnectorPlan => ({ part: 'connector', name, timeoutMs: 1, concurrency: 1 });
function root(name: string, generation: number, connectorName = 'erp'): Translation {
  const needed = connector(connectorName);
  const plan = {
    part: 'integration',
    name,
    source: {},
    destinations: [{ name: 'erp', system: { connector: hashOf(needed) }, outcomes: [] }],
  } as unknown as IntegrationPlan;
  const parts: Record<string, Part> = { [hashOf(plan)]: plan, [hashOf(needed)]: needed };
  return { kind: 'Integration', name, generation, conditions: [], findings: [], plan: { hash: hashOf(plan), parts } };
}
const broken = (name: string, generation: number): Translation => ({
  kind: 'Integration',
  name,
  generation,
  conditions: [],
  findings: [],
});
function translated(...translations: Translation[]) {
  const good = translations.filter(({ plan }) => plan);
  const index: PlanIndex = {
    namespace: 'n',
    integrations: Object.fromEntries(
      good.map(({ name, generation, plan }) => [name, { hash: plan!.hash, generation }]),
    ),
    partners: {},
    holds: [],
    organization: { identifiers: [] },
  };
  return {
    translations,
    index,
    parts: Object.assign({}, ...good.map(({ plan }) => plan!.parts)) as Record<string, Part>,
  };
}
const inForce = (...translations: Translation[]) => {
  const plan = nextPlan(translated(...translations), undefined);
  return { index: plan.index, texts: plan.texts };
};

test('a broken root keeps its entry of before with every part that it needs; the others move on', () => {
  const before = inForce(root('a', 1), root('b', 1));
  const next = nextPlan(translated(broken('a', 2), root('b', 2, 'other')), before);
  expect(next.kept).toEqual(['Integration/a']);
  expect(next.index.integrations.a).toEqual(before.index.integrations.a);
  expect(next.index.integrations.b?.generation).toBe(2);
  const a = root('a', 1);
  expect([...next.texts.keys()]).toEqual(expect.arrayContaining(Object.keys(a.plan!.parts)));
  expect(next.texts.get(hashOf(connector('erp')))).toBe(canonicalJson(connector('erp')));
});

test('a root whose resource is gone has no entry, and its parts are not needed', () => {
  const next = nextPlan(translated(root('b', 1, 'other')), inForce(root('a', 1), root('b', 1, 'other')));
  expect(Object.keys(next.index.integrations)).toEqual(['b']);
  expect(next.texts.size).toBe(2);
  expect(next.kept).toEqual([]);
});

test('a root that was never good, or whose last good part is lost, has none', () => {
  expect(nextPlan(translated(broken('a', 1)), undefined).index.integrations).toEqual({});
  const { index } = inForce(root('a', 1));
  expect(nextPlan(translated(broken('a', 2)), { index, texts: new Map() }).index.integrations).toEqual({});
});

test('a plan with too long a part keeps the last good one', () => {
  const long = root('a', 2, 'x'.repeat(5_000));
  const oversized = oversizedRoots(translated(long, root('b', 1)), 1_000);
  expect([...oversized]).toEqual(['Integration/a']);
  expect(nextPlan(translated(long), inForce(root('a', 1)), oversized).index.integrations.a?.generation).toBe(1);
});

test('an identifier that moves away from a Partner whose new version is broken belongs to the other alone, also when that breaks', () => {
  const [moved, left] = ['5790000000012', '5790000000029'].map((value) => ({ scheme: 'GLN', value }));
  const partner = (name: string, ...identifiers: unknown[]): Resource =>
    ({ kind: 'Partner', metadata: { name, namespace: 'n', generation: 1 }, spec: { identifiers } }) as Resource;
  const lacking = { calendar: { timeZone: 'Mars/Olympus' } };
  const broken = ({ spec, ...rest }: Resource) => ({ ...rest, spec: { ...spec, ...lacking } }) as Resource;
  const index = (before: InForce | undefined, ...resources: Resource[]) =>
    nextPlan(translateNamespace({ namespace: 'n', resources, secrets: {}, configMaps: {} }), before);
  const known = ({ index, texts }: InForce) =>
    Object.values(index.partners).map(({ hash }) =>
      (JSON.parse(texts.get(hash)!) as PartnerPlan).identifiers.map(({ value }) => value),
    );
  const first = index(undefined, partner('a', moved, left), partner('b', { scheme: 'GLN', value: '1' }));
  const second = index(first, broken(partner('a', left)), partner('b', moved));
  expect(second.kept).toEqual(['Partner/a']);
  expect(known(second)).toEqual([[left!.value], [moved!.value]]);
  const third = index(second, broken(partner('a', left)), broken(partner('b', moved)));
  expect(third.kept).toEqual(['Partner/a', 'Partner/b']);
  expect(known(third)).toEqual([[left!.value], [moved!.value]]);
  expect(third.texts.size).toBe(2);
});

test('so does an HTTP path that moves away from an Integration', () => {
  const served = (name: string, generation: number, path: string) => {
    const made = root(name, generation);
    const plan = {
      ...made.plan!.parts[made.plan!.hash],
      source: { http: { path }, documentType: 't' },
    } as IntegrationPlan;
    return { ...made, plan: { hash: hashOf(plan), parts: { ...made.plan!.parts, [hashOf(plan)]: plan } } };
  };
  const before = inForce(served('a', 1, '/orders'), served('b', 1, '/b'), served('c', 1, '/c'));
  const { index, texts } = nextPlan(translated(broken('a', 2), served('b', 2, '/orders'), broken('c', 2)), before);
  const sources = Object.values(index.integrations).map(({ hash }) => JSON.parse(texts.get(hash)!).source);
  expect(sources.map(({ http }) => http?.path)).toEqual([undefined, '/orders', '/c']);
  expect(index.integrations.c).toEqual(before.index.integrations.c);
});

test('a change of tested Mappings keeps what worked before at hand, until a runtime has taken it', () => {
  const mapped = (generation: number, expression: string): Translation => {
    const made = root('a', generation);
    const { [made.plan!.hash]: plain, ...needed } = made.plan!.parts;
    const tests = [{ name: 't', input: {}, expect: {} }];
    const mapping = { part: 'mapping', name: 'm', expression, tables: {}, tests } as unknown as Part;
    const plan = { ...plain, source: { mapping: hashOf(mapping) } } as IntegrationPlan;
    const parts = { ...needed, [hashOf(mapping)]: mapping, [hashOf(plan)]: plan };
    return { ...made, plan: { hash: hashOf(plan), parts } };
  };
  const [first, second, third] = [mapped(1, '1'), mapped(1, '2'), mapped(2, '3')];
  const entry = ({ generation, plan }: Translation) => ({ hash: plan!.hash, generation });
  const next = (translation: Translation, before: InForce, working: Translation) =>
    nextPlan(translated(translation), before, new Set(), (_, hash) => hash === working.plan!.hash);
  const refused = next(second, inForce(first), first);
  expect(refused.index.integrations.a).toEqual({ ...entry(second), lastGood: entry(first) });
  expect([...refused.texts.keys()]).toEqual(expect.arrayContaining(Object.keys(first.plan!.parts)));
  expect(next(second, refused, second).index).toEqual(refused.index);
  expect(next(third, refused, first).index.integrations.a?.lastGood).toEqual(entry(first));
  expect(next(third, refused, second).index.integrations.a?.lastGood).toEqual(entry(second));
  expect(next(first, refused, first).index.integrations.a).toEqual(entry(first));
  const broke = next(broken('a', 3), refused, first);
  expect(broke.index).toEqual(refused.index);
  expect(broke.texts).toEqual(refused.texts);
});

test('names of users are only names', () => {
  const before = inForce(root('constructor', 1));
  expect(nextPlan(translated(broken('toString', 1), broken('constructor', 2)), before).kept).toEqual([
    'Integration/constructor',
  ]);
});

test('of an example the plan has just the parts that its roots reach, and the Mappings are those that its texts name', async () => {
  const folder = join(import.meta.dirname, '../../examples/inbound-distribution');
  const translation = translateNamespace(worldOf(await loadFolder(folder)));
  const { index, texts } = nextPlan(translation, undefined);
  const entries = entriesOf(index);
  const roots = Object.values(entries).map(({ hash }) => hash);
  expect(new Set(texts.keys())).toEqual(closure(roots, (hash) => texts.get(hash)));
  const sorted = (names: Map<string, string[]>) => [...names].map(([root, each]) => [root, each.toSorted()]);
  const named = mappingsOf(entries, texts, translation.translations);
  expect([...named.values()].flat().length).toBeGreaterThan(5);
  expect(sorted(named)).toEqual(sorted(mappingsOf(entries, texts, [])));
});

test('keys are needed by the processes in force: a broken one asks for what it did before, or for nothing', () => {
  const wrong: Translation = { ...broken('inbound', 2), kind: 'BusinessProcess' };
  const process = {
    name: 'inbound',
    keyName: 'order',
    documents: [{ type: 'order.v1' }, { type: 'invoice.v1', withoutKey: 'Pass' }],
    milestones: ['order.v1', 'invoice.v1', 'notice.v1'].map((type) => ({ document: { type } })),
    matches: [],
  };
  const good = nextPlan(translated({ ...wrong, process } as unknown as Translation), undefined);
  const needed = [{ key: 'order', process: 'inbound' }];
  expect(good.index.neededKeys).toEqual({ 'order.v1': needed, 'notice.v1': needed });
  expect(nextPlan(translated(wrong), good).index).toEqual(good.index);
  expect(nextPlan(translated(wrong), undefined).index.neededKeys).toBeUndefined();
  expect(nextPlan(translated(), good).index.neededKeys).toBeUndefined();
});
