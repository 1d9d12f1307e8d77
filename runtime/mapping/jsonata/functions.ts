/** Function values and calls: signatures, tail calls, partial application and error positions. */
import type { Signature } from './ast.ts';
import { charge, exhausted, LIMITS, meter, tick } from './budget.ts';
import { asError, JsonataError } from './errors.ts';
import { mismatchOf } from './mismatch.ts';
import { isFunction, isStructure } from './values.ts';

/**
 * A lambda or built-in function. `token` is the name used in its latest call, for error messages. Wrappers (functions
 * passed as arguments) have no token and are called without a context.
 */
export interface FunctionValue {
  (args: unknown[], input: unknown): unknown;
  kind: 'lambda' | 'native' | 'wrapper';
  arity: number;
  /** Number of parameters, for partial application. */
  parameters: number;
  signature?: Signature | undefined;
  /**
   * Index of an argument that, if written as an object literal, becomes undefined when any of its values is undefined.
   */
  whole?: number | undefined;
  token?: string | undefined;
}

/** A tail call, which the caller's loop executes instead of growing the stack. */
export class Tail {
  readonly #call: [unknown, unknown[], number | undefined, string | undefined];
  constructor(target: unknown, args: unknown[], position: number | undefined, token: string | undefined) {
    this.#call = [target, args, position, token];
  }
  get call() {
    return this.#call;
  }
}
export const tail = (...call: ConstructorParameters<typeof Tail>): Tail => new Tail(...call);

export function lambda(
  run: (args: unknown[], input: unknown) => unknown,
  parameters: number,
  signature?: Signature,
): FunctionValue {
  return Object.assign(run as unknown as FunctionValue, {
    kind: 'lambda' as const,
    arity: parameters,
    parameters,
    signature,
  });
}

const asFunction = (value: unknown): FunctionValue | undefined =>
  typeof value === 'function' && (value as FunctionValue).kind !== undefined ? (value as FunctionValue) : undefined;

/** Wraps a function that is passed as an argument, to be called later without a context. */
export function argument(value: unknown): unknown {
  if (!isFunction(value)) return value;
  const target = value as FunctionValue;
  const wrapper = ((args: unknown[]) => apply(target, args, null)) as unknown as FunctionValue;
  return Object.assign(wrapper, { kind: 'wrapper' as const, arity: target.arity, parameters: target.parameters });
}

/** Calls a function and runs any resulting tail calls. */
export function apply(target: unknown, args: unknown[], input: unknown): unknown {
  let result = once(asFunction(target), args, input);
  while (result instanceof Tail) {
    if (--meter.left < 0) tick();
    const [next, nextArgs, position, token] = result.call;
    const callee = asFunction(next);
    if (callee && callee.kind !== 'wrapper' && token !== undefined) callee.token = token;
    result = once(callee, nextArgs, input, position);
  }
  return result;
}

/** Makes a single call. `position` is given for a tail call, whose caller has already returned. */
function once(callee: FunctionValue | undefined, args: unknown[], input: unknown, position?: number): unknown {
  try {
    if (callee === undefined) throw new JsonataError('T1006');
    if (--meter.left < 0) tick();
    if (++meter.depth > LIMITS.depth)
      throw exhausted(`function calls are nested more than ${LIMITS.depth} deep; look for endless recursion`, 'D1011');
    if (callee.kind === 'native') charge(args);
    const result = callee(callee.signature ? validated(callee.signature, args, input) : args, input);
    meter.depth--;
    return result;
  } catch (thrown) {
    const error = asError(thrown);
    error.token ??= callee?.token;
    error.position ||= position;
    throw error;
  }
}

/**
 * A call written in the expression. Errors get the position of the innermost call, which is more useful than the
 * library's outermost.
 */
export function call(
  target: unknown,
  args: unknown[],
  input: unknown,
  position: number,
  token: string | undefined,
): unknown {
  const callee = asFunction(target);
  if (callee && callee.kind !== 'wrapper') callee.token = token;
  const { at } = meter;
  try {
    const result = apply(target, args, input);
    meter.at = at;
    return result;
  } catch (thrown) {
    const error = asError(thrown);
    error.position ||= position;
    if (!error.token) error.token = token;
    throw error;
  }
}

/**
 * One-letter codes for complex parameter types. Each letter is followed by `!` (required), `-` (defaults to the
 * context) or `?` (optional).
 */
const LETTERS: Record<string, string> = {
  '(nsb)': 'q',
  '(sf)': 'g',
  '(oa)': 'p',
  'a<n>': 'N',
  'a<s>': 'S',
  'f<s:o>': 'f',
};
const PARAMETER = /(\((?:nsb|sf|oa)\)|a<[ns]>|f<s:o>|[snboxaf])([-?]?)/g;
const known = new Map<string, string | undefined>();

