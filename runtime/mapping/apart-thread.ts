/**
 * The worker thread of apart.ts. Evaluates one expression at a time and asks the main thread for the table rows it
 * needs.
 */
import { once } from 'node:events';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { parentPort } from 'node:worker_threads';
import { DocumentError } from '../errors.ts';
import {
  type Answer,
  type Answers,
  type Evaluated,
  errorToTell,
  type Question,
  type Task,
  type Told,
} from './apart.ts';
import { evaluatorOf } from './compile.ts';
import { asDocumentError } from './errors.ts';
import { LIMITS, startMeter } from './jsonata/budget.ts';
import { ask, had, type PENDING, type Row, type RowSource, withRows } from './lookups.ts';
import type { Found, MappingContext, Table } from './mapping.ts';
import { shapeBySchema } from './shape.ts';

const port = parentPort!;
const tell = (told: Told, moved?: ArrayBuffer[]): void => port.postMessage(told, moved);

/** Compiled expressions by name and source. */
const known = new Map<string, ReturnType<typeof evaluatorOf>>();
const REMEMBERED = 200;

function evaluatorFor({ name, source }: Task): ReturnType<typeof evaluatorOf> {
  const id = `${name}\n${source}`;
  const made = known.get(id) ?? evaluatorOf(source, name);
  if (known.size >= REMEMBERED) known.clear();
  known.set(id, made);
  return made;
}

async function evaluate(task: Task): Promise<Evaluated> {
  const source = new Rows();
  const tables = Object.entries(task.tables).map(([alias, table]) => [alias, source.table(alias, table)]);
  const context: MappingContext = {
    tables: Object.fromEntries(tables),
    ...(task.bindings && { bindings: task.bindings }),
  };
  const expression = evaluatorFor(task);
  let milliseconds = 0;
  const value = await withRows(() => {
    const before = process.threadCpuUsage();
    try {
      return expression(task.input, context, { ...LIMITS, milliseconds: LIMITS.milliseconds - milliseconds });
    } finally {
      const { user, system } = process.threadCpuUsage(before);
      milliseconds += (user + system) / 1_000;
    }
  });
  return { json: jsonOf(value, task), milliseconds };
}

function jsonOf(
  value: unknown,
  { source, name, input, form: { schema, sorted = false } = {} }: Task,
): Evaluated['json'] {
  try {
    const tree = shapeBySchema(value, schema, { sorted, input });
    // Unlike a Buffer, this array never shares its memory with others.
    return tree === undefined ? undefined : new TextEncoder().encode(JSON.stringify(tree));
  } catch (error) {
    throw asDocumentError(error, source, name);
  }
}

/** Maximum questions per message, so that answering does not block the main thread. */
const AT_ONCE = 1_000;

/** The row source for all tables. Each key is a Question as JSON. */
class Rows implements RowSource {
  readonly name = 'elsewhere';

  table(alias: string, { name, key }: Task['tables'][string]): Table {
    return {
      name,
      key,
      get: (parts, date) => {
        const found = this.#find({ table: alias, parts, ...(date !== undefined && { date }) });
        return typeof found === 'symbol' ? found : found[0];
      },
      find: (columns, date) => this.#find({ table: alias, columns, ...(date !== undefined && { date }) }),
    };
  }

  #find(question: Question): Found | typeof PENDING {
    const key = JSON.stringify(question);
    const answer = had(this, key)?.row as Answer | undefined;
    if (!answer) return ask(this, key);
    if ('error' in answer) throw new DocumentError(answer.error);
    return answer.row ? { length: answer.length, 0: answer.row } : [];
  }

  async load(keys: readonly string[]): Promise<ReadonlyMap<string, Row>> {
    const rows = new Map<string, Row>();
    for (let from = 0; from < keys.length; from += AT_ONCE) {
      const some = keys.slice(from, from + AT_ONCE);
      tell({ questions: some.map((key) => JSON.parse(key) as Question) });
      const [{ answers }] = (await once(port, 'message')) as [Answers];
      if (!answers)
        throw new DocumentError({
          class: 'MappingFailed',
          code: 'reference.away',
          message: 'The rows of a ReferenceTable could not be fetched',
        });
      for (const [i, key] of some.entries()) rows.set(key, answers[i] as unknown as Row);
    }
    return rows;
  }
}

function errorOf(error: unknown): DocumentError {
  if (error instanceof DocumentError) return error;
  const message = `The expression cannot be evaluated: ${(error as Error).message}`;
  return new DocumentError({ class: 'MappingFailed', code: 'mapping.threw', message });
}

/** More garbage than this is collected between evaluations, because it would hide the next one's use of memory. */
const GARBAGE_BYTES = 64 * 2 ** 20;
setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

async function answer(): Promise<void> {
  const [task] = (await once(port, 'message')) as [Task];
  try {
    const evaluated = await evaluate(task);
    tell(evaluated, evaluated.json && [evaluated.json.buffer as ArrayBuffer]);
  } catch (error) {
    tell({ error: errorToTell(errorOf(error)) });
  }
}

for (;;) {
  await answer();
  // The meter still refers to a value of the evaluation.
  startMeter();
  if (getHeapStatistics().used_heap_size > GARBAGE_BYTES) collectGarbage();
}
