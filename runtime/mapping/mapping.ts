/** JSONata with our functions, under a budget. Compile once, evaluate per document. */
import type { PENDING } from './lookups.ts';

export interface Table {
  readonly name: string;
  /** Columns of the key. */
  readonly key: readonly string[];
  /** Row for a key (one value, or several for a composite key), or undefined. A live table may have to fetch it, see lookups.ts. `date`: ISO 8601; default now. */
  get(key: readonly unknown[], date?: string): Record<string, unknown> | undefined | typeof PENDING;
  /** Rows whose columns have these values, of the date as for `get`: how many, and the first. */
  find(columns: Record<string, unknown>, date?: string): Found | typeof PENDING;
}
export type Found = ArrayLike<Record<string, unknown>>;
export interface MappingContext {
  tables: Record<string, Table>;
  /** Further variables without `$`, e.g. `partner`, `document`, `payload`. */
  bindings?: Record<string, unknown>;
}
export interface Expression {
  readonly source: string;
  /** It did the last time, and is evaluated by another thread until it does not: whoever waits for it waits for all others there. */
  readonly takesLong: boolean;
  /**
   * Value of the expression on the input; undefined where JSONata yields nothing. Synchronous, and inside of `withRows` (lookups.ts) over
   * within milliseconds: what takes longer is evaluated by another thread.
   * Throws DocumentError: MappingFailed (with place.position), ReferenceDataMissing, or MappingFailed
   * `budget.exceeded` when it used up its steps or its second of CPU.
   */
  evaluate(input: unknown, context: MappingContext): unknown;
}
