/**
 * JSONata with our functions, compiled to synchronous JavaScript under a budget. Regular expressions run on a linear-time engine.
 * Compile once, evaluate per document.
 */
import { evaluateApart } from './apart.ts';
import { asDocumentError, ExpressionSyntaxError, pointerTo } from './errors.ts';
import { FUNCTIONS } from './functions/all.ts';
import { withTables } from './functions/reference.ts';
import { parse } from './jsonata/ast.ts';
import { type Budget, meter, SLICE } from './jsonata/budget.ts';
import type { Coverage } from './jsonata/coverage.ts';
import { EXHAUSTED, type JsonataError } from './jsonata/errors.ts';
import { compileProgram, type Program } from './jsonata/program.ts';
import { type Evaluable, evaluated, isAwaited, TOO_LONG } from './lookups.ts';
import type { Expression, Form, MappingContext } from './mapping.ts';
import { LinearRegExp } from './regex.ts';
import { shapeBySchema } from './shape.ts';
import { AT_ONCE, TOO_MUCH } from './size.ts';

export { ExpressionSyntaxError } from './errors.ts';

/**
 * Throws ExpressionSyntaxError. `name` identifies the expression's owner (`Mapping order-to-850`) in runtime errors.
 * `coverage` counts the branches that evaluations take. Do not walk or serialize a result unless the context named its
 * `form`: a few steps can build one that refers to the same value 2^60 times.
 */
export const compileExpression = (source: string, name: string, coverage?: Coverage): Expression =>
  expressionOf(source, name, evaluatorOf(source, name, { coverage }));

/** Like `compileExpression`, for callers that name no `form`: the result is safe to walk or serialize as it is. */
export const compileBounded = (source: string, name: string): Expression =>
  expressionOf(source, name, evaluatorOf(source, name, { form: {} }));

function expressionOf(source: string, name: string, evaluate: Evaluate): Expression {
  const expression = new Shared(source, name, evaluate);
  return {
    source,
    takesLong: () => expression.takesLong,
    evaluate: (input, context) =>
      isAwaited() ? evaluated(expression, input, context) : evaluate(input, context, undefined),
  };
}

/** CPU time in ms below which an expression moves back to the main thread. */
const CHEAP_MS = SLICE.milliseconds / 2;

/** An expression that runs on the shared main thread, or in the worker if it is slow. */
class Shared implements Evaluable {
  readonly #source: string;
  readonly #name: string;
  readonly #evaluate: Evaluate;
  /** The last evaluation was slow, so the next one goes straight to the worker. */
  takesLong = false;

  constructor(source: string, name: string, evaluate: Evaluate) {
    this.#source = source;
    this.#name = name;
    this.#evaluate = evaluate;
  }
  here(input: unknown, context: MappingContext): unknown {
    return this.takesLong ? TOO_LONG : this.#evaluate(input, context, SLICE);
  }
  async elsewhere(input: unknown, context: MappingContext): Promise<unknown> {
    this.takesLong = true;
    const { json, milliseconds } = await evaluateApart({ source: this.#source, name: this.#name, input, context });
    this.takesLong = milliseconds > CHEAP_MS || (json?.length ?? 0) > AT_ONCE.bytes;
    if (!json) return undefined;
    const bytes = Buffer.from(json.buffer, json.byteOffset, json.length);
    return context.form?.bytes ? bytes : JSON.parse(bytes.toString());
  }
}

type Evaluate = (input: unknown, context: MappingContext, budget: Budget | undefined) => unknown;

/**
 * Returns a synchronous evaluator. With the SLICE budget, it returns TOO_LONG if that runs out or the result is large.
 * Throws the same errors as an Expression. `form` applies if the context names none.
 */
export function evaluatorOf(
  source: string,
  name: string,
  { coverage, form: usual }: { coverage?: Coverage | undefined; form?: Form } = {},
): Evaluate {
  const program = programOf(source, coverage);
  return (input, { tables, bindings, form = usual }, budget) => {
    let value: unknown;
    try {
      value = withTables(tables, () => program.evaluate(input, bindings, budget));
    } catch (error) {
      if (budget === SLICE && EXHAUSTED.has((error as JsonataError).code)) return TOO_LONG;
      throw asDocumentError(error, source, name, pointerTo(input, meter.at));
    }
    try {
      return form ? inForm(value, form, input, budget === SLICE) : value;
    } catch (error) {
      if (error === TOO_MUCH) return TOO_LONG;
      throw asDocumentError(error, source, name);
    }
  };
}

/** Throws the same errors as `shapeBySchema`. */
function inForm(value: unknown, { schema, sorted = false, bytes }: Form, input: unknown, hurried = false): unknown {
  const tree = shapeBySchema(value, schema, { sorted, input, hurried });
  return bytes && tree !== undefined ? Buffer.from(JSON.stringify(tree)) : tree;
}

function programOf(source: string, coverage: Coverage | undefined): Program {
  try {
    return compileProgram(parse(source), {
      engine: (pattern) => new LinearRegExp(pattern),
      functions: FUNCTIONS,
      coverage,
    });
  } catch (error) {
    if (error instanceof RangeError)
      throw new ExpressionSyntaxError(source, {
        message: 'The expression is nested too deeply; move parts of it into variables',
      });
    throw new ExpressionSyntaxError(source, error as { code?: string; message?: string; position?: number });
  }
}

/** Empty tables and no bindings, for expressions that may use neither. */
export const NO_CONTEXT: MappingContext = { tables: {} };
