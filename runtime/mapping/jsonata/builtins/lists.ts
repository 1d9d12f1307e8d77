/** The built-in functions for arrays: aggregation, higher-order functions and sorting. */
import { chargeOrdering, chargeReading, expectMembers, meter, spend, tick } from '../budget.ts';
import { JsonataError } from '../errors.ts';
import { callback, type FunctionValue, invoke } from '../functions.ts';
import { mergeSort } from '../paths.ts';
import { append, deepEqual, isNumeric, type Sequence, sequence, truth } from '../values.ts';

type List = unknown[];

export const LISTS = {
  sum: (list: number[] | undefined) => list && reduceNumbers(list, 0, (a, b) => a + b),
  count: (list: List | undefined) => (list === undefined ? 0 : list.length),
  max: (list: number[] | undefined) => (list?.length ? reduceNumbers(list, -Infinity, Math.max) : undefined),
  min: (list: number[] | undefined) => (list?.length ? reduceNumbers(list, Infinity, Math.min) : undefined),
  average: (list: number[] | undefined) =>
    list?.length ? reduceNumbers(list, 0, (a, b) => a + b) / list.length : undefined,
  map: (list: List | undefined, f: unknown) => {
    if (list === undefined) return undefined;
    const result = sequence();
    for (let i = 0; i < list.length; i++) {
      const value = callback(f, list[i], i, list);
      if (value !== undefined) result.push(value);
    }
    return result;
  },
  filter: (list: List | undefined, f: unknown) => {
    if (list === undefined) return undefined;
    const result = sequence();
    for (let i = 0; i < list.length; i++) if (truth(callback(f, list[i], i, list))) result.push(list[i]);
    return result;
  },
  single: (list: List | undefined, f: unknown) => {
    if (list === undefined) return undefined;
    let found: { value: unknown } | undefined;
    for (let i = 0; i < list.length; i++) {
      if (f !== undefined && !truth(callback(f, list[i], i, list))) continue;
      if (found) throw new JsonataError('D3138', { index: i });
      found = { value: list[i] };
    }
    if (!found) throw new JsonataError('D3139');
    return found.value;
  },
  reduce: (list: List | undefined, f: FunctionValue, initial: unknown) => {
    if (list === undefined) return undefined;
    if (f.arity < 2) throw new JsonataError('D3050', { index: 1 });
    const fromFirst = initial === undefined && list.length > 0;
    let result = fromFirst ? list[0] : initial;
    for (let i = fromFirst ? 1 : 0; i < list.length; i++) {
      const args = [result, list[i]];
      if (f.arity >= 3) args.push(i);
      if (f.arity >= 4) args.push(list);
      result = invoke(f, args);
    }
    return result;
  },
  zip: (...lists: unknown[]) => {
    const length = Math.min(...lists.map((list) => (Array.isArray(list) ? list.length : 0)));
    expectMembers(length);
    return Array.from({ length: Number.isFinite(length) ? length : 0 }, (_, i) => {
      spend(lists.length);
      return lists.map((list) => (list as List)[i]);
    });
  },
  append: (first: unknown, second: unknown) => append(first, second),
  reverse: (list: List | undefined) => (list === undefined || list.length <= 1 ? list : [...list].reverse()),
  sort: (list: List | undefined, comparator: unknown) => {
    if (list === undefined || list.length <= 1) return list;
    if (comparator !== undefined) return mergeSort(list, (a, b) => invoke(comparator, [a, b]));
    spend(list.length);
    if (!list.every(isNumeric) && !list.every((member) => typeof member === 'string'))
      throw new JsonataError('D3070', { index: 1 });
    return mergeSort(list, (a, b) => {
      chargeOrdering(a, b);
      return (a as number) > (b as number);
    });
  },
  shuffle: (list: List | undefined) => {
    if (list === undefined || list.length <= 1) return list;
    const result: List = [];
    for (let i = 0; i < list.length; i++) {
      if (--meter.left < 0) tick();
      const j = Math.floor(Math.random() * (i + 1));
      if (i !== j) result[i] = result[j];
      result[j] = list[i];
    }
    return result;
  },
  distinct: (list: unknown) => {
    if (!Array.isArray(list) || list.length <= 1) return list;
    const results: Sequence = (list as Sequence).sequence ? sequence() : [];
    const scalars = new Set<unknown>();
    const others: unknown[] = [];
    for (const value of list) {
      if (--meter.left < 0) tick();
      if (typeof value !== 'object' || value === null) {
        chargeReading(value);
        if (scalars.has(value) && !Number.isNaN(value)) continue;
        scalars.add(value);
      } else {
        if (others.some((known) => deepEqual(value, known))) continue;
        others.push(value);
      }
      results.push(value);
    }
    return results;
  },
};

function reduceNumbers(list: number[], from: number, join: (a: number, b: number) => number): number {
  let total = from;
  for (let i = 0; i < list.length; i++) total = join(total, list[i]!);
  return total;
}
