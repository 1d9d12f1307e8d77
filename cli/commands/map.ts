/**
 * `crossdock map eval`: evaluates expressions. Exits with 1 if a single expression (not --batch) fails, and with 2 on a
 * usage error.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { loadFolder } from '../../crds/folder.ts';
import { checkExpression } from '../../operator/translate/expressions.ts';
import { decodeJson } from '../../runtime/formats/json/json.ts';
import { readLines } from '../../runtime/lines.ts';
import { place } from '../../runtime/mapping/errors.ts';
import { tablesIn } from '../built.ts';
import { mustExist, USAGE_ERROR } from '../folder.ts';
import { DEVELOP, examples } from '../help.ts';
import { Evaluator } from '../map.ts';

interface Flags {
  input?: string;
  tables?: string;
  batch?: boolean;
}

export function register(program: Command): void {
  const map = program.command('map').helpGroup(DEVELOP).description('Try out JSONata mapping expressions');
  map
    .command('eval')
    .summary('Evaluate an expression against a JSON document')
    .description(
      'Evaluate an expression against a JSON document\n\nWith --batch, reads one JSON object {expression, input, bindings?} per line from standard input and writes one {value} or {error} per line, in the same order.',
    )
    .addHelpText(
      'after',
      examples(['List the items of an order', "crossdock map eval 'lines.item' --input order.json"]),
    )
    .argument('[expression]', 'JSONata expression; omit it with --batch')
    .option('--input <file>', 'JSON document to evaluate against, or - for standard input (default: no document)')
    .option('--tables <folder>', 'Folder with the ReferenceTables that $reference looks up')
    .option('--batch', 'Evaluate many expressions from standard input, one per line')
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : USAGE_ERROR))
    .action(async (expression: string | undefined, flags: Flags, command: Command) => {
      if ((expression === undefined) !== (flags.batch === true))
        command.error('error: give either an expression or --batch', { exitCode: USAGE_ERROR });
      if (flags.tables !== undefined) mustExist(flags.tables, command);
      const evaluator = new Evaluator(flags.tables === undefined ? {} : tablesIn(await loadFolder(flags.tables)));
      if (expression === undefined) return batch(evaluator);
      for (const { line, column, message, remedy } of checkExpression(expression).warnings)
        process.stderr.write(`warning: line ${line}, column ${column}: ${message} — ${remedy}\n`);
      const { value, error } = await evaluator.evaluate({ expression, input: documentOf(flags.input, command) });
      if (error) {
        const missing = error.code === 'reference.unknownTable' && flags.tables === undefined;
        const remedy = missing ? '; pass the folder that contains it with --tables' : '';
        // The message of a syntax error already includes its position.
        const named = error.position === undefined || error.message.endsWith(place(expression, error.position));
        const where = named ? '' : `${place(expression, error.position!)}: `;
        process.stderr.write(`error: ${where}${error.message}${remedy} (${error.code})\n`);
        process.exitCode = 1;
      } else if (value !== undefined)
        process.stdout.write(`${JSON.stringify(value, null, isDeeper(value, INDENTED_LEVELS) ? 0 : 2)}\n`);
    });
}

/** A result with more levels is printed on one line, because its indentation could take gigabytes. */
const INDENTED_LEVELS = 32;

const isDeeper = (value: unknown, levels: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (levels === 0 || Object.values(value).some((member) => isDeeper(member, levels - 1)));

function documentOf(file: string | undefined, command: Command): unknown {
  if (file === undefined) return undefined;
  const fail = (message: string) => command.error(`error: ${file}${message}`, { exitCode: USAGE_ERROR });
  let bytes: Buffer;
  try {
    bytes = readFileSync(file === '-' ? 0 : file);
  } catch (error) {
    return fail(`: ${(error as Error).message}`);
  }
  // Parse as the pipeline does: accept a byte order mark and keep all digits of an SSCC.
  const { value, problems } = decodeJson(bytes);
  const wrong = problems.find(({ severity }) => severity === 'Error');
  return wrong ? fail(`:${wrong.place.line ?? 1}: ${wrong.message}`) : value;
}

/** Evaluates standard input line by line, respecting backpressure on standard output. */
async function batch(evaluator: Evaluator): Promise<void> {
  for await (const line of readLines(process.stdin)) {
    if (line.trim() === '') continue;
    const answer = `${JSON.stringify(await evaluator.line(line))}\n`;
    if (!process.stdout.write(answer)) await once(process.stdout, 'drain');
  }
}
