/**
 * The built-in functions. The library's implementations are used if they are synchronous and bounded; the rest are
 * reimplemented here and in `builtins/`.
 */
import { type LibraryFunction, libraryFunctions } from './ast.ts';
import { exhausted, LIMITS, meter, spend } from './budget.ts';
import { LISTS } from './builtins/lists.ts';
import { OBJECTS } from './builtins/objects.ts';
import { BEFORE, expectDatePicture, PICTURED } from './builtins/pictures.ts';
import { STRINGS } from './builtins/strings.ts';
import type { FunctionValue } from './functions.ts';
import { text } from './text.ts';
import { isNumeric, sequence, truth } from './values.ts';

type Implementation = (...args: never[]) => unknown;

/** Taken from the library as they are: synchronous, linear in their arguments. */
const TAKEN = [
  ...['substring', 'lowercase', 'uppercase', 'length', 'trim', 'formatNumber'],
  ...[
    'formatBase',
    'formatInteger',
    'parseInteger',
    'number',
    'floor',
    'ceil',
    'round',
    'abs',
    'sqrt',
    'power',
    'random',
  ],
  ...['error', 'assert', 'base64encode', 'base64decode', 'encodeUrlComponent', 'encodeUrl'],
  ...['decodeUrlComponent', 'decodeUrl', 'toMillis', 'fromMillis'],
];

/** Library functions that are fast for strings of any length. */
const FAST = new Set(['error', 'assert']);

const OWN: Record<string, Implementation> = {
  ...LISTS,
  ...OBJECTS,
  ...STRINGS,
  string: (value: unknown, prettify?: boolean) => text(value, prettify),
  type: (value: unknown) => {
    if (value === undefined) return undefined;
    if (value === null) return 'null';
    if (Array.isArray(value)) return 'array';
    // The library reports NaN as an object.
    return typeof value === 'number' && !isNumeric(value) ? 'object' : typeof value;
  },
  boolean: (value: unknown) => (value === undefined ? undefined : truth(value)),
  not: (value: unknown) => (value === undefined ? undefined : !truth(value)),
  exists: (value: unknown) => value !== undefined,
  now: (picture?: string, zone?: string) => {
    expectDatePicture(picture);
    return taken.get('fromMillis')!.implementation(now(), picture, zone);
  },
  millis: () => now(),
};

const now = (): number => {
  if (meter.now === 0) meter.now = Date.now();
  return meter.now;
};

const names = [...TAKEN, ...Object.keys(OWN).filter((name) => name !== 'now' && name !== 'millis'), 'now', 'millis'];
const taken: Map<string, LibraryFunction> = libraryFunctions(names);

/** The `this` of the library's functions. */
const FOCUS = {
  createSequence: sequence,
  environment: {
    get timestamp() {
      return new Date(now());
    },
  },
};

const WITHOUT_ZONE = /^\d{4}(?:-[01]\d)?(?:-[0-3]\d)?T[0-2]\d:[0-5]\d:[0-5]\d(?:\.\d+)?$/;

/** The arguments of `$toMillis`. The library would read a timestamp without an offset in the machine's time zone. */
function inUtc(args: unknown[]): unknown[] {
  const [timestamp, picture] = args;
  return picture === undefined && typeof timestamp === 'string' && WITHOUT_ZONE.test(timestamp)
    ? [`${timestamp}Z`]
    : args;
}

function native(name: string): FunctionValue {
  const { implementation, signature } = taken.get(name)!;
  const ours = OWN[name] as ((...args: unknown[]) => unknown) | undefined;
  const before = BEFORE[name];
  const run = ours
    ? (args: unknown[]) => ours(...args)
    : (args: unknown[]) => {
        if (before) {
          spend(PICTURED);
          before(args);
        }
        for (const arg of args)
          if (typeof arg === 'string' && arg.length > LIMITS.slowCharacters && !FAST.has(name))
            throw exhausted(
              `$${name} was given a string of ${arg.length} characters; the limit is ${LIMITS.slowCharacters}`,
            );
        return implementation.apply(FOCUS, name === 'toMillis' ? inUtc(args) : args);
      };
  return Object.assign(run as unknown as FunctionValue, {
    kind: 'native' as const,
    arity: implementation.length,
    parameters: parametersOf(implementation),
    signature,
  });
}

/** Counts parameters as the library does, from the function's source text. */
const parametersOf = (implementation: LibraryFunction['implementation']): number =>
  /\(([^)]*)\)/.exec(implementation.toString())![1]!.split(',').length;

export const BUILTINS: ReadonlyMap<string, FunctionValue> = new Map(names.map((name) => [name, native(name)]));
