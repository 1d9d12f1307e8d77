/** Business processes in PostgreSQL: whatever came in whatever batches, rows are what the pure fold says, and folding again changes none. */
import fc from 'fast-check';
import type pg from 'pg';
import { expect, it } from 'vitest';
import { objectivesOf, watchOf } from '../../tracker/deadlines/objective.ts';
import { countObjectives, readObjectives } from '../../tracker/deadlines/read.ts';
import type { ProcessPlan, SlaPlan } from '../../tracker/plan.ts';
import type { Fact } from '../../tracker/process/facts.ts';
import { foldTransaction } from '../../tracker/process/fold.ts';
import { Processes } from '../../tracker/process/processes.ts';
import { invoice, KEY, lives, notice, order, PROCESS, receipt, response } from '../../tracker/process/test-support.ts';
import { Vigil } from '../../tracker/process/whose.ts';
import { countTransactions, readExceptions, readTransactions } from '../../tracker/transactions.ts';
import { told, writer } from './documents.ts';
import { entry, log, until, withDatabase } from './support.ts';

let database: pg.Pool;
withDatabase((opened) => {
  database = opened;
});

const settled = (namespace: string, processes: Processes) =>
  until('all folded', async () => {
    // Before the question: what it touches is there by then.
    if (!processes.adopted) return false;
    const { rowCount } = await database.query('select from touched where namespace = $1', [namespace]);
    return rowCount === 0;
  });
async function running(namespace: string, plan: ProcessPlan, work: () => Promise<void>, sla?: SlaPlan): Promise<void> {
  const processes = new Processes({ namespace, database, log });
  processes.use({ processes: [plan], ...(sla && { sla }) });
  try {
    await work();
    await settled(namespace, processes);
  } finally {
    await processes.stop();
  }
  expect(processes.trouble).toBeUndefined();
}
async function expectRows(namespace: string, facts: readonly Fact[]): Promise<void> {
  for (const key of [KEY, 'PO-2']) {
    const expected = foldTransaction(PROCESS, key, facts);
    const [transaction] = await readTransactions(database, namespace, key);
    const exceptions = await readExceptions(database, namespace, { key, closed: true });
    const { exceptions: wanted = [], ...rest } = expected ?? {};
    expect(transaction).toEqual(expected && { process: 'inbound', ...rest });
    const byId = (a: { id: string; openedAt: number }, b: { id: string; openedAt: number }) =>
      a.id < b.id ? -1 : a.id > b.id ? 1 : a.openedAt - b.openedAt;
    expect(exceptions.map(({ process: _, key: __, partners: ___, ...one }) => one).sort(byId)).toEqual(
      [...wanted].sort(byId),
    );
  }
}

const HOUR = 3_600_000;
const objective = { clock: 'Elapsed', calendar: 'Partner', severity: 'Warning', warnAt: 50 } as const;
/** Deadlines that passed long ago and such as are long ahead, for documents of 1970. */
const SLA: SlaPlan = {
  policies: [
    {
      name: 'response',
      generation: 1,
      process: 'inbound',
      objectives: [
        { ...objective, name: 'Confirmed', to: 'Confirmed', within: { from: 'Released', ms: 1 } },
        { ...objective, name: 'Received', to: 'Received', within: { from: 'Shipped', ms: 9e11 * 3 } },
        {
          ...objective,
          name: 'Expected',
          to: 'Shipped',
          before: { type: 'order.v1', field: '/expectedDelivery', byMs: HOUR },
        },
      ],
      notify: [],
    },
  ],
  calendars: {},
  partners: {},
};
async function expectObjectives(namespace: string, facts: readonly Fact[]): Promise<void> {
  const all = [];
  for (const key of [KEY, 'PO-2']) {
    const state = foldTransaction(PROCESS, key, facts);
    const wanted = state ? objectivesOf(watchOf(SLA), PROCESS, state, facts, Date.now()) : [];
    const found = await readObjectives(database, namespace, key);
    const byName = (a: { objective: string }, b: { objective: string }) => (a.objective < b.objective ? -1 : 1);
    expect(found.sort(byName)).toEqual(wanted.sort(byName));
    all.push(...wanted);
  }
  const counted = await countObjectives(database, namespace);
  const states = counted.flatMap(({ objective: name, counts }) =>
    Object.entries(counts).flatMap(([state, n]) => (n > 0 ? [`${name} ${state} ${n}`] : [])),
  );
  const wanted = Map.groupBy(all, ({ objective: name, state }) => `${name} ${state}`);
  expect(states.sort()).toEqual([...wanted].map(([name, own]) => `${name} ${own.length}`).sort());
}

