/** Compiles an expression to a synchronous function. */
import { DocumentError } from '../../errors.ts';
import { remembering } from '../remembering.ts';
import { type Node, parse } from './ast.ts';
import { type Budget, exhausted, meter, spend, startMeter, tick } from './budget.ts';
import { BUILTINS } from './builtins.ts';
import type { Coverage } from './coverage.ts';
import { type EmitOptions, emit } from './emit.ts';
import { asError, EXHAUSTED, JsonataError } from './errors.ts';
import * as functions from './functions.ts';
import * as operators from './operators.ts';
import * as paths from './paths.ts';
import { costOf, type Engine } from './regex.ts';
import { numberText } from './text.ts';
import * as values from './values.ts';
import { type Sequence, sequence } from './values.ts';

export interface Program {
  /** Throws JsonataError. */
  evaluate(input: unknown, bindings?: Record<string, unknown>, budget?: Budget): unknown;
}

type Bindings = Record<string, unknown> | undefined;
type Run = (input: unknown, whole: unknown, bindings: Bindings) => unknown;
/** Returns a variable's value. */
type Lookup = (name: string) => unknown;

/** Runtime helpers available to generated code. */
const RUNTIME: Record<string, unknown> = {
  ...values,
  ...operators,
  ...paths,
  ...functions,
  meter,
  tick,
  numberText,
  EMPTY: Object.freeze(Object.create(null)),
  NONE: Object.freeze([]),
  UNBOUND: Symbol('unbound'),
  given: (bound: unknown, otherwise: () => unknown) => (bound === undefined ? otherwise() : bound),
  compose: () => {
    composition ??= compileProgram(unplaced(parse('function($f, $g) { function($x){ $g($f($x)) } }')), {
      engine: noPatterns,
    });
    return composition.run(null, null, undefined);
  },
};
let composition: { run: Run } | undefined;
/** Clears positions, so that errors never point into source that the author cannot see. */
const unplaced = (ast: Node): Node => JSON.parse(JSON.stringify(ast, (key, value) => (key === 'position' ? 0 : value)));
const noPatterns = (): Engine => {
  throw new Error('no pattern is expected here');
};
const NAMES = Object.keys(RUNTIME);

export interface CompileOptions {
  /** Creates the engine for a regular expression. Its errors are passed on. */
  engine: EmitOptions['engine'];
  /** Functions besides the built-in ones. */
  functions?: ReadonlyMap<string, functions.FunctionValue>;
  /** Collects branch coverage. Expressions inside `$eval` are not counted. */
  coverage?: Coverage | undefined;
}

const functionOf = (code: string, ...environment: unknown[]): unknown => {
  const source = `"use strict";\nconst {${NAMES.join(', ')}} = R;\nreturn (input, whole, bindings) => {\n${code}\n};`;
  return new Function('R', 'K', 'N', 'variable', 'evaluator', source)(RUNTIME, ...environment);
};

/** Limits of `$eval`: source length and number of cached programs. */
const EVALUATED = { characters: 10_000, remembered: 100 };

/**
 * Returns a factory of `$eval` functions. The evaluated expression sees the surrounding variables, but its own bindings
 * stay local.
 */
function evaluatorWith({ engine }: CompileOptions, all: ReadonlyMap<string, functions.FunctionValue>) {
  type Program = (input: unknown, whole: unknown, lookup: Lookup) => unknown;
  const charged = (pattern: RegExp): Engine => {
    spend(costOf(pattern) * 20);
    return engine(pattern);
  };
  const programOf = remembering(EVALUATED.remembered, (text): Program => {
    if (text.length > EVALUATED.characters)
      throw exhausted(
        `$eval was given an expression of ${text.length} characters; the limit is ${EVALUATED.characters}`,
      );
    spend(2000 + text.length * 20);
    const { code, constants } = emit(parse(text), { engine: charged, functions: all, overrides: true });
    const variable = (lookup: Lookup, name: string) => lookup(name);
    return functionOf(code, constants, all, variable, evaluator) as Run & Program;
  });
  const evaluate = (text: string, input: unknown, whole: unknown, lookup: Lookup): unknown => {
    let program: ReturnType<typeof programOf>;
    try {
      program = programOf(text);
    } catch (error) {
      throw nested('D3120', error);
    }
    try {
      return program(input, whole, lookup);
    } catch (error) {
      throw nested('D3121', error);
    }
  };
  const evaluator = (lookup: Lookup, whole: unknown): functions.FunctionValue => {
    const run = ([text, focus]: unknown[], input: unknown) =>
      text === undefined
        ? undefined
        : evaluate(String(text), focus === undefined ? input : contextOf(focus), whole, lookup);
    const made = functions.lambda(run, 2, EVAL_SIGNATURE);
    return Object.assign(made, { kind: 'native' as const });
  };
  return evaluator;
}
const EVAL_SIGNATURE = parse('function($text, $focus)<sx?:x>{$text}').signature;

/** Wraps an error from inside `$eval`. Budget errors and document errors are passed on unwrapped. */
function nested(code: string, thrown: unknown): JsonataError {
  const error = asError(thrown);
  // The position refers to source that the author cannot see.
  error.position = undefined;
  if (EXHAUSTED.has(error.code) || error.fields.cause instanceof DocumentError) return error;
  return new JsonataError(code, { value: error.message });
}

/** Adapts a JavaScript function passed in as a binding. */
const foreign = (bound: (...args: unknown[]) => unknown): functions.FunctionValue =>
  (bound as functions.FunctionValue).kind !== undefined
    ? (bound as functions.FunctionValue)
    : Object.assign((args: unknown[]) => bound(...args), {
        kind: 'wrapper' as const,
        arity: bound.length,
        parameters: bound.length,
      });

/** Throws JsonataError for a regular expression that cannot be run. */
export function compileProgram(ast: Node, options: CompileOptions): Program & { run: Run } {
  const { engine, coverage } = options;
  const all = options.functions ? new Map([...BUILTINS, ...options.functions]) : BUILTINS;
  const variable = (bindings: Bindings, name: string): unknown => {
    if (bindings === undefined || !Object.hasOwn(bindings, name)) return all.get(name);
    const bound = bindings[name];
    return typeof bound === 'function' ? foreign(bound as (...args: unknown[]) => unknown) : bound;
  };
  const evaluator = evaluatorWith(options, all);
  const make = (overrides: boolean) => {
    const { code, constants, builtins } = emit(ast, { engine, functions: all, overrides, coverage });
    return { run: functionOf(code, constants, all, variable, evaluator) as Run, builtins: new Set(builtins) };
  };
  const usual = make(false);
  let overridden: Run | undefined;
  return {
    run: usual.run,
    evaluate(input, bindings, budget) {
      let { run } = usual;
      if (bindings !== undefined)
        for (const name in bindings)
          if (usual.builtins.has(name)) {
            overridden ??= make(true).run;
            run = overridden;
            break;
          }
      startMeter(budget);
      meter.at = input;
      try {
        return run(contextOf(input), input, bindings);
      } catch (thrown) {
        throw asError(thrown);
      }
    },
  };
}

/** Wraps an input list, so that it is treated as one document rather than many. */
function contextOf(input: unknown): unknown {
  if (!Array.isArray(input) || (input as Sequence).sequence) return input;
  const made = sequence(input);
  made.outerWrapper = true;
  return made;
}
