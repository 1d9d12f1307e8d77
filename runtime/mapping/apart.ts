/**
 * Evaluates slow expressions one at a time in a worker thread (apart-thread.ts), so that they block nothing else. The
 * thread starts on demand and ends when idle. Tables stay in the main thread, and the worker asks for the rows it
 * needs.
 */
import { once } from 'node:events';
import { extname } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { DocumentError, type DocumentErrorOptions } from '../errors.ts';
import { type Budget, LIMITS, startMeter, stepsUsed } from './jsonata/budget.ts';
import { inTurn, PENDING, type Row, withRows } from './lookups.ts';
import type { MappingContext, Table } from './mapping.ts';

export interface Evaluation {
  source: string;
  /** The expression's owner, for error messages. */
  name: string;
  input: unknown;
  context: MappingContext;
}
export interface Evaluated {
  /** The result as JSON, whose memory is moved between the threads instead of being copied. */
  json: Uint8Array | undefined;
  /** CPU time, without writing the result. */
  milliseconds: number;
}

/** The message that starts an evaluation in the worker. */
export type Task = Omit<Evaluation, 'context'> & {
  bindings: MappingContext['bindings'];
  form: MappingContext['form'];
  tables: Record<string, Pick<Table, 'name' | 'key'>>;
};
/** Replies to the worker's questions; undefined if the lookup failed. */
export type Answers = { answers: Answer[] | undefined };
/** A message from the worker. */
export type Told = { questions: Question[] } | Evaluated | { error: DocumentErrorOptions };

/** A call of `Table.get` or, without `parts`, of `Table.find`. */
export interface Question {
  table: string;
  parts?: readonly unknown[];
  columns?: Row;
  date?: string;
}
/** The first matching row and the number of matches, or the table's error. */
export type Answer = { row: Row | undefined; length: number } | { error: DocumentErrorOptions };

/** The worker ends after this much idle time. */
const IDLE_MS = 30_000;
/**
 * The worker's heap: room for what an evaluation may allocate, for its input and for one large allocation. The
 * budget must end an evaluation first, because a large allocation in a full heap ends the whole process.
 */
const HEAP_MIB = LIMITS.mebibytes + 320;
/**
 * A watchdog, in case an expression evades its own budget: the worker is checked every LOOK_MS and terminated after
 * MOST_CPU_MS. The margin is large because serializing the result of the largest documents takes seconds on a slow
 * machine.
 */
const LOOK_MS = 1_000;
const MOST_CPU_MS = 8 * LIMITS.milliseconds;
/** Number of unanswered checks after which the worker is considered stuck. */
const MOST_SILENT = 30;

let thread: Worker | undefined;
let idle: NodeJS.Timeout | undefined;
let busy = false;
/** Waiting evaluations by expression. Expressions take turns. */
const waiting = new Map<string, (() => void)[]>();

/** Rejects with the same errors as an Expression, or with an error thrown by a table. */
export async function evaluateApart(evaluation: Evaluation): Promise<Evaluated> {
  if (busy) await turnOf(`${evaluation.name}\n${evaluation.source}`);
  busy = true;
  clearTimeout(idle);
  thread ??= start();
  thread.ref();
  const watched = watch(thread);
  try {
    return await converse(thread, evaluation, watched.signal);
  } catch (error) {
    if (!watched.signal.aborted) throw error;
    end();
    throw new DocumentError({
      class: 'MappingFailed',
      code: 'budget.exceeded',
      message: `${evaluation.name}: the expression exceeded its budget (${watched.signal.reason.message})`,
      cause: watched.signal.reason,
    });
  } finally {
    watched.stop();
    thread?.unref();
    next();
  }
}

function turnOf(expression: string): Promise<void> {
  return new Promise((resolve) => {
    const line = waiting.get(expression);
    if (line) line.push(resolve);
    else waiting.set(expression, [resolve]);
  });
}

function next(): void {
  const [first] = waiting;
  if (!first) {
    busy = false;
    idle = setTimeout(end, IDLE_MS).unref();
    return;
  }
  const [expression, line] = first;
  const begin = line.shift()!;
  waiting.delete(expression);
  if (line.length > 0) waiting.set(expression, line);
  begin();
}