let runs = 0;
it('rows are what the fold says of all documents, whatever came first', async () => {
  const shuffled = lives.chain((facts) => {
    const items = facts.flatMap((fact) => {
      const { entries, payload } = told(fact);
      return [...entries, payload];
    });
    return fc.tuple(fc.constant(facts), fc.shuffledSubarray(items, { minLength: items.length }));
  });
  await fc.assert(
    fc.asyncProperty(shuffled, async ([facts, items]) => {
      const namespace = `p${runs++}`;
      const write = writer(database, namespace);
      await running(
        namespace,
        PROCESS,
        async () => {
          for (const item of items) await write(item);
        },
        SLA,
      );
      await expectRows(namespace, facts);
      await expectObjectives(namespace, facts);
    }),
    { numRuns: 25 },
  );
});

it('an order that is routed but not yet delivered belongs to its partner, not to another who names it', async () => {
  const namespace = 'held';
  const write = writer(database, namespace);
  const held = order([40]);
  const foreign = { ...notice('S', [[1, 40]]), source: 'partner/globex' };
  const routed = entry(held.id, 'order', 'Routed', {
    ...{ type: held.type, origin: 'system', source: 'erp', at: held.at, destinations: ['supplier'] },
    detail: { 'mapping/supplier': 'to-850@1', 'partner/supplier': 'acme' },
  });
  await running(namespace, PROCESS, async () => {
    for (const { entries, payload } of [held, foreign].map(told))
      for (const item of [...entries, payload]) await write(item);
    await write(routed);
  });
  const [transaction] = await readTransactions(database, namespace, KEY);
  expect(transaction).toMatchObject({
    partners: ['acme'],
    problems: [`notice.v1 ${foreign.id} does not count: it is from globex, but the order went to acme`],
  });
  expect(transaction?.milestones.find(({ name }) => name === 'Shipped')?.state).toBe('Open');
});

it.each([
  ['waits in its inbox', undefined, []],
  ['could not be routed', 'ReferenceDataMissing', []],
  ['was refused by a system', 'BusinessRejected', ['globex']],
] as const)('an order that %s, and a notice by some partner', async (what, errorClass, partners) => {
  const namespace = what.replaceAll(' ', '-');
  const write = writer(database, namespace);
  const stuck = order([40]);
  const about = { type: stuck.type, origin: 'system', source: 'erp', at: stuck.at } as const;
  const own = told(stuck);
  const other = told({ ...notice('S', [[1, 40]]), source: 'partner/globex' });
  await running(namespace, PROCESS, async () => {
    await write({ ...own.entries[0]!, subscribers: ['order'] });
    if (errorClass) {
      await write(entry(stuck.id, 'order', 'Routed', { ...about, destinations: ['supplier'] }));
      const error = { class: errorClass, code: 'some', message: 'it failed' };
      await write(entry(stuck.id, 'order/supplier', 'DeadLettered', { ...about, error }));
    }
    for (const item of [own.payload, ...other.entries, other.payload]) await write(item);
  });
  expect(await readTransactions(database, namespace, KEY)).toMatchObject([{ partners }]);
});

