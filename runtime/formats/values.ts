/** What is asked of values that anybody may have written: what is not of the kind counts as empty. */
export type Value = Record<string, unknown>;

export const isValue = (value: unknown): value is Value =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const asValue = (value: unknown): Value => (isValue(value) ? value : {});
/** One object is a list of one. */
export const listOf = (value: unknown): Value[] =>
  (Array.isArray(value) ? value : value === undefined ? [] : [value]).map(asValue);
export const textOf = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '';

/** Decimal digits without an exponent; of a fraction 15, behind which binary arithmetic leaves its noise: 1.1 * 3 is 3.3. */
export function plainNumber(value: number): string {
  let text = String(value);
  if (text.length > 16 && !Number.isInteger(value)) text = String(Number(value.toPrecision(15)));
  if (!text.includes('e')) return text;
  if (Number.isInteger(value)) return BigInt(value).toString();
  return value.toFixed(20).replace(/0+$/, '').replace(/\.$/, '');
}

/** A set of characters: a table for ISO 8859-1, which nearly all text is. */
export interface Characters {
  table: Uint8Array;
  all: string;
}
const known = new Map<string, Characters>();

/** Those of the text, and of those below 32 all where `control` says so. */
export function charactersOf(all: string, control = false): Characters {
  const key = `${control}${all}`;
  let found = known.get(key);
  if (!found) {
    const isIn = (code: number): boolean => (control && code < 32) || all.includes(String.fromCharCode(code));
    found = { table: Uint8Array.from({ length: 256 }, (_, code) => Number(isIn(code))), all };
    // There are few delimiters in the world.
    if (known.size < 100) known.set(key, found);
  }
  return found;
}

/** Whether the UTF-16 code unit is one of them. */
export const isAmong = (code: number, { table, all }: Characters): boolean =>
  code < 256 ? table[code] === 1 : all.includes(String.fromCharCode(code));
