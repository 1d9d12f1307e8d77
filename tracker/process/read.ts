/** Lines of a canonical document, as a process reads them. Exact decimals; what cannot be read is said, never guessed. */
import { Decimal } from 'decimal.js';
import { stepsOf } from '../../runtime/pointer.ts';
import type { ReadingPlan } from '../plan.ts';

/** Enough for any sum of what documents hold. */
export const Exact = Decimal.clone({ precision: 60 });
export type Exact = Decimal;
export const ZERO = new Exact(0);

export interface Dated {
  /** Epoch ms. */
  date?: number;
  /** Its calendar day where the document was written, `YYYY-MM-DD`. */
  day?: string;
  /** As the document has it: without a zone it means that of a calendar. */
  written?: string;
}
export interface Line extends Dated {
  /** Parts of the line's key after the transaction's; undefined where the document does not name it. */
  id?: string;
  quantity?: Exact;
  damaged: Exact;
  unit?: string;
  item?: string;
  price?: Exact;
  currency?: string;
  shipTo?: string;
  /** Value of the name by which a match pairs sides. */
  per: Readonly<Record<string, string>>;
}
export interface ReadLines {
  lines: Line[];
  /** The date at the top of the document. */
  head?: Dated;
  /** What could not be read, each with its place. */
  problems: string[];
}

type Scope = readonly unknown[];

/** Those of the transaction `key`. `pers` are names to be read beside. */
export function readLines(reading: ReadingPlan, body: unknown, key: string, pers: readonly string[]): ReadLines {
  const problems: string[] = [];
  const lines: Line[] = [];
  if (reading.lines === undefined) return { lines, problems };
  for (const { scope, place } of walk(reading.lines, body)) {
    const text = (name: string | undefined): string | undefined => name && textOf(lookUp(scope, name));
    const [own, ...rest] = reading.key;
    if (own !== undefined && text(own) !== key) continue;
    const decimal = (name: string | undefined): Exact | undefined => {
      const value = name === undefined ? undefined : lookUp(scope, name);
      if (value === undefined || value === null || value === '') return undefined;
      const exact = decimalOf(value);
      if (!exact) problems.push(`${place}: ${name} is ${JSON.stringify(value).slice(0, 60)}, not a number`);
      return exact;
    };
    const parts = rest.map(text);
    const quantity = decimal(reading.quantity);
    if (reading.quantity !== undefined && quantity === undefined) {
      problems.push(`${place}: no ${reading.quantity}`);
      continue;
    }
    const price = decimal(reading.price);
    lines.push({
      damaged: decimal(reading.damaged) ?? ZERO,
      per: Object.fromEntries(pers.flatMap((name) => [[name, text(name)]].filter(([, value]) => value !== undefined))),
      ...(parts.length > 0 && parts.every((part) => part !== undefined) && { id: parts.join(' ') }),
      quantity,
      unit: text(reading.unit),
      item: text(reading.item),
      price,
      currency: text(reading.currency),
      ...datedOf(text(reading.date)),
      shipTo: text(reading.shipTo),
    });
  }
  const head = datedOf(reading.date && textOf(lookUp([body ?? {}], reading.date)));
  return { lines, head, problems };
}

/** Each element that the pointer leads to, with what holds it, innermost first. */
function* walk(pointer: string, body: unknown): Generator<{ scope: Scope; place: string }> {
  yield* step(stepsOf(pointer), body, [], '');
}
function* step(
  names: readonly string[],
  value: unknown,
  outer: Scope,
  place: string,
): Generator<{ scope: Scope; place: string }> {
  if (Array.isArray(value)) {
    for (const [i, element] of value.entries()) yield* step(names, element, outer, `${place}/${i}`);
    return;
  }
  if (typeof value !== 'object' || value === null) return;
  const scope = [value, ...outer];
  const [name, ...rest] = names;
  if (name === undefined) yield { scope, place };
  else if (Object.hasOwn(value, name))
    yield* step(rest, (value as Record<string, unknown>)[name], scope, `${place}/${name}`);
}

function lookUp(scope: Scope, name: string): unknown {
  for (const level of scope) if (Object.hasOwn(level as object, name)) return (level as Record<string, unknown>)[name];
  return undefined;
}

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string'
    ? value
    : typeof value === 'number' || typeof value === 'boolean'
      ? String(value)
      : undefined;

const DECIMAL = /^[+-]?\d{1,30}(\.\d{1,30})?$/;
export function decimalOf(value: unknown): Exact | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? new Exact(value) : undefined;
  return typeof value === 'string' && DECIMAL.test(value.trim()) ? new Exact(value.trim()) : undefined;
}

const DAY = /^\d{4}-\d\d-\d\d/;
function datedOf(written: string | undefined): Dated | undefined {
  const date = written === undefined ? Number.NaN : Date.parse(written);
  if (Number.isNaN(date)) return undefined;
  return { date, written, day: DAY.exec(written!)?.[0] ?? new Date(date).toISOString().slice(0, 10) };
}

/** Documents have 30 at most. */
const PLACES = 40;

/**
 * For all that comes of sums and conversions. Two bottles of six are a third of a case, which does not end as a decimal: three of them would be less
 * than the case that was ordered, for ever.
 */
export const rounded = (value: Exact): Exact => value.toDecimalPlaces(PLACES);
export const sum = (values: readonly Exact[]): Exact =>
  rounded(values.reduce((total, value) => total.plus(value), ZERO));

/** Plain decimal notation, however large or small; of what does not end 12 places, as `$convertUnit` gives them. */
export const said = (value: Exact): string =>
  (value.decimalPlaces() > 30 ? value.toDecimalPlaces(12) : value).toFixed();