it('a process that comes later, changes or goes is folded from what is there; the same again gives the same rows', async () => {
  const namespace = 'later';
  const facts = [
    order([40]),
    response(),
    notice('S', [[1, 40]]),
    receipt('S', [[1, 38, 2]]),
    invoice([[1, 40]], '2.60'),
  ];
  const write = writer(database, namespace);
  for (const fact of facts) {
    const { entries, payload } = told(fact);
    for (const item of [...entries, payload]) await write(item);
  }
  await running(namespace, PROCESS, async () => {});
  await expectRows(namespace, facts);
  const [first] = await countTransactions(database, namespace, 0);
  expect(first).toMatchObject({ process: 'inbound', open: 1, complete: 0, late: 0 });
  expect(first?.exceptions).toEqual({ Damaged: 1, Price: 1, InvoicedTooMuch: 1 });
  expect(first?.milestones[0]).toEqual({ name: 'Released', reached: 1 });
  const [overdue] = await countTransactions(database, namespace, Date.now());
  expect(overdue?.late).toBe(1);

  await database.query('delete from process_plans where namespace = $1', [namespace]);
  await running(namespace, PROCESS, async () => {});
  await expectRows(namespace, facts);

  const lenient: ProcessPlan = { ...PROCESS, generation: 2, matches: [], milestones: PROCESS.milestones.slice(0, 2) };
  await running(namespace, lenient, async () => {});
  expect(await readTransactions(database, namespace, KEY)).toMatchObject([{ state: 'Complete' }]);
  expect(await readExceptions(database, namespace, { closed: true })).toEqual([]);

  await running(namespace, { ...PROCESS, name: 'other' }, async () => {});
  expect((await readTransactions(database, namespace, KEY)).map(({ process }) => process)).toEqual(['other']);
});

it('of two trackers one folds: with the plan that came last, by the newer version, and whoever is left', async () => {
  const namespace = 'two';
  const write = writer(database, namespace);
  const tell = async (fact: Fact) => {
    const { entries, payload } = told(fact);
    for (const item of [payload, ...entries]) await write(item);
  };
  /** `looks` tells how often it has asked the database for a connection: one that may not fold does so only to look whether it may. */
  const start = (plan: ProcessPlan) => {
    let looks = 0;
    const connect = (...args: Parameters<pg.Pool['connect']>) => {
      looks++;
      return database.connect(...args);
    };
    const own: pg.Pool = Object.assign(Object.create(database), { connect });
    const processes = new Processes({ namespace, database: own, log });
    processes.use({ processes: [plan] });
    return Object.assign(processes, { looks: () => looks });
  };
  const lenient: ProcessPlan = { ...PROCESS, generation: 2, matches: [], milestones: PROCESS.milestones.slice(0, 2) };
  const isTouched = async () =>
    (await database.query('select from touched where namespace = $1', [namespace])).rowCount !== 0;
  const leavesItAlone = async (processes: ReturnType<typeof start>) => {
    await until('it lets go', () => !processes.adopted);
    const before = processes.looks();
    await until('it looked again and again', () => processes.looks() > before + 3);
    expect([processes.adopted, await isTouched()]).toEqual([false, true]);
  };

  const first = start(PROCESS);
  await tell(order([40]));
  await settled(namespace, first);
  const second = start(lenient);
  await settled(namespace, second);
  await second.stop();
  await tell(response());
  await leavesItAlone(first);
  first.use({ processes: [lenient] });
  await settled(namespace, first);
  expect(await readTransactions(database, namespace, KEY)).toMatchObject([{ state: 'Complete' }]);
  await first.stop();

  await database.query('update process_plans set version = 1000 where namespace = $1', [namespace]);
  const older = start(PROCESS);
  await tell(invoice([[1, 50]]));
  await leavesItAlone(older);
  await older.stop();

  const vigil = new Vigil();
  const client = await database.connect();
  const isOver = () => vigil.isOver(client, namespace);
  const looks = async () => {
    for (let n = 0; n < 1_000; n++) if (await isOver()) return n;
    return Number.POSITIVE_INFINITY;
  };
  try {
    expect(await looks()).toBeGreaterThan(50);
    // Somebody is there: also where nothing happens, what is touched goes.
    for (let n = 0; n < 200; n++) {
      await client.query('delete from touched where namespace = $1', [namespace]);
      expect(await isOver()).toBe(false);
    }
    expect(await looks()).toBeGreaterThan(50);
  } finally {
    client.release();
  }
});