export function start(): Worker {
  // In the image, the worker is a separate file next to the bundle that contains this code.
  const file = new URL(`./apart-thread${extname(import.meta.filename)}`, import.meta.url);
  const worker = new Worker(file, { name: 'expressions', resourceLimits: { maxOldGenerationSizeMb: HEAP_MIB } });
  // An out-of-memory error may arrive after or between evaluations. Without a listener it would crash the process.
  worker.on('error', () => {});
  worker.once('exit', () => {
    if (thread === worker) thread = undefined;
  });
  return worker;
}

function end(): void {
  void thread?.terminate();
  thread = undefined;
}

/** Monitors the worker. The signal aborts with an explanatory Error if it fails, hangs or uses too much CPU. */
export function watch(worker: Worker): { signal: AbortSignal; stop(): void } {
  const broken = new AbortController();
  const fail = (error: Error) => broken.abort(error);
  const gone = () => fail(new Error('its worker thread stopped'));
  worker.on('error', fail).on('messageerror', fail).on('exit', gone);
  let silent = 0;
  let before: NodeJS.CpuUsage | undefined;
  const look = async () => {
    if (++silent > MOST_SILENT)
      return fail(new Error(`its worker thread did not respond for ${(MOST_SILENT * LOOK_MS) / 1_000} s`));
    const used = await worker.cpuUsage(before).catch((error) => {
      // Not started yet, as on a busy machine. Termination is reported by `exit`.
      if (error.code === 'ERR_WORKER_NOT_RUNNING') return undefined;
      throw error;
    });
    if (!used) return;
    silent = 0;
    if (!before) before = used;
    else if (used.user + used.system > MOST_CPU_MS * 1_000) fail(new Error(`more than ${MOST_CPU_MS} ms of CPU time`));
  };
  const looking = setInterval(() => void look().catch(fail), LOOK_MS);
  return {
    signal: broken.signal,
    stop() {
      clearInterval(looking);
      worker.off('error', fail).off('messageerror', fail).off('exit', gone);
    },
  };
}

async function converse(
  worker: Worker,
  { source, name, input, context: { tables, bindings, form } }: Evaluation,
  signal: AbortSignal,
): Promise<Evaluated> {
  const named = Object.entries(tables).map(([alias, { name, key }]) => [alias, { name, key }]);
  worker.postMessage({ source, name, input, bindings, form, tables: Object.fromEntries(named) } satisfies Task);
  const answersTo = answerer(tables);
  let trouble: Error | undefined;
  for (;;) {
    const [told] = (await once(worker, 'message', { signal })) as [Told];
    // A message arrives in the middle of a turn of the event loop, where the next yield would let nothing else run.
    await setImmediate();
    if ('questions' in told) {
      const answers = await answersTo(told.questions).catch((error: Error) => {
        trouble = error;
        return undefined;
      });
      worker.postMessage({ answers } satisfies Answers);
    } else if ('error' in told) {
      throw trouble ?? new DocumentError(told.error);
    } else return told;
  }
}

const UNLIMITED: Budget = { steps: Number.POSITIVE_INFINITY, milliseconds: Number.POSITIVE_INFINITY };
const TOO_MANY_INDEXES: DocumentErrorOptions = {
  class: 'MappingFailed',
  code: 'budget.exceeded',
  message:
    'The lookups exceeded their budget by building indexes; search each table by fewer different sets of columns',
};

/** Answers the questions of one evaluation. They share a budget, and other work gets its turn between them. */
function answerer(tables: MappingContext['tables']): (questions: readonly Question[]) => Promise<Answer[]> {
  let steps = 0;
  const metered = (question: Question): Answer => {
    if (steps > LIMITS.steps) return { error: TOO_MANY_INDEXES };
    startMeter(UNLIMITED);
    const answer = answerTo(question, tables[question.table]!);
    steps += stepsUsed();
    return answer;
  };
  return async (questions) => withRows(() => questions.map((question) => inTurn(() => metered(question))));
}

function answerTo({ parts, columns, date }: Question, table: Table): Answer {
  try {
    if (parts) {
      const row = table.get(parts, date);
      return row === PENDING || row === undefined ? { row: undefined, length: 0 } : { row, length: 1 };
    }
    const rows = table.find(columns!, date);
    return rows === PENDING ? { row: undefined, length: 0 } : { row: rows[0], length: rows.length };
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    return { error: errorToTell(error) };
  }
}

/** Extracts the parts of an error that can be sent to another thread. */
export const errorToTell = ({
  class: errorClass,
  code,
  message,
  waitsFor,
  violations,
}: DocumentError): DocumentErrorOptions => ({
  class: errorClass,
  code,
  message,
  ...(waitsFor && { waitsFor }),
  violations: [...violations],
});