/** Converts a signature to letters and marks; undefined if it is too complex. */
function simple({ definition }: Signature): string | undefined {
  if (known.has(definition)) return known.get(definition);
  const parameters = definition.slice(1, -1).replace(/:[^:<>]*(?:<[^<>]*>)?$/, '');
  const plain = parameters.replace(PARAMETER, (_, type, mark) => `${LETTERS[type] ?? type}${mark || '!'}`);
  known.set(definition, /^(?:[a-zA-Z][-?!])*$/.test(plain) ? plain : undefined);
  return known.get(definition);
}

/** The library's argument validation, with a fast path for complete arguments of the right types. */
function validated(signature: Signature, args: unknown[], input: unknown): unknown[] {
  const plain = simple(signature);
  if (plain !== undefined && fits(plain, args)) return args;
  try {
    return signature.validate(args, input);
  } catch (thrown) {
    const error = asError(thrown);
    if (error.code === 'T0410' || error.code === 'T0411')
      error.fields.mismatch = mismatchOf(signature, args, input, error.fields);
    throw error;
  }
}

function fits(plain: string, args: unknown[]): boolean {
  if (args.length * 2 > plain.length) return false;
  for (let i = 0; i < args.length; i++)
    if (args[i] === undefined ? plain[i * 2] === 'f' : !isOf(plain[i * 2]!, args[i])) return false;
  for (let i = args.length * 2 + 1; i < plain.length; i += 2) if (plain[i] !== '?') return false;
  return true;
}

function isOf(letter: string, value: unknown): boolean {
  const type = typeof value;
  switch (letter) {
    case 's':
      return type === 'string';
    case 'n':
      return type === 'number';
    case 'b':
      return type === 'boolean';
    case 'q':
      return type === 'string' || type === 'number' || type === 'boolean';
    case 'f':
      return type === 'function';
    case 'g':
      return type === 'string' || type === 'function';
    case 'o':
      return type === 'object' && value !== null && !Array.isArray(value);
    case 'p':
      return type === 'object' && value !== null;
    case 'x':
      return true;
    case 'a':
      return Array.isArray(value);
    case 'N':
      return Array.isArray(value) && value.every((member) => typeof member === 'number');
    case 'S':
      return Array.isArray(value) && value.every((member) => typeof member === 'string');
    default:
      return false;
  }
}

export const HOLE = Symbol('?');

export function partial(
  target: unknown,
  args: unknown[],
  position: number,
  token: string | undefined,
  near: boolean,
): FunctionValue {
  const callee = asFunction(target);
  if (callee === undefined) throw new JsonataError(near ? 'T1007' : 'T1008', { position, token });
  const count = Math.min(callee.parameters, args.length);
  // Partial application skips signatures. `$sum` and the like need theirs, which turns a single number into an array.
  // So does a built-in that is given an array or object, which JavaScript might convert to a string outside the budget.
  const { signature } = callee;
  const aggregates = signature?.definition === '<a<n>:n>';
  const open = Array.from({ length: count }, (_, i) => i).filter((i) => args[i] === HOLE);
  return lambda((given, input) => {
    const all: unknown[] = Array.from({ length: count }, (_, i) => (args[i] === HOLE ? undefined : args[i]));
    open.forEach((index, i) => {
      all[index] = given[i];
    });
    if (callee.kind !== 'native') return callee(all, input);
    charge(all);
    return callee(signature && (aggregates || all.some(isStructure)) ? validated(signature, all, input) : all, input);
  }, open.length);
}

/** `lhs ~> rhs`. `compose` returns the library's expression for chaining two functions. */
export function pipe(left: unknown, right: unknown, position: number, compose: () => unknown): unknown {
  if (!isFunction(right)) throw new JsonataError('T2006', { position, value: right });
  if (isFunction(left)) return apply(compose(), [left, right], null);
  try {
    return apply(right, [left], null);
  } catch (thrown) {
    const error = asError(thrown);
    error.position ||= position;
    throw error;
  }
}

/** Calls a built-in's callback with up to three arguments, depending on its arity. */
export function callback(target: unknown, first: unknown, second: unknown, third: unknown): unknown {
  const { arity } = target as FunctionValue;
  meter.at = first;
  const args = arity >= 3 ? [first, second, third] : arity === 2 ? [first, second] : [first];
  return invoke(target, args);
}

/** Calls a function value without a context, in place of the library's `func.apply(this, args)`. */
export const invoke = (target: unknown, args: unknown[]): unknown =>
  (target as FunctionValue).kind === 'wrapper' ? (target as FunctionValue)(args, null) : apply(target, args, null);

/** Throws T1005 ("Did you mean …?") if the target is undefined but its name with a `$` exists. */
export function expectCallable(target: unknown, visible: unknown, position: number, name: string): void {
  if (target === undefined && visible) throw new JsonataError('T1005', { position, token: name });
}
