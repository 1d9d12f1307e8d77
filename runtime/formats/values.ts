/** Lenient accessors for untrusted values: a value of the wrong type counts as empty. */
export type Value = Record<string, unknown>;

export const isValue = (value: unknown): value is Value =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const asValue = (value: unknown): Value => (isValue(value) ? value : {});
/** A single object counts as a list of one. */
export const listOf = (value: unknown): Value[] =>
  (Array.isArray(value) ? value : value === undefined ? [] : [value]).map(asValue);
export const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : typeof value === 'number' ? String(value) : '';

/**
 * Formats a number without an exponent. Fractions are rounded to 15 significant digits to remove floating-point noise:
 * 1.1 * 3 is 3.3.
 */
export function plainNumber(value: number): string {
  let text = String(value);
  if (text.length > 16 && !Number.isInteger(value)) text = String(Number(value.toPrecision(15)));
  if (!text.includes('e')) return text;
  if (Number.isInteger(value)) return BigInt(value).toString();
  return value.toFixed(20).replace(/0+$/, '').replace(/\.$/, '');
}

/** A character set, with a lookup table for ISO 8859-1, which covers nearly all text. */
export interface Characters {
  table: Uint8Array;
  all: string;
}
const known = new Map<string, Characters>();

/** Returns the set of the characters in `all`, plus all codes below 32 if `control` is set. */
export function charactersOf(all: string, control = false): Characters {
  const key = `${control}${all}`;
  let found = known.get(key);
  if (!found) {
    const isIn = (code: number): boolean => (control && code < 32) || all.includes(String.fromCharCode(code));
    found = { table: Uint8Array.from({ length: 256 }, (_, code) => Number(isIn(code))), all };
    // Few delimiter sets are in use; cache the first hundred.
    if (known.size < 100) known.set(key, found);
  }
  return found;
}

/** Whether the UTF-16 code unit is in the set. */
export const isAmong = (code: number, { table, all }: Characters): boolean =>
  code < 256 ? table[code] === 1 : all.includes(String.fromCharCode(code));
