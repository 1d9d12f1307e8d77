/**
 * Lets synchronous work wait for rows that are not in memory, for slow expressions, or for other tasks to get a turn.
 * The work is interrupted and rerun, and its earlier evaluations are replayed from a cache. A lookup of a missing row
 * returns PENDING, and the work continues only to discover further lookups, so that all rows are fetched in one batch.
 */
import { setImmediate } from 'node:timers/promises';
import { DocumentError } from '../errors.ts';
import { isSliceOver } from './jsonata/budget.ts';
import type { MappingContext } from './mapping.ts';

export type Row = Record<string, unknown>;

/** Loads the rows of one table. */
export interface RowSource {
  readonly name: string;
  /** The result has every requested key, with undefined if there is no row. */
  load(keys: readonly string[]): Promise<ReadonlyMap<string, Row | undefined>>;
}

type Rows = ReadonlyMap<RowSource, ReadonlyMap<string, Row | undefined>>;
const NO_ROWS: Rows = new Map();

/** One attempt at the work. */
interface Run {
  /** Rows that are already known. */
  rows: Rows;
  /** Rows that were requested but are not known yet. */
  asked: Map<RowSource, Set<string>> | undefined;
  /** An error that ends the work, even if an expression catches it. */
  unavailable: Error | undefined;
  /** The task to await before the work can continue. */
  awaited: (() => Promise<void>) | undefined;
  /** Results of evaluations in order, shared across runs. `evaluated` is how many this run has passed. */
  values: unknown[];
  evaluated: number;
  /** Number of results that existed when this run started. */
  given: number;
}
let current: Run | undefined;

/** Result of a lookup whose row must be fetched first. The result of this run will be discarded. */
export const PENDING: unique symbol = Symbol('pending');
const INTERRUPTED = Symbol('interrupted');

/**
 * Limit on chains of lookups that depend on each other's rows. Beyond it, the expression is assumed not to terminate.
 */
const MAX_ROUNDS = 32;

/** Returns the row that this run knows for the key, if any. An undefined `row` means that there is no such row. */
export function had(source: RowSource, key: string): { row: Row | undefined } | undefined {
  const rows = current?.rows.get(source);
  return rows?.has(key) ? { row: rows.get(key) } : undefined;
}

/** Records that the run needs the row. */
export function ask(source: RowSource, key: string): typeof PENDING {
  if (!current)
    throw new DocumentError({
      class: 'MappingFailed',
      code: 'reference.live',
      message: `ReferenceTable "${source.name}" is a live table and cannot be used in this expression; look the row up in a Mapping instead`,
    });
  current.asked ??= new Map();
  const keys = current.asked.get(source);
  if (keys) keys.add(key);
  else current.asked.set(source, new Set([key]));
  return PENDING;
}

/** Ends the run with this exact error, even if the expression catches or wraps it. */
export function giveUp(error: Error): never {
  if (current) current.unavailable ??= error;
  throw error;
}

/** An expression that can run on this thread or in the worker. */
export interface Evaluable {
  /** Evaluates on this thread for at most a time slice. Returns TOO_LONG if that is not enough. */
  here(input: unknown, context: MappingContext): unknown;
  elsewhere(input: unknown, context: MappingContext): Promise<unknown>;
}
export const TOO_LONG: unique symbol = Symbol('too long');

/** Whether the caller is inside `withRows`, which `evaluated` requires. */
export const isAwaited = (): boolean => current !== undefined;

/** Returns the result of the work's next evaluation, from an earlier run if possible. */
export function evaluated(expression: Evaluable, input: unknown, context: MappingContext): unknown {
  const run = current!;
  if (run.evaluated < run.values.length) return run.values[run.evaluated++];
  yieldIfDue(run);
  const value = expression.here(input, context);
  if (value === TOO_LONG) leave(run, expression, input, context);
  return kept(run, value);
}

