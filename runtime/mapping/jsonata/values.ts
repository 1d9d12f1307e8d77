/**
 * Values and sequences with the jsonata library's semantics. A sequence is a marked array that stands for its member if
 * it has exactly one, and for undefined if it is empty. Functions are JavaScript functions, so JSON data can never be
 * mistaken for one.
 */
import { chargeComparison, expectMembers, meter, readClock, spend, tick } from './budget.ts';
import { JsonataError } from './errors.ts';

export interface Sequence extends Array<unknown> {
  /** Produced by evaluation, as opposed to input data or a list literal. */
  sequence?: boolean;
  /** Stays a list even with a single member. */
  keepSingleton?: boolean;
  /** Wraps the whole input, which is itself a list. */
  outerWrapper?: boolean;
  /** Produced by `[…]` as a path step. Counts as one member and is not flattened. */
  cons?: boolean;
  /** Members are records of variables, `@` is the value. */
  tupleStream?: boolean;
}
export type Record_ = Record<string, unknown>;

export function sequence(...members: unknown[]): Sequence {
  const made: Sequence = members;
  made.sequence = true;
  return made;
}

/** Normalizes a sequence: undefined if empty, its member if it has one. Other values are returned unchanged. */
export function norm(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  const list = value as Sequence;
  if (list.sequence !== true || list.tupleStream) return value;
  if (list.length === 0) return undefined;
  return list.length === 1 && !list.keepSingleton ? list[0] : value;
}

/** Like `norm`, but keeps a singleton as a list, for `[]`. */
export function normKept(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  const list = value as Sequence;
  if (list.sequence !== true || list.tupleStream) return value;
  list.keepSingleton = true;
  return list.length === 0 ? undefined : value;
}

export const isFunction = (value: unknown): boolean => typeof value === 'function';
/** Whether the value is a list or record. Converting one to a string or number takes time that is not metered. */
export const isStructure = (value: unknown): value is object => typeof value === 'object' && value !== null;
export const isRecord = (value: unknown): value is Record_ =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Throws D1001 for an infinite number. Returns false for NaN. */
export function isNumeric(value: unknown): value is number {
  if (typeof value !== 'number') return false;
  if (Number.isFinite(value)) return true;
  if (Number.isNaN(value)) return false;
  throw new JsonataError('D1001', { value });
}

/** `record[name] = value`, safe for `__proto__`. */
export function put(record: Record_, name: string, value: unknown): void {
  if (name === '__proto__')
    Object.defineProperty(record, name, { value, enumerable: true, configurable: true, writable: true });
  else record[name] = value;
}

/** An own property of a record. */
export const own = (value: unknown, name: string): unknown =>
  isRecord(value) && Object.hasOwn(value, name) ? value[name] : undefined;

/** Appends a value, flattening lists that were not produced by `[…]`. */
export function pushFlat(target: unknown[], value: unknown): void {
  if (!Array.isArray(value) || (value as Sequence).cons) {
    target.push(value);
    return;
  }
  pushAll(target, value);
}

export function pushAll(target: unknown[], list: readonly unknown[]): void {
  // Pushing members one by one costs more than copying a list.
  if (list.length > 8) expectMembers(target.length + list.length, 4 * list.length);
  for (let i = 0; i < list.length; i++) target.push(list[i]);
}

/**
 * Combines the results of the last step. A single list from data or `[…]` is kept as is; anything else is flattened.
 */
export function joinLast(results: unknown[]): Sequence {
  const first = results[0] as Sequence;
  if (results.length === 1 && Array.isArray(first) && first.sequence !== true) return first;
  return join(results);
}

export function join(results: unknown[]): Sequence {
  for (let i = 0; i < results.length; i++) {
    if (!Array.isArray(results[i])) continue;
    const flat: Sequence = results.slice(0, i);
    for (; i < results.length; i++) pushFlat(flat, results[i]);
    flat.sequence = true;
    return flat;
  }
  const made = results as Sequence;
  made.sequence = true;
  return made;
}

/** Looks up a field in a record, or in each member of an arbitrarily nested list. */
export function lookup(input: unknown, name: string): unknown {
  if (!Array.isArray(input)) return own(input, name);
  spend(1 + (input.length >> 3));
  const result = sequence();
  for (let i = 0; i < input.length; i++) {
    if ((i & 0xffff) === 0xffff) readClock();
    const value = lookup(input[i], name);
    if (value === undefined) continue;
    if (Array.isArray(value)) pushAll(result, value);
    else result.push(value);
  }
  return result;
}

/**
 * Applies the field names from index `from` to the members, without normalizing. `whole`: the last name ends the path.
 */
export function namesOver(members: Sequence, names: readonly string[], from: number, whole: boolean): Sequence {
  let current = members;
  for (let step = from; step < names.length; step++) {
    const results: unknown[] = [];
    for (let i = 0; i < current.length; i++) {
      if (--meter.left < 0) tick();
      const value = norm(lookup(current[i], names[step]!));
      if (value !== undefined) results.push(value);
    }
    current = whole && step === names.length - 1 ? joinLast(results) : join(results);
    if (current.length === 0) return current;
  }
  return current;
}

