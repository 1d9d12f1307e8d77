/** JSONata with our functions, under a budget. Compile once, evaluate per document. */
import type { PENDING } from './lookups.ts';

export interface Table {
  readonly name: string;
  /** Columns of the key. */
  readonly key: readonly string[];
  /**
   * Returns the row for a key (several values if it is composite), or undefined. A live table may have to fetch it; see
   * lookups.ts. `date` is ISO 8601 and defaults to now.
   */
  get(key: readonly unknown[], date?: string): Record<string, unknown> | undefined | typeof PENDING;
  /**
   * Finds the rows with these column values; `date` as for `get`. Only the length and the first row are guaranteed. May
   * charge the running budget for building an index.
   */
  find(columns: Record<string, unknown>, date?: string): Found | typeof PENDING;
}
export type Found = ArrayLike<Record<string, unknown>>;
export interface MappingContext {
  tables: Record<string, Table>;
  /** Further variables without `$`, e.g. `partner`, `document`, `payload`. */
  bindings?: Record<string, unknown>;
  /** The form of the result. It is produced where the expression runs, so a large one does not block the main thread. */
  form?: Form;
}
/** A result in any form is a tree of JSON values within the size limit (size.ts), or undefined. */
export interface Form {
  /** The schema to which the result is coerced (shape.ts). */
  schema?: Record<string, unknown> | undefined;
  /** Sort object keys as in canonical JSON. Otherwise they keep the expression's order. */
  sorted?: boolean;
  /** Return the result as JSON in a Buffer. */
  bytes?: boolean;
}
export interface Expression {
  readonly source: string;
  /**
   * Whether the last evaluation was slow. Until one is fast again, the expression runs in the worker thread and queues
   * with all other slow ones. Not a getter, because V8 stores object literals with getters as slow dictionaries.
   */
  readonly takesLong: () => boolean;
  /**
   * Evaluates the expression; undefined if JSONata yields nothing. Synchronous. Inside `withRows` (lookups.ts) it
   * blocks for only a few milliseconds, and slower evaluations move to a worker thread.
   *
   * Throws DocumentError: MappingFailed (with place.position), ReferenceDataMissing, or MappingFailed `budget.exceeded`
   * if it used up its steps or its second of CPU, or if its result is too large.
   */
  evaluate(input: unknown, context: MappingContext): unknown;
}
