import type { TablePlan } from '../plan.ts';
import { invest, spend } from './jsonata/budget.ts';
import type { Table } from './mapping.ts';

type Row = Record<string, unknown>;
type Validity = NonNullable<TablePlan['validity']>;

/**
 * Builds a lookup key. A number and a string with the same text are equal, because CSV has only strings while documents
 * have both.
 */
export const keyOf = (parts: readonly unknown[]): string =>
  parts.length === 1 ? String(parts[0]) : JSON.stringify(parts.map(String));

const DATE = /^\d{4}-\d\d(?:-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[-+]\d\d:?\d\d)?)?)?$/;
const ZONED = /(?:Z|[-+]\d\d:?\d\d)$/;
const DAY = '2026-03-09'.length;

/**
 * Whether the value is a month, day or timestamp in ISO 8601 or database notation, the only forms that sort
 * chronologically. A timestamp without a zone is UTC.
 */
export const isDate = (value: unknown): value is string =>
  typeof value === 'string' && DATE.test(value) && !Number.isNaN(Date.parse(value));

/**
 * Whether `first` is not after `last`; undefined is unbounded. Dates of different precision are compared at the coarser
 * one.
 */
export function isUpTo(first: string | undefined, last: string | undefined): boolean {
  if (first === undefined || last === undefined) return true;
  const shorter = Math.min(first.length, last.length);
  if (shorter <= DAY) return first.slice(0, shorter) <= last.slice(0, shorter);
  return moment(first) <= moment(last);
}
const moment = (date: string): number => Date.parse(ZONED.test(date) ? date : `${date}Z`);

/** Returns a row's first and last valid date; undefined where the column is empty. */
export const periodOf = (row: Row, { from, to }: Validity): (string | undefined)[] =>
  [from, to].map((column) => {
    const date = column && Object.hasOwn(row, column) && row[column];
    return date ? String(date) : undefined;
  });

/** Whether the row is valid on the date. The bounds are inclusive. */
export function isValid(row: Row, validity: Validity, date: string): boolean {
  const [first, last] = periodOf(row, validity);
  return isUpTo(first, date) && isUpTo(date, last);
}

export function tableOf({ name, key, rows, validity }: TablePlan): Table {
  const byKey = new Map(rows.map((row) => [keyOf(key.map((column) => row[column])), row]));
  const dated = validity && Map.groupBy(rows, (row) => keyOf(key.map((column) => row[column])));
  const rowsWith = finderOf(rows);
  return {
    name,
    key,
    get(parts, date) {
      if (parts.length !== key.length) return undefined;
      if (!dated) return byKey.get(keyOf(parts));
      const at = date ?? new Date().toISOString();
      return dated.get(keyOf(parts))?.find((row) => isValid(row, validity, at));
    },
    find(columns, date) {
      const found = rowsWith(columns);
      if (!validity) return found;
      const at = date ?? new Date().toISOString();
      return found.filter((row) => isValid(row, validity, at));
    },
  };
}

/** A single row is stored without an array, which would double the size of most indexes. */
type Index = Map<string, Row | Row[]>;

/** A table keeps as many indexes as hold `rows` rows together, but no fewer than `least` and no more than `most`. */
const INDEXES = { rows: 800_000, least: 8, most: 256 };
/** Steps for each row of an index. They are charged to the evaluation only if the index replaces another. */
const INDEXING = 16;

/** Returns a function that finds the rows with given column values. Each set of columns is indexed on first use. */
function finderOf(rows: readonly Row[]): (columns: Row) => Row[] {
  const kept = Math.min(INDEXES.most, Math.max(INDEXES.least, Math.floor(INDEXES.rows / rows.length)));
  /** Oldest first. */
  const indexes = new Map<string, Index>();
  let existing: Set<string> | undefined;
  return (columns) => {
    existing ??= columnsOf(rows);
    const names = Object.keys(columns);
    for (const name of names) if (!existing.has(name)) return [];
    const id = JSON.stringify(names.sort());
    let index = indexes.get(id);
    if (!index) {
      if (indexes.size >= kept) {
        spend(rows.length * INDEXING);
        indexes.delete(indexes.keys().next().value!);
      } else invest(rows.length * INDEXING);
      index = indexed(rows, names);
      indexes.set(id, index);
    }
    const found = index.get(keyOf(names.map((column) => columns[column]))) ?? [];
    return Array.isArray(found) ? found : [found];
  };
}

function columnsOf(rows: readonly Row[]): Set<string> {
  const columns = new Set<string>();
  for (const row of rows) for (const column in row) columns.add(column);
  return columns;
}

function indexed(rows: readonly Row[], names: string[]): Index {
  const index: Index = new Map();
  for (const row of rows) {
    const values = names.map((column) => row[column]);
    if (values.includes(undefined)) continue;
    const id = keyOf(values);
    const known = index.get(id);
    if (Array.isArray(known)) known.push(row);
    else index.set(id, known ? [known, row] : row);
  }
  return index;
}