/** Like `evaluated`, for a metered piece of work that has to stay on this thread. */
export function inTurn<T>(piece: () => T): T {
  const run = current!;
  if (run.evaluated < run.values.length) return run.values[run.evaluated++] as T;
  yieldIfDue(run);
  return kept(run, piece());
}

function yieldIfDue(run: Run): void {
  // A rerun must make progress before it yields again, however slow the work between evaluations is.
  const { length } = run.values;
  if ((length === 0 || length > run.given) && isSliceOver()) interrupt(run, othersTurn);
}

function kept<T>(run: Run, value: T): T {
  // Do not cache a result that was computed with missing rows, or any result after it.
  if (!run.asked) run.evaluated = run.values.push(value);
  return value;
}

/** Moves the evaluation to the worker. A separate function, so that not every evaluation allocates the closure. */
const leave = (run: Run, expression: Evaluable, input: unknown, context: MappingContext): never =>
  interrupt(run, async () => {
    run.values.push(await expression.elsewhere(input, context));
    // Receiving a large result has blocked the thread, and working with it will do so again.
    await othersTurn();
  });

function interrupt(run: Run, awaited: () => Promise<void>): never {
  // Fetch rows first, because the input may have been computed without them.
  if (!run.asked) run.awaited = awaited;
  throw INTERRUPTED;
}

let turn: Promise<void> = Promise.resolve();
/** Yields to the event loop. Waiters resume one per turn, because each will block the thread again. */
export const othersTurn = (): Promise<void> => {
  turn = turn.then(() => setImmediate());
  return turn;
};

/**
 * Runs synchronous work that evaluates expressions or looks up rows. Returns synchronously if the work is cheap and all
 * rows are in memory. `rows` override the tables' contents. Errors from the work or from fetching rows are passed on.
 */
export function withRows<T>(work: () => T, rows: Rows = NO_ROWS): T | Promise<T> {
  const run = begin(rows, []);
  const first = attempt(work, run);
  return first === INTERRUPTED ? again(work, run) : (first as T);
}

const begin = (rows: Rows, values: unknown[]): Run => ({
  rows,
  asked: undefined,
  unavailable: undefined,
  awaited: undefined,
  values,
  evaluated: 0,
  given: values.length,
});

async function again<T>(work: () => T, first: Run): Promise<T> {
  const { values } = first;
  let run = first;
  let known = 0;
  for (let round = 1; round <= MAX_ROUNDS; round++) {
    await run.awaited?.();
    const rows = run.asked ? await fetched(run.rows, run.asked) : run.rows;
    run = begin(rows, values);
    const value = attempt(work, run);
    if (value !== INTERRUPTED) return value as T;
    if (values.length > known) round = 0;
    known = values.length;
  }
  throw new DocumentError({
    class: 'MappingFailed',
    code: 'reference.chain',
    message: `Table lookups did not finish after ${MAX_ROUNDS} rounds of fetching rows; shorten chains of lookups, and do not build keys from $now, $millis or $random`,
  });
}

async function fetched(rows: Rows, asked: NonNullable<Run['asked']>): Promise<Rows> {
  const loaded = [...asked].map(async ([source, keys]) => {
    const found = await source.load([...keys]);
    const all = new Map(rows.get(source));
    for (const key of keys) all.set(key, found.get(key));
    return [source, all] as const;
  });
  return new Map([...rows, ...(await Promise.all(loaded))]);
}

/** The work's value, or INTERRUPTED. */
function attempt(work: () => unknown, run: Run): unknown {
  const before = current;
  current = run;
  try {
    const value = work();
    if (run.unavailable) throw run.unavailable;
    return run.asked || run.awaited ? INTERRUPTED : value;
  } catch (error) {
    if (run.unavailable) throw run.unavailable;
    // The failure may be caused by the missing rows, so retry with them.
    if (run.asked || run.awaited) return INTERRUPTED;
    throw error;
  } finally {
    current = before;
  }
}
