/** The built-in functions that search, split, join and pad strings. */
import { chargeReading, exhausted, expectCharacters, expectMembers, LIMITS, meter, spend, tick } from '../budget.ts';
import { JsonataError } from '../errors.ts';
import { invoke } from '../functions.ts';
import type { Matched } from '../regex.ts';
import { isFunction, isStructure, sequence } from '../values.ts';

export const STRINGS = {
  pad,
  substringBefore: (value: string | undefined, token: string | undefined) => {
    if (value === undefined || token === undefined) return value;
    const index = indexOf(value, token);
    return index === -1 ? value : value.slice(0, index);
  },
  substringAfter: (value: string | undefined, token: string | undefined) => {
    if (value === undefined || token === undefined) return value;
    const index = indexOf(value, token);
    return index === -1 ? value : value.slice(index + token.length);
  },
  contains: (value: string | undefined, token: unknown) => {
    if (value === undefined || token === undefined) return undefined;
    return typeof token === 'string' ? indexOf(value, token) !== -1 : matchOf(token, [value]) !== undefined;
  },
  match,
  replace,
  split,
  join: (list: string[] | undefined, separator = '') => {
    if (list === undefined) return undefined;
    spend(list.length);
    let characters = separator.length * list.length;
    for (const member of list) characters += member.length;
    expectCharacters(characters);
    return list.join(separator);
  },
};

function pad(value: string | undefined, width: number, filler?: string): string | undefined {
  if (value === undefined) return undefined;
  const size = Math.abs(Math.trunc(width));
  if (size > LIMITS.padding) throw exhausted(`$pad to ${width} characters; the limit is ${LIMITS.padding}`);
  // A code point is at most two code units, so the value is long enough.
  if (value.length >= 2 * size) return value;
  const missing = size - [...value].length;
  if (!(missing > 0)) return value;
  // Short arguments can give a long result.
  spend((missing >> 4) + ((filler?.length ?? 0) >> 2));
  const fill = [...(filler || ' ')];
  const padding =
    (filler || ' ').repeat(Math.floor(missing / fill.length)) + fill.slice(0, missing % fill.length).join('');
  return width > 0 ? value + padding : padding + value;
}

/** Character comparisons allowed in one uninterrupted search (0.1 ms at worst), and per step charged. */
const PAIRS = { atOnce: 400_000, step: 4_000 };

/** A metered `text.indexOf(part, from)`. The worst case is quadratic, so long strings are searched in pieces. */
function indexOf(text: string, part: string, from = 0): number {
  if ((text.length - from) * part.length <= PAIRS.atOnce) return text.indexOf(part, from);
  const piece = Math.ceil(PAIRS.atOnce / part.length);
  for (let at = from; at + part.length <= text.length; at += piece) {
    const found = text.slice(at, at + piece + part.length - 1).indexOf(part);
    spend(Math.ceil(((found === -1 ? piece : found) * part.length) / PAIRS.step));
    if (found !== -1) return at + found;
  }
  return -1;
}

function matchOf(target: unknown, args: unknown[]): Matched | undefined {
  const found = invoke(target, args) as Matched | undefined;
  if (
    found &&
    !(
      typeof found.start === 'number' ||
      typeof found.end === 'number' ||
      Array.isArray(found.groups) ||
      isFunction(found.next)
    )
  )
    throw new JsonataError('T1010');
  if (found) expectPlain(found);
  return found;
}

/** A matcher that is written in JSONata can return anything. */
function expectPlain({ match, start, end, groups }: Matched): void {
  const parts = Array.isArray(groups) ? groups : [groups];
  spend(parts.length >> 2);
  chargeReading(start);
  chargeReading(end);
  if (isStructure(match) || isStructure(start) || isStructure(end) || parts.some(isStructure))
    throw new JsonataError('T1010');
}

function nextMatch({ next }: Matched): Matched | undefined {
  try {
    return matchOf(next, []);
  } catch (error) {
    // The library reports an empty match at the call of the built-in function, not at the pattern.
    if (error instanceof JsonataError && error.code === 'D1004') error.position = undefined;
    throw error;
  }
}

