import fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { compileExpression } from './compile.ts';
import { withRows } from './lookups.ts';
import type { Table } from './mapping.ts';
import { isDate, isValid, tableOf } from './tables.ts';

it('gives the row whose time the date is in, both bounds and all of the last day included', () => {
  const rates = tableOf({
    part: 'table',
    name: 'rates',
    key: ['currency'],
    validity: { from: 'since', to: 'until' },
    rows: [
      { currency: 'USD', n: 1, since: '', until: '2026-03-31' },
      { currency: 'USD', n: 2, since: '2026-04-01', until: '2026-04-30' },
      { currency: 'USD', n: 3, since: '2026-06-01' },
    ],
  });
  const at = (date: string) => (rates.get(['USD'], date) as { n: number } | undefined)?.n;
  expect(['1999-01-01', '2026-03-31', '2026-03-31T23:59:59Z', '2026-04-01', '2026-04-30T08:00:00Z'].map(at)).toEqual([
    1, 1, 1, 2, 2,
  ]);
  expect(['2026-05-01', '2026-05-31'].map(at)).toEqual([undefined, undefined]);
  expect(['2026-06-01', '2999-01-01'].map(at)).toEqual([3, 3]);
  expect(rates.get(['CHF'], '2026-04-01')).toBe(undefined);
});

it.each([
  ['2026-03-31', 1],
  ['2026-04-01', 2],
  ['2026-03-31T23:59:59Z', 1],
  ['2026-04-01T00:30:00+02:00', 1],
  ['2026-04-01T00:30:00', 2],
  ['2026-04-01 00:30:00', 2],
  ['2026-04-01 00:30:00+0200', 1],
  ['2026-03', 1],
])('where bounds are moments, %s is in period %i', (date, n) => {
  const rates = tableOf({
    part: 'table',
    name: 'rates',
    key: ['currency'],
    validity: { from: 'since', to: 'until' },
    rows: [
      { currency: 'USD', n: 1, until: '2026-03-31T23:59:59Z' },
      { currency: 'USD', n: 2, since: '2026-04-01T00:00:00Z' },
    ],
  });
  expect(rates.get(['USD'], date)).toMatchObject({ n });
});

it('takes months, days and moments as people and databases write them for dates, and nothing else', () => {
  const dates = ['2026-03', '2026-03-31', '2026-03-31 10:00', '2026-03-31T10:00:00.5Z', '2026-03-31 10:00:00+0200'];
  expect(dates.filter((date) => !isDate(date))).toEqual([]);
  expect(['2026', '31.03.2026', '2026-13', '2026-3-1', '2026-03-31 noon', 20260331].filter(isDate)).toEqual([]);
});

it('finds no row by a value that it does not have', () => {
  const items = tableOf({ part: 'table', name: 'items', key: ['sku'], rows: [{ sku: '1' }, { sku: '2', gtin: '3' }] });
  expect(items.find({ gtin: 'undefined' })).toEqual([]);
});

it('of periods that follow one another, exactly one holds at any day', () => {
  const day = (n: number) => new Date(Date.UTC(2026, 0, 1 + n)).toISOString().slice(0, 10);
  fc.assert(
    fc.property(
      fc.uniqueArray(fc.integer({ min: 1, max: 300 }), { minLength: 1 }),
      fc.integer({ min: 0, max: 320 }),
      (cuts, n) => {
        const sorted = [...cuts].sort((a, b) => a - b);
        const rows = [
          ...sorted.map((cut, i) => ({ from: i ? day(sorted[i - 1]! + 1) : '', to: day(cut) })),
          { from: day(sorted.at(-1)! + 1), to: '' },
        ];
        expect(rows.filter((row) => isValid(row, { from: 'from', to: 'to' }, day(n)))).toHaveLength(1);
      },
    ),
  );
});

describe('lookups by more sets of columns than a table keeps indexes for', () => {
  const columns = [...'abcdefghij'];
  const wide = (length: number) => {
    const rows = Array.from({ length }, (_, i) => Object.fromEntries(columns.map((column) => [column, i])));
    return tableOf({ part: 'table', name: 'wide', key: ['a'], rows });
  };
  /** A lookup of row 7 by each of the 1,023 sets of columns. */
  const keys = Array.from({ length: 1_023 }, (_, set) =>
    Object.fromEntries(columns.filter((_, i) => (set + 1) & (1 << i)).map((column) => [column, 7])),
  );
  const lookUp = (table: Table, input: unknown) => {
    const expression = compileExpression('$sum(keys.$reference("wide", $, {"a": 0}).a)', 'test');
    return withRows(() => expression.evaluate({ keys: input }, { tables: { wide: table } }));
  };

  it('find their rows', async () => {
    expect(await lookUp(wide(10), [...keys, ...keys])).toBe(2 * 1_023 * 7);
  });

  it('count against the budget, because they build indexes again', async () => {
    await expect(lookUp(wide(3_000), keys)).rejects.toMatchObject({ code: 'budget.exceeded' });
  });

  it('let other work run between first builds of indexes', async () => {
    const table = wide(100_000);
    let turn = 0;
    let ticker = setImmediate(function tick() {
      turn++;
      ticker = setImmediate(tick);
    });
    onTestFinished(() => clearImmediate(ticker));
    /** The turn of the event loop in which each key was first found. */
    const turns = new Map<string, number>();
    const find: Table['find'] = (key) => {
      const found = table.find(key);
      if (!turns.has(JSON.stringify(key))) turns.set(JSON.stringify(key), turn);
      return found;
    };
    const pairs = [...'bcde'].map((column) => ({ a: 7, [column]: 7 }));
    expect(await lookUp({ ...table, find }, pairs)).toBe(28);
    expect(new Set(turns.values()).size).toBe(4);
  });

  it('build no index for a column that no row has', async () => {
    const unknown = Array.from({ length: 5_000 }, (_, i) => ({ [`x${i}`]: 7 }));
    expect(await lookUp(wide(3_000), [...unknown, { b: 7 }])).toBe(7);
  });
});