/** Returns a field value's members as input for the next step. */
export const stepMembers = (value: unknown): Sequence => membersOf(norm(value));

/** Unnormalized result of a path that ends in a field of a single record. */
export function listLast(value: unknown): Sequence {
  const normal = norm(value);
  if (normal === undefined) return sequence();
  return Array.isArray(normal) ? joinLast([normal]) : sequence(normal);
}

/** Value of a path that ends in a field: data lists are kept and sequences are renormalized. */
export function last(value: unknown): unknown {
  const normal = norm(value);
  if (!Array.isArray(normal) || (normal as Sequence).sequence !== true) return normal;
  return norm(joinLast([normal]));
}

/** Returns the members that the next step iterates over. */
export function membersOf(value: unknown): Sequence {
  if (value === undefined) return NONE;
  return Array.isArray(value) && !(value as Sequence).cons ? value : [value];
}
const NONE: Sequence = Object.freeze([]) as unknown as Sequence;

/** The input list of a path, filter or group. Any other value, including undefined, becomes a sequence of one. */
export const listOf = (value: unknown): Sequence => (Array.isArray(value) ? value : sequence(value));

/** `$`. */
export const self = (input: unknown): unknown =>
  Array.isArray(input) && (input as Sequence).outerWrapper ? input[0] : input;

export function append(first: unknown, second: unknown): unknown {
  if (first === undefined) return second;
  if (second === undefined) return first;
  const left = Array.isArray(first) ? first : [first];
  const right = Array.isArray(second) ? second : [second];
  expectMembers(left.length + right.length);
  return left.concat(right);
}

/** Implements `$boolean`, but returns false for undefined. */
export function truth(value: unknown): boolean {
  switch (typeof value) {
    case 'boolean':
      return value;
    case 'string':
      return value.length > 0;
    case 'number':
      return isNumeric(value) && value !== 0;
    case 'object': {
      if (value === null) return false;
      if (!Array.isArray(value)) {
        // Charge for all keys: even a loop that stops at the first one would collect them all.
        const fields = Object.keys(value).length;
        spend(fields >> 2);
        return fields > 0;
      }
      if (value.length === 1) return truth(value[0]);
      spend(value.length);
      let any = false;
      for (let i = 0; i < value.length; i++) if (truth(value[i])) any = true;
      return any;
    }
    default:
      return false;
  }
}

export function deepEqual(left: unknown, right: unknown): boolean {
  chargeComparison(left, right);
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return false;
  if (--meter.left < 0) tick();
  if (Array.isArray(left) && Array.isArray(right)) {
    if (left.length !== right.length) return false;
    if (left.length > 8) spend(left.length >> 3);
    for (let i = 0; i < left.length; i++) if (!deepEqual(left[i], right[i])) return false;
    return true;
  }
  if (Array.isArray(left) !== Array.isArray(right)) return false;
  const names = Object.keys(left);
  const others = Object.keys(right).length;
  spend((names.length + others) >> 2);
  if (names.length !== others) return false;
  for (const name of names)
    if (!Object.hasOwn(right, name) || !deepEqual((left as Record_)[name], (right as Record_)[name])) return false;
  return true;
}

/** `*`: not normalized. */
export function wildcard(input: unknown): Sequence {
  const value = Array.isArray(input) && (input as Sequence).outerWrapper && input.length > 0 ? input[0] : input;
  if (typeof value !== 'object' || value === null) return sequence();
  // Listing the keys of an array makes a string of each index.
  if (Array.isArray(value)) expectMembers(value.length, 16 * value.length);
  const results = sequence();
  for (const name of Object.keys(value)) {
    if (--meter.left < 0) tick();
    const member = (value as Record_)[name];
    if (Array.isArray(member)) {
      const flat: unknown[] = [];
      flattenInto(member, flat);
      pushAll(results, flat);
      // As in the library, appending a list drops the mark.
      delete results.sequence;
    } else results.push(member);
  }
  return results;
}

function flattenInto(value: unknown[], flat: unknown[]): void {
  spend(1 + value.length);
  for (const member of value) {
    if (Array.isArray(member)) flattenInto(member, flat);
    else flat.push(member);
  }
}

/** `**`: not normalized. */
export function descendants(input: unknown): unknown {
  if (input === undefined) return undefined;
  const results = sequence();
  descend(input, results);
  return results.length === 1 ? results[0] : results;
}

function descend(value: unknown, results: unknown[]): void {
  if (--meter.left < 0) tick();
  if (Array.isArray(value)) {
    for (const member of value) descend(member, results);
    return;
  }
  results.push(value);
  if (isRecord(value)) for (const name of Object.keys(value)) descend(value[name], results);
}