function match(value: string | undefined, pattern: unknown, limit?: number): unknown {
  if (value === undefined) return undefined;
  if (limit !== undefined && limit < 0) throw new JsonataError('D3040', { value: limit, index: 3 });
  const result = sequence();
  if (limit !== undefined && !(limit > 0)) return result;
  let found = matchOf(pattern, [value]);
  for (let count = 0; found !== undefined && (limit === undefined || count < limit); count++) {
    result.push({ match: found.match, index: found.start, groups: found.groups });
    found = nextMatch(found);
  }
  return result;
}

function replace(value: string | undefined, pattern: unknown, replacement: unknown, limit?: number): unknown {
  if (value === undefined) return undefined;
  if (pattern === '') throw new JsonataError('D3010', { value: pattern, index: 2 });
  if (limit !== undefined && limit < 0) throw new JsonataError('D3011', { value: limit, index: 4 });
  if (limit !== undefined && !(limit > 0)) return value;
  const more = (count: number) => limit === undefined || count < limit;
  let result = '';
  let position = 0;
  const put = (part: string) => {
    result += part;
    expectCharacters(result.length, part.length);
  };
  if (typeof pattern === 'string') {
    if (typeof replacement !== 'string') throw new JsonataError('D3012', { value: replacement });
    let index = indexOf(value, pattern);
    for (let count = 0; index !== -1 && more(count); count++) {
      spend(1);
      put(value.substring(position, index) + replacement);
      position = index + pattern.length;
      index = indexOf(value, pattern, position);
    }
    return result + value.substring(position);
  }
  let found = matchOf(pattern, [value]);
  for (let count = 0; found !== undefined && more(count); count++) {
    const by = typeof replacement === 'string' ? substitute(replacement, found) : invoke(replacement, [found]);
    if (typeof by !== 'string') throw new JsonataError('D3012', { value: by });
    put(value.substring(position, found.start) + by);
    position = found.start + found.match.length;
    found = nextMatch(found);
  }
  return result + value.substring(position);
}

/**
 * Expands a replacement: `$1` is a group, `$0` the match and `$$` a dollar sign. The number of groups determines how
 * many digits are read.
 */
function substitute(template: string, { match, groups }: Matched): string {
  const digits = groups.length === 0 ? 1 : Math.floor(Math.log(groups.length) * Math.LOG10E) + 1;
  let result = '';
  let position = 0;
  for (let index = template.indexOf('$'); index !== -1; index = template.indexOf('$', position)) {
    if (--meter.left < 0) tick();
    expectCharacters(result.length, 0);
    result += template.substring(position, index);
    position = index + 1;
    const mark = template.charAt(position);
    if (mark === '$' || mark === '0') {
      result += mark === '$' ? '$' : match;
      position++;
      continue;
    }
    let number = Number.parseInt(template.substring(position, position + digits), 10);
    if (digits > 1 && number > groups.length)
      number = Number.parseInt(template.substring(position, position + digits - 1), 10);
    if (Number.isNaN(number)) result += '$';
    else {
      result += groups[number - 1] ?? '';
      position += String(number).length;
    }
  }
  return result + template.substring(position);
}

function split(value: string | undefined, separator: unknown, limit?: number): unknown {
  if (value === undefined) return undefined;
  if (limit !== undefined && limit < 0) throw new JsonataError('D3020', { value: limit, index: 3 });
  if (limit !== undefined && !(limit > 0)) return [];
  if (typeof separator === 'string') {
    return splitBy(value, separator, limit);
  }
  const more = (count: number) => limit === undefined || count < limit;
  const result: string[] = [];
  let found = matchOf(separator, [value]);
  if (found === undefined) return [value];
  let start = 0;
  let count = 0;
  for (; found !== undefined && more(count); count++) {
    result.push(value.substring(start, found.start));
    start = found.end;
    found = nextMatch(found);
  }
  if (more(count)) result.push(value.substring(start));
  return result;
}

function splitBy(value: string, separator: string, wanted = value.length + 1): string[] {
  const limit = Math.trunc(wanted);
  if (separator === '') {
    expectMembers(Math.min(value.length, limit));
    return value.split('', limit);
  }
  const parts: string[] = [];
  let start = 0;
  for (let at = indexOf(value, separator); at !== -1 && parts.length < limit; at = indexOf(value, separator, start)) {
    if (--meter.left < 0) tick();
    parts.push(value.slice(start, at));
    start = at + separator.length;
  }
  if (parts.length < limit) parts.push(value.slice(start));
  expectMembers(parts.length);
  return parts;
}
