/** Converts values to strings, within the budget. */
import { expectCharacters, LIMITS, meter, tick } from './budget.ts';
import { JsonataError } from './errors.ts';
import { isFunction, isNumeric, isStructure, own, type Record_, self } from './values.ts';

// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON escapes them
const ESCAPED = /["\\\x00-\x1f\ud800-\udfff]/;
const PIECE = 65_536;

/** The length of a string in JSON without its quotes, which escapes make up to six times as long. Stops above the limit. */
function jsonLength(value: string): number {
  if (!ESCAPED.test(value)) return value.length;
  let length = 0;
  for (let at = 0; at < value.length && length <= LIMITS.characters; at += PIECE)
    length += JSON.stringify(value.slice(at, at + PIECE)).length - 2;
  return length;
}

/** `''`, `.01`, … `.1`, … `.99`. */
const CENTS = Array.from({ length: 100 }, (_, cents) => String(cents / 100).slice(1));

/** Formats a finite number, rounding non-integers to 15 significant digits. Shorter numbers need no rounding. */
export function numberText(value: number): string {
  // Most fractions are amounts, and writing integers is several times faster.
  const cents = Math.round(value * 100);
  if (cents / 100 === value && cents > 0 && cents < 2 ** 31) return Math.floor(value) + CENTS[cents % 100]!;
  const written = String(value);
  // 16 characters hold at most 15 digits and the point.
  if (Number.isInteger(value) || written.length <= 16) return written;
  return String(Number(value.toPrecision(15)));
}

const INDENT = 2;

/** `$string`. */
export function text(value: unknown, prettify = false): string | undefined {
  switch (typeof value) {
    case 'string':
      return value;
    case 'undefined':
      return undefined;
    case 'boolean':
      return value ? 'true' : 'false';
    case 'number':
      if (!Number.isFinite(value)) throw new JsonataError('D3001', { value });
      return numberText(value);
    case 'function':
      return '';
  }
  let written = 0;
  /** The arrays and objects that are being written, outermost first. */
  const open: unknown[] = [];
  function replacer(this: unknown, name: string, member: unknown): unknown {
    if (--meter.left < 0) tick();
    const key = Array.isArray(this) ? '' : name;
    const content = typeof member === 'string' ? member : '';
    // Charge for reading them first, so that a time slice ends before a long string is searched for escapes.
    expectCharacters(written, key.length + content.length);
    let added = jsonLength(key) + jsonLength(content);
    if (prettify) {
      while (open.length > 0 && open.at(-1) !== this) open.pop();
      added += open.length * (isStructure(member) ? 2 * INDENT : INDENT);
    }
    written += added;
    expectCharacters(written, added - key.length - content.length);
    switch (typeof member) {
      case 'number':
        return isNumeric(member) && !Number.isInteger(member) ? Number(member.toPrecision(15)) : member;
      case 'function':
        return '';
      case 'object': {
        const safe = member && withoutToJsonInMembers(member);
        if (prettify) open.push(safe);
        return safe;
      }
      default:
        return member;
    }
  }
  return JSON.stringify(withoutToJson(self(value)), replacer, prettify ? INDENT : 0);
}

const hasToJson = (value: unknown): boolean => isFunction(own(value, 'toJSON'));

/** `JSON.stringify` would call a function named `toJSON`. Like any other function, it must be written as an empty string. */
const withoutToJson = (value: unknown): unknown => (hasToJson(value) ? { ...(value as Record_), toJSON: '' } : value);

/** A replacer sees a member only after its `toJSON` was called, so this has to be done for the parent. */
function withoutToJsonInMembers(parent: object): object {
  if (Array.isArray(parent)) return parent.some(hasToJson) ? parent.map(withoutToJson) : parent;
  if (!Object.values(parent).some(hasToJson)) return parent;
  return Object.fromEntries(Object.entries(parent).map(([name, member]) => [name, withoutToJson(member)]));
}
