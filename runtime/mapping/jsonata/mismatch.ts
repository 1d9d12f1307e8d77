/**
 * Explains why arguments do not fit a signature. The library's own error often names the wrong argument: if the first
 * parameter can come from the context, it blames the second argument for a fault of the first.
 */
import type { Signature } from './ast.ts';
import { describe, type ErrorFields } from './errors.ts';

const TYPES: Record<string, [name: string, accepts: (value: unknown) => boolean]> = {
  s: ['a string', (value) => typeof value === 'string'],
  n: ['a number', (value) => typeof value === 'number'],
  b: ['a boolean', (value) => typeof value === 'boolean'],
  l: ['null', (value) => value === null],
  o: ['an object', (value) => typeof value === 'object' && value !== null && !Array.isArray(value)],
  a: ['an array', Array.isArray],
  f: ['a function or regular expression', (value) => typeof value === 'function'],
  j: ['a JSON value', (value) => typeof value !== 'function'],
  x: ['a value', () => true],
};

interface Parameter {
  /** A letter of TYPES, or several in parentheses. */
  type: string;
  /** `?` if optional, `-` if the context can take its place, `+` if repeated. */
  mark: string;
}

function parametersOf({ definition }: Signature): Parameter[] {
  let text = definition.slice(1, -1);
  while (/<[^<>]*>/.test(text)) text = text.replace(/<[^<>]*>/g, '');
  const parameters = text.split(':')[0]!.matchAll(/(\([a-z]*\)|[a-z])([-?+]?)/g);
  return [...parameters].map(([, type, mark]) => ({ type: type!, mark: mark! }));
}

const typesOf = ({ type }: Parameter) => [...type].flatMap((letter) => (TYPES[letter] ? [TYPES[letter]] : []));

function fits(parameter: Parameter | undefined, value: unknown): boolean {
  if (!parameter) return false;
  // A single value counts as an array of one.
  if (parameter.type === 'a') return true;
  if (value === undefined) return parameter.type !== 'f';
  return typesOf(parameter).some(([, accepts]) => accepts(value));
}

function remedyFor({ type }: Parameter, value: unknown): string {
  if (type === 'n' && typeof value === 'string') return '; convert it with $number';
  if (type === 's' && typeof value === 'number') return '; convert it with $string';
  if (Array.isArray(value)) return '; select one item, or call the function for each item';
  return value === null ? '; test for null first' : '';
}

const counted = (count: number): string => `${count} argument${count === 1 ? '' : 's'}`;

/** Continues the sentence "Function … ". `thrown` has the fields of the library's error. */
export function mismatchOf(signature: Signature, args: unknown[], context: unknown, thrown: ErrorFields): string {
  const all = parametersOf(signature);
  const asThrown = `does not accept ${describe(thrown.value)} as argument ${thrown.index}`;
  if (all.some(({ mark }) => mark === '+')) return asThrown;
  if (args.length > all.length) return `takes at most ${counted(all.length)}, but is given ${args.length}`;
  const [first, second] = all;
  const usesContext =
    first?.mark === '-' &&
    args.length < all.length &&
    !fits(first, args[0]) &&
    fits(first, context) &&
    fits(second, args[0]);
  const parameters = usesContext ? all.slice(1) : all;
  const at = args.findIndex((value, i) => !fits(parameters[i], value));
  if (at < 0) {
    const least = parameters.filter(({ mark }) => mark !== '?').length;
    return args.length < least ? `needs at least ${counted(least)}, but is given ${args.length}` : asThrown;
  }
  const wanted = typesOf(parameters[at]!).map(([name]) => name);
  const given = args[at] === undefined ? 'no value' : describe(args[at]);
  return `needs ${wanted.join(' or ')} as argument ${at + 1}, but is given ${given}${remedyFor(parameters[at]!, args[at])}`;
}
