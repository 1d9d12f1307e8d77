/** The built-in functions for objects. */
import { exhausted, meter, tick } from '../budget.ts';
import { callback } from '../functions.ts';
import { text } from '../text.ts';
import { isRecord, lookup, put, type Record_, type Sequence, sequence, truth } from '../values.ts';

export const OBJECTS = {
  keys: (value: unknown) => keys(value),
  lookup: (value: unknown, name: string) => lookup(value, name),
  spread: (value: unknown) => {
    if (Array.isArray(value) && value.length > 0) {
      const result: Sequence = [];
      for (const member of value) spreadInto(member, result);
      // As in the library, the result is not marked as a sequence, because appending to an empty sequence drops the
      // mark.
      return result;
    }
    if (Array.isArray(value)) return sequence();
    if (!isRecord(value)) return value;
    const result = sequence();
    spreadInto(value, result);
    return result;
  },
  merge: (list: Record_[] | undefined) => {
    if (list === undefined) return undefined;
    const result: Record_ = {};
    for (const record of list) {
      if (typeof record !== 'object' || record === null) continue;
      for (const name of Object.keys(record)) {
        if (--meter.left < 0) tick();
        put(result, name, record[name]);
      }
    }
    return result;
  },
  each: (record: Record_, f: unknown) => {
    const result = sequence();
    for (const name of namesOf(record)) {
      const value = callback(f, record[name], name, record);
      if (value !== undefined) result.push(value);
    }
    return result;
  },
  sift: (record: Record_, f: unknown) => {
    const result: Record_ = {};
    for (const name of namesOf(record))
      if (truth(callback(f, record[name], name, record))) put(result, name, record[name]);
    return Object.keys(result).length === 0 ? undefined : result;
  },
  clone: (value: unknown) => {
    if (value === undefined) return undefined;
    const written = text(value)!;
    if (written.length > CLONED)
      throw exhausted(`$clone or a transform has to copy ${written.length} characters of JSON; the limit is ${CLONED}`);
    return JSON.parse(written);
  },
};

/** Maximum JSON length for `$clone`, because parsing cannot be interrupted. */
const CLONED = 2_000_000;

const namesOf = (value: unknown): string[] => (typeof value === 'object' && value !== null ? Object.keys(value) : []);

function spreadInto(value: unknown, result: unknown[]): void {
  if (--meter.left < 0) tick();
  if (value === undefined) return;
  if (Array.isArray(value)) for (const member of value) spreadInto(member, result);
  else if (isRecord(value))
    for (const name of Object.keys(value)) {
      if (--meter.left < 0) tick();
      const one: Record_ = {};
      put(one, name, value[name]);
      result.push(one);
    }
  else result.push(value);
}

function keys(value: unknown): Sequence {
  const result = sequence();
  if (Array.isArray(value)) {
    const all: Record_ = Object.create(null);
    for (const member of value) for (const name of keys(member)) all[name as string] = true;
    for (const name of Object.keys(all)) result.push(name);
  } else if (isRecord(value))
    for (const name of Object.keys(value)) {
      if (--meter.left < 0) tick();
      result.push(name);
    }
  if (--meter.left < 0) tick();
  return result;
}
