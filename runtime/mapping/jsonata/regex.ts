/** Regular expressions as functions: `(text, from) → {match, start, end, groups, next}`. */
import { chargeReading, exhausted, readClock, spend } from './budget.ts';
import { JsonataError } from './errors.ts';
import type { FunctionValue } from './functions.ts';

export interface Matched {
  match: string;
  start: number;
  end: number;
  groups: (string | undefined)[];
  next: FunctionValue;
}
export interface Engine {
  lastIndex: number;
  /** Number of instructions in the compiled pattern. Default 1. */
  readonly size?: number;
  exec(text: string): ((string | undefined)[] & { index: number }) | null;
}

/**
 * Limit on instructions × characters for one match, which cannot be interrupted. Each takes about 15 ns, more in the
 * worst case.
 */
const MOST = 2_000_000;
/** Above this much work, the clock is checked before each match. */
const MUCH = 10_000;

/** An escape or class, a repeat count, or any other character. */
const TOKEN = /\\.|\[(?:\\.|[^\]\\])*\]|\{(\d+)(?:,(\d*))?\}|./gs;
/** A class with a range beyond ASCII. Ignoring case, the engine visits each character in it. */
const WIDE = /\\S|^\[.*-(?:\\u|[^\0-\x7f])/s;
const WIDE_COST = 2_000;

/** Estimates the µs that compiling a pattern takes, which cannot be interrupted. The engine writes out repetitions. */
export function costOf({ source, ignoreCase }: RegExp): number {
  const outer: number[] = [];
  let [size, last, folding] = [0, 0, 0];
  for (const [token, least, most] of source.matchAll(TOKEN)) {
    if (least !== undefined) size += last * Math.max(0, Number(most || least) - 1);
    else if (token === '(') {
      outer.push(size);
      size = 0;
    } else if (token === ')') {
      last = size + 2;
      size = last + (outer.pop() ?? 0);
    } else {
      last = 1;
      size++;
      if (ignoreCase && WIDE.test(token)) folding += WIDE_COST;
    }
  }
  return size + folding;
}

export function matcher(engine: Engine, source: string, position: number): FunctionValue {
  const { size = 1 } = engine;
  const run = (text: string, from: number): Matched | undefined => {
    const work = (text.length - from) * size;
    if (work > MOST)
      throw exhausted(
        `the regular expression /${source}/ has to search ${text.length - from} characters; the limit for this pattern is ${Math.floor(MOST / size)}`,
      );
    spend(50);
    if (work > MUCH) readClock();
    engine.lastIndex = from;
    const found = engine.exec(text);
    if (found === null) return undefined;
    const match = found[0]!;
    const end = engine.lastIndex;
    const next = () => {
      if (end >= text.length) return undefined;
      const after = run(text, end);
      if (after?.match === '') throw new JsonataError('D1004', { position, value: source });
      return after;
    };
    return {
      match,
      start: found.index,
      end: found.index + match.length,
      groups: found.slice(1),
      next: asMatcher(next, 0),
    };
  };
  return asMatcher(([value, from]) => {
    // The library would search the words "undefined" and "null".
    if (value === undefined || value === null) return undefined;
    if (typeof value === 'object' || typeof value === 'function')
      throw new JsonataError('regex.input', {
        message: `The regular expression /${source}/ cannot be applied to an array, object or function; apply it to a single string`,
      });
    chargeReading(value);
    return run(String(value), typeof from === 'number' ? from : 0);
  }, 2);
}

const asMatcher = (run: (args: unknown[]) => unknown, arity: number): FunctionValue =>
  Object.assign(run as unknown as FunctionValue, { kind: 'wrapper' as const, arity, parameters: arity });
