/**
 * `$reference(table, key)` returns a row of a ReferenceTable. The key is a single value, a list for a multi-column key,
 * or an object of columns and values to search by any columns (a reverse lookup). A third argument is the default if
 * there is no row.
 *
 * `$referenceAt(table, key, date)` returns the row valid on that date, for tables whose rows have a validity.
 */
import { DocumentError } from '../../errors.ts';
import { charge, exhausted, LIMITS, spend } from '../jsonata/budget.ts';
import { describe } from '../jsonata/errors.ts';
import { isStructure } from '../jsonata/values.ts';
import { PENDING } from '../lookups.ts';
import type { Table } from '../mapping.ts';
import { isDate, keyOf } from '../tables.ts';
import { type Definition, refused } from './definition.ts';

/** Tables of the running evaluation. Evaluation is synchronous, so there is only one at a time. */
let current: Record<string, Table> = {};

export function withTables<T>(tables: Record<string, Table>, run: () => T): T {
  const before = current;
  current = tables;
  try {
    return run();
  } finally {
    current = before;
  }
}

export const referenceIn =
  (tables: Record<string, Table>, date?: string) =>
  (...[name, key, ...otherwise]: unknown[]): unknown => {
    const table = typeof name === 'string' && Object.hasOwn(tables, name) ? tables[name] : undefined;
    if (!table) throw refused('reference.unknownTable', `There is no ReferenceTable ${describe(name)}`);
    if (isMissing(key)) return otherwise[0];
    expectUsable(table, key);
    const row = rowOf(table, key, date);
    if (row === PENDING) return undefined;
    if (row || otherwise.length > 0) return row ?? otherwise[0];
    throw new DocumentError({
      class: 'ReferenceDataMissing',
      code: 'reference.missingRow',
      message: `ReferenceTable "${table.name}" has no row for ${JSON.stringify(key)}`,
      ...waitsFor(table, key),
    });
  };

/** An object without columns has lost all its values, and would match every row. */
const isMissing = (key: unknown): boolean =>
  Array.isArray(key)
    ? key.includes(undefined)
    : key === undefined || (typeof key === 'object' && key !== null && Object.keys(key).length === 0);

/** Each column takes one value, or a list of one. Anything else could only match a row by accident. */
function expectUsable({ name }: Table, key: unknown): void {
  if (!isStructure(key)) {
    expectShort(lengthOf(key));
    return;
  }
  const values = Object.values(key).map((part) => (Array.isArray(part) && part.length <= 1 ? part[0] : part));
  spend(values.length);
  charge(values);
  const wrong = values.find(isStructure);
  if (wrong)
    throw refused(
      'reference.keyParts',
      `The lookup in ReferenceTable "${name}" has ${describe(wrong)} for a column; pass one value for each column`,
    );
  const parts = Array.isArray(key) ? values : [...Object.keys(key), ...values];
  expectShort(parts.reduce((sum: number, part) => sum + lengthOf(part), 0));
}

const lengthOf = (value: unknown): number => (typeof value === 'string' ? value.length : 0);

/** A key is written as JSON for the lookup and for its errors, which cannot be interrupted. */
function expectShort(characters: number): void {
  if (characters > LIMITS.slowCharacters)
    throw exhausted(`a key of ${characters} characters; the limit is ${LIMITS.slowCharacters}`);
}

/** The row whose arrival would release the parked document. A lookup by other columns needs a manual release. */
const waitsFor = (table: Table, key: unknown) =>
  typeof key !== 'object' || key === null || Array.isArray(key)
    ? { waitsFor: { table: table.name, key: keyOf(Array.isArray(key) ? key : [key]) } }
    : {};

function rowOf(
  table: Table,
  key: unknown,
  date: string | undefined,
): Record<string, unknown> | undefined | typeof PENDING {
  if (typeof key !== 'object' || key === null || Array.isArray(key)) {
    const parts = Array.isArray(key) ? [...key] : [key];
    if (parts.length !== table.key.length)
      throw refused(
        'reference.keyParts',
        `ReferenceTable "${table.name}" has the key [${table.key.join(', ')}], but the lookup has ${parts.length} value${parts.length === 1 ? '' : 's'}: ${JSON.stringify(key)}; pass one value for each key column`,
      );
    return table.get(parts, date);
  }
  const rows = table.find(key as Record<string, unknown>, date);
  if (rows === PENDING) return PENDING;
  if (rows.length > 1)
    throw refused(
      'reference.ambiguous',
      `ReferenceTable "${table.name}" has ${rows.length} rows for ${JSON.stringify(key)}; add columns to the lookup so that only one row matches`,
    );
  return rows[0];
}

/** Index of the key argument. It must be complete, because a key that lacks a column would match other rows. */
const KEY = 1;

export const REFERENCE: Record<string, Definition> = {
  reference: {
    parameters: ['table', 'key', 'default?'],
    run: (...args: unknown[]) => referenceIn(current)(...args),
    whole: KEY,
  },
  referenceAt: {
    parameters: ['table', 'key', 'date', 'default?'],
    whole: KEY,
    run(...[name, key, date, ...otherwise]: unknown[]) {
      if (date === undefined) return otherwise[0];
      if (!isDate(date))
        throw refused(
          'reference.date',
          `$referenceAt: ${describe(date)} is not a date of the form 2026-03-09; convert it with $readDate`,
        );
      return referenceIn(current, date)(name, key, ...otherwise);
    },
  },
};
