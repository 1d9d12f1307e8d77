/** Evaluates expressions outside a pipeline, with one answer per request. */
import { DocumentError } from '../runtime/errors.ts';
import { compileBounded, ExpressionSyntaxError } from '../runtime/mapping/compile.ts';
import type { Expression, Table } from '../runtime/mapping/mapping.ts';

interface EvalRequest {
  expression: string;
  input?: unknown;
  bindings?: Record<string, unknown>;
}
/** Both fields are absent if the expression has no result. */
interface EvalAnswer {
  value?: unknown;
  error?: { code: string; message: string; position?: number };
}

const REMEMBERED = 1000;

export class Evaluator {
  /** Cache keyed by source, oldest first. */
  readonly #compiled = new Map<string, Expression>();
  readonly #tables: Record<string, Table>;

  /** `tables` are the tables available to `$reference`. */
  constructor(tables: Record<string, Table> = {}) {
    this.#tables = tables;
  }

  async evaluate({ expression, input, bindings }: EvalRequest): Promise<EvalAnswer> {
    try {
      const context = { tables: this.#tables, ...(bindings && { bindings }) };
      return { value: this.#compile(expression).evaluate(input, context) };
    } catch (error) {
      return { error: answerTo(error) };
    }
  }

  /** Evaluates one line of NDJSON. */
  async line(text: string): Promise<EvalAnswer> {
    let request: unknown;
    try {
      request = JSON.parse(text);
    } catch (error) {
      return invalid(`the line is not valid JSON: ${(error as Error).message}`);
    }
    const { expression, bindings } = (request ?? {}) as Partial<EvalRequest>;
    if (typeof expression !== 'string') return invalid('"expression" must be a string');
    if (bindings !== undefined && (typeof bindings !== 'object' || bindings === null || Array.isArray(bindings)))
      return invalid('"bindings" must be an object');
    return this.evaluate(request as EvalRequest);
  }

  #compile(source: string): Expression {
    const known = this.#compiled.get(source);
    if (known) return known;
    const made = compileBounded(source, 'expression');
    if (this.#compiled.size >= REMEMBERED) this.#compiled.delete(this.#compiled.keys().next().value!);
    this.#compiled.set(source, made);
    return made;
  }
}

const invalid = (message: string): EvalAnswer => ({ error: { code: 'request.invalid', message } });

function answerTo(error: unknown): NonNullable<EvalAnswer['error']> {
  if (error instanceof ExpressionSyntaxError) {
    const { code, message, position } = error;
    return { code, message, position };
  }
  if (!(error instanceof DocumentError)) throw error;
  const [violation] = error.violations;
  const { position, path } = violation?.place ?? {};
  // Prefer JSONata's own error code, if there is one, to the pipeline's.
  const library = violation && /^[DSTU]\d{4}$/.test(violation.code) ? violation.code : undefined;
  return {
    code: library ?? error.code,
    message: `${path ? `at ${path}: ` : ''}${violation?.message ?? error.message}`,
    position,
  };
}
