/**
 * Resource limits of one evaluation. Evaluation is synchronous and blocks its thread, so one global meter is enough.
 * Every loop iteration and call costs a step, large strings and lists cost steps in proportion to their size, and the
 * clock and the heap are checked periodically. Work between two checks stays below about 25 ms: larger operations are
 * refused or done in pieces.
 */
import { getHeapStatistics } from 'node:v8';
import { JsonataError } from './errors.ts';

export const LIMITS = {
  /** Steps of one evaluation. */
  steps: 20_000_000,
  /**
   * Thread CPU time in ms, so that an evaluation ends within a second. Wall time would blame the expression for other
   * load on the machine.
   */
  milliseconds: 900,
  /** Growth of the heap in MiB. The longest range and a copy of it fit. */
  mebibytes: 192,
  /** Maximum call depth. */
  depth: 1000,
  /** Maximum list length. */
  members: 1_000_000,
  /** Maximum string length. */
  characters: 16 * 1024 * 1024,
  /** Maximum string length for functions that process it character by character. */
  slowCharacters: 500_000,
  /** Maximum length of a number or date picture, and of a string parsed with one. */
  picture: 1000,
  /** Maximum width for `$pad`. */
  padding: 100_000,
} as const;

export interface Budget {
  readonly steps: number;
  readonly milliseconds: number;
  /** Not needed if the steps are few, because a step allocates at most a few hundred bytes. */
  readonly mebibytes?: number;
}

/** The time slice that one evaluation, or several in a row, may take on a thread that has other work. */
export const SLICE: Budget = { steps: 200_000, milliseconds: 5 };

/** Steps between two clock checks. */
const CHUNK = 10_000;

export const meter = {
  /** Steps until the clock is read again. Generated code counts this down. */
  left: CHUNK,
  steps: 0,
  depth: 0,
  /** The thread's CPU time in µs at the first clock check, about a millisecond after the start; -1 until then. */
  since: -1,
  /** The least heap use in bytes that a check has seen. It falls when earlier garbage is collected. */
  leastHeap: Number.POSITIVE_INFINITY,
  /** Budget of the current evaluation. */
  budget: LIMITS as Budget,
  /** Steps used by earlier evaluations since the last yield to the event loop. */
  before: 0,
  /** The evaluation's timestamp for `$now()` and `$millis()`, in epoch ms; 0 until first used. */
  now: 0,
  /** The current context value, used to locate errors in the document. */
  at: undefined as unknown,
};
export type Meter = typeof meter;

/** Fixed overhead of an evaluation, in steps. */
const BEGINNING = 50;

/** Steps used since the meter was started. */
export const stepsUsed = (): number => meter.steps + CHUNK - meter.left;

export function startMeter(budget: Budget = LIMITS): void {
  meter.before += stepsUsed() + BEGINNING;
  meter.left = CHUNK;
  meter.steps = 0;
  meter.depth = 0;
  meter.since = -1;
  meter.leastHeap = Number.POSITIVE_INFINITY;
  meter.budget = budget;
  meter.now = 0;
  meter.at = undefined;
}

/** Reads the clock; throws when the steps, the time or the memory are used up. */
export function tick(): void {
  meter.steps += CHUNK - meter.left;
  meter.left = CHUNK;
  if (meter.steps > meter.budget.steps)
    throw exhausted(
      `more than ${meter.budget.steps} steps; look for endless recursion or nested loops over large arrays`,
      'D1012',
    );
  readClock();
  if (meter.budget.mebibytes !== undefined) readHeap(meter.budget.mebibytes);
}

/** Earlier garbage can hide growth until it is collected, so an evaluation may hold up to twice its limit. */
function readHeap(mebibytes: number): void {
  const used = getHeapStatistics().used_heap_size;
  meter.leastHeap = Math.min(meter.leastHeap, used);
  if (used - meter.leastHeap > mebibytes * 2 ** 20)
    throw exhausted(`more than ${mebibytes} MiB of memory; look for large arrays or strings that are built in a loop`);
}

/** Throws when the time is used up. */
export function readClock(): void {
  const { user, system } = process.threadCpuUsage();
  if (meter.since < 0) meter.since = user + system;
  else if (user + system - meter.since > meter.budget.milliseconds * 1000)
    throw exhausted(
      `more than ${meter.budget.milliseconds} ms of CPU time; look for endless recursion or nested loops over large arrays`,
      'D1012',
    );
}

/** Whether evaluations have used up a slice since this last returned true. If so, the caller should yield. */
export function isSliceOver(): boolean {
  if (meter.before < SLICE.steps) return false;
  meter.before = 0;
  return true;
}

/**
 * Announces work that later evaluations profit from, such as building an index. It counts against the time slice, so
 * that such work does not add up in one turn of the event loop, but not against the steps of this evaluation.
 */
export function invest(steps: number): void {
  if (meter.budget === SLICE) readClock();
  countInSlice(steps);
}

/** Counts work outside an evaluation against the time slice. Never throws. */
export function countInSlice(steps: number): void {
  meter.before += steps;
}

/** Charges the given number of steps. */
export function spend(steps: number): void {
  meter.left -= steps;
  if (meter.left < 0) tick();
}

/** Creates a budget error, using the library's code if it has one for that limit. */
export const exhausted = (message: string, code: 'D1011' | 'D1012' | 'D2015' | 'budget.exceeded' = 'budget.exceeded') =>
  new JsonataError(code, { message });

/** Charges steps for the size of a function's string and list arguments. */
export function charge(args: readonly unknown[]): void {
  for (let i = 0; i < args.length; i++) {
    const arg = args[i];
    if (typeof arg === 'string') chargeReading(arg);
    else if (Array.isArray(arg) && arg.length > 8) spend(arg.length >> 2);
  }
}

/** Charges for a whole string. Required before reading any part of it, because that copies all of a concatenated one. */
export function chargeReading(value: unknown): void {
  if (typeof value === 'string' && value.length > 64) spend(value.length >> 4);
}

/** Charges for finding out which of two values sorts first. */
export function chargeOrdering(left: unknown, right: unknown): void {
  chargeReading(left);
  chargeReading(right);
}

/** Charges for testing two values for equality. Strings of different lengths are not read. */
export function chargeComparison(left: unknown, right: unknown): void {
  if (typeof left === 'string' && typeof right === 'string' && left.length === right.length) chargeReading(left);
}

/** Throws if a list of this length is not allowed; otherwise charges for the members that are new in it. */
export function expectMembers(count: number, added = count): void {
  if (count > LIMITS.members) throw exhausted(`an array of ${count} items; the limit is ${LIMITS.members}`, 'D2015');
  spend(added >> 4);
}

/** Throws if a string of this length is not allowed; otherwise charges for the characters that are new in it. */
export function expectCharacters(count: number, added = count): void {
  if (count > LIMITS.characters) throw exhausted(`a string of ${count} characters; the limit is ${LIMITS.characters}`);
  spend(added >> 6);
}
