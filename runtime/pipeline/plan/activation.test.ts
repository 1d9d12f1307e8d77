import { describe, expect, it, onTestFinished } from 'vitest';
import type { MappingPlan, Plan } from '../../plan.ts';
import { activate, NOTHING_IN_FORCE } from './activation.ts';
import { PlanCompiler } from './compiler.ts';

/** An Integration `orders` that reads version `v` of a type, by a mapping whose test passes or does not. */
function planOf(v: number, passes: boolean): Plan {
  const tests = [{ name: 'one', input: {}, expect: passes ? { v } : { v: 'other' } }];
  const parts = {
    [`type${v}`]: { part: 'documentType', name: `order-v${v}`, type: `order.v${v}`, schema: {}, keys: [], rules: [] },
    [`mapping${v}`]: { part: 'mapping', name: 'order-to-erp', expression: `{"v": ${v}}`, tables: {}, tests },
    [`orders${v}`]: {
      ...{ part: 'integration', name: 'orders', state: 'Running' },
      source: { partners: { documentTypes: [`type${v}`] } },
      destinations: [{ name: 'erp', mapping: `mapping${v}`, outcomes: [] }],
    },
  };
  const integrations = { orders: { hash: `orders${v}`, generation: v } };
  return {
    parts,
    index: { namespace: 'test', integrations, partners: {}, holds: [], organization: { identifiers: [] } },
  } as unknown as Plan;
}

it('gives documents to who works here, not to a version of it that was refused', async () => {
  const compiler = new PlanCompiler();
  const first = await activate(compiler, planOf(1, true), NOTHING_IN_FORCE);
  const { inForce, refusals } = await activate(compiler, planOf(2, false), first.inForce);
  expect([...refusals.keys()]).toEqual(['Integration/orders']);
  const readersOf = (type: string) => inForce.subscribers(type, 'partner', 'acme').integrations;
  expect([readersOf('order.v1'), readersOf('order.v2')]).toEqual([['orders'], []]);
});

it('sends no system a null for a document in which the mapping finds nothing', async () => {
  const plan = planOf(1, true);
  Object.assign(plan.parts.mapping1!, { expression: 'order.lines', tests: [] });
  const { inForce } = await activate(new PlanCompiler(), plan, NOTHING_IN_FORCE);
  const erp = inForce.integrations.get('orders')!.destinations.get('erp');
  expect(() => erp!.mapping!.write({ number: 'PO-1' }, {})).toThrow('order-to-erp returned no value');
});

it('lets documents wait for one that never worked here', async () => {
  const { inForce } = await activate(new PlanCompiler(), planOf(1, false), NOTHING_IN_FORCE);
  expect(inForce.integrations.size).toBe(0);
  expect(inForce.subscribers('order.v1', 'partner', 'acme').integrations).toEqual(['orders']);
});

it('lets other work run between compiling one part and the next, and between the tests of mappings', async () => {
  let turn = 0;
  let ticker = setImmediate(function tick() {
    turn++;
    ticker = setImmediate(tick);
  });
  onTestFinished(() => clearImmediate(ticker));
  const plan = planOf(1, true);
  const turns: number[] = [];
  /** Notes the turn of the event loop in which the field is first read. */
  const watch = (holder: object, field: string) => {
    const value = Reflect.get(holder, field);
    const get = () => {
      turns.push(turn);
      Object.defineProperty(holder, field, { value });
      return value;
    };
    Object.defineProperty(holder, field, { get });
  };
  for (const v of [1, 2, 3]) {
    const { parts, index } = planOf(v, true);
    watch(parts[`type${v}`]!, 'schema');
    watch(parts[`mapping${v}`]!, 'expression');
    watch((parts[`mapping${v}`] as MappingPlan).tests[0]!, 'input');
    Object.assign(plan.parts, parts);
    plan.index.integrations[v === 1 ? 'orders' : `orders${v}`] = index.integrations.orders!;
  }
  const { inForce } = await activate(new PlanCompiler(), plan, NOTHING_IN_FORCE);
  expect(inForce.integrations.size).toBe(3);
  expect(new Set(turns).size).toBe(9);
});

describe('where it starts anew, and refuses the newest version', () => {
  /** `passes`: whether the tests of the version before do. */
  const start = (passes: boolean) => {
    const [before, newest] = [planOf(1, passes), planOf(2, false)];
    const orders = { ...newest.index.integrations.orders!, lastGood: before.index.integrations.orders! };
    const plan = { parts: { ...before.parts, ...newest.parts }, index: { ...newest.index, integrations: { orders } } };
    return activate(new PlanCompiler(), plan, NOTHING_IN_FORCE);
  };

  it('has the last good one in force, and still tells of the refusal', async () => {
    const { inForce, refusals } = await start(true);
    expect(inForce.integrations.get('orders')).toMatchObject({ hash: 'orders1', generation: 1 });
    expect(refusals.get('Integration/orders')).toMatchObject({ hash: 'orders2', generation: 2 });
  });

  it('has none in force where none was ever good', async () => {
    const { inForce, refusals } = await start(false);
    expect(inForce.integrations.size).toBe(0);
    expect(refusals.get('Integration/orders')).toMatchObject({ hash: 'orders2', generation: 2 });
  });
});

it('knows a partner that stays on its old version no longer by what moved to another', async () => {
  const [gln, duns] = [
    { scheme: 'GLN', value: '5790000000012' },
    { scheme: 'DUNS', value: '123456789' },
  ];
  const [moved, shared] = [{ apiKey: { secretKeyRef: 'a' } }, { hmac: { secretKeyRef: 'b' } }];
  const planOfPartners = (v: number, partners: Record<string, { identifiers: unknown[]; credentials: unknown[] }>) => {
    const { parts, index } = planOf(v, v === 1);
    const terms = [{ documentType: `type${v}`, mapping: `mapping${v}` }];
    const known = Object.entries(partners).map(([name, one]) => [
      name,
      { part: 'partner', name, ...one, terms: name === 'acme' ? terms : [] },
    ]);
    const entries = known.map(([name]) => [name, { hash: `${name}${v}`, generation: v }]);
    return {
      parts: { ...parts, ...Object.fromEntries(known.map(([name, part]) => [`${name}${v}`, part])) },
      index: { ...index, partners: Object.fromEntries(entries) },
    } as unknown as Plan;
  };
  const first = planOfPartners(1, {
    acme: { identifiers: [gln, duns], credentials: [moved, shared] },
    bolt: { identifiers: [], credentials: [shared] },
  });
  const second = planOfPartners(2, {
    acme: { identifiers: [duns], credentials: [shared] },
    bolt: { identifiers: [gln], credentials: [moved, shared] },
  });
  const compiler = new PlanCompiler();
  const before = await activate(compiler, first, NOTHING_IN_FORCE);
  const { inForce, refusals } = await activate(compiler, second, before.inForce);
  expect([...refusals.keys()]).toContain('Partner/acme');
  expect(inForce.partners.get('acme')).toMatchObject({
    generation: 1,
    plan: { identifiers: [duns], credentials: [shared] },
  });
  expect(inForce.partners.get('bolt')?.plan).toMatchObject({ identifiers: [gln], credentials: [moved, shared] });
});
