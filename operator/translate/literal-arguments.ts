/** Finds calls of Crossdock's functions that fail for every document, by their literal arguments or the number of arguments. */
import { DocumentError } from '../../runtime/errors.ts';
import { DEFINITIONS } from '../../runtime/mapping/functions/all.ts';
import { countCheckOf } from '../../runtime/mapping/functions/definition.ts';
import type { Node } from '../../runtime/mapping/jsonata/ast.ts';

/** For each function, valid arguments to use in place of those that come from the document. */
const SAMPLES = new Map<unknown, (literals: unknown[]) => unknown[]>([
  ['readDate', () => [undefined, 'YYYYMMDD']],
  ['writeDate', () => [undefined, 'YYYYMMDD']],
  ['decimalDivide', () => [1, 1, 2, 'up']],
  ['decimalRound', () => [1, 2, 'up']],
  ['convertUnit', ([, from, to]) => [1, to ?? 'EA', from ?? 'EA']],
]);

/** `isChained`: the first argument comes from `~>`. */
export function wrongLiteralOf(
  { type, procedure, arguments: args = [] }: Node,
  isChained: boolean,
): [position: number, message: string, remedy: string] | undefined {
  if (type !== 'function' || procedure?.type !== 'variable') return undefined;
  const name = String(procedure.value);
  if (!Object.hasOwn(DEFINITIONS, name)) return undefined;
  const definition = DEFINITIONS[name]!;
  const { run, signature } = definition;
  // Those with a signature rely on it to keep numbers out.
  const given = args.map((one) =>
    one.type === 'string' || (one.type === 'number' && !signature) ? one.value : undefined,
  );
  const literals = isChained ? [undefined, ...given] : given;
  const samples = SAMPLES.get(name)?.(literals);
  try {
    // The first argument is the data, which is not checked here.
    if (samples) run(...(literals.map((literal, i) => (i === 0 ? samples[0] : (literal ?? samples[i]))) as never[]));
    countCheckOf(name, definition)(literals.length);
    return undefined;
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    const [message, remedy = 'correct the arguments of this call'] = error.message.split('; ');
    return [(procedure.position ?? 0) - name.length - 1, message!, remedy];
  }
}
