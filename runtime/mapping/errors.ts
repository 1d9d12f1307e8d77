/** Converts expression errors to document errors with locations. */
import { DocumentError } from '../errors.ts';
import { remedyForHabit } from './habits.ts';
import { EXHAUSTED } from './jsonata/errors.ts';

export class ExpressionSyntaxError extends Error {
  readonly code: string;
  /** Offset in the expression's text. */
  readonly position: number;
  constructor(source: string, error: { code?: string; message?: string; position?: number | undefined }) {
    const remedy = remedyForHabit(source, error.code, error.position);
    super(`${error.message ?? 'syntax error'} at ${place(source, error.position ?? 0)}${remedy ? `; ${remedy}` : ''}`);
    this.name = 'ExpressionSyntaxError';
    this.code = error.code ?? 'S0000';
    this.position = error.position ?? 0;
  }
}

/** Formats an offset as `line 3, column 7` (1-based). */
export const place = (source: string, position: number): string => {
  const before = source.slice(0, position).split('\n');
  return `line ${before.length}, column ${(before.at(-1)?.length ?? 0) + 1}`;
};

interface Thrown {
  code?: string;
  message?: string;
  position?: number | undefined;
  fields?: { cause?: unknown };
}

const CALCULATE = 'to calculate with a string, use an exact function such as $decimalAdd, or convert it with $number';
/** Advice added to JSONata errors. They are mostly caused by values from files, which are strings. */
const MENDED: Readonly<Record<string, string>> = {
  T0412: 'convert each item first, as in lines.$number(quantity) or lines.$string(line); $decimalSum also adds strings',
  T1003: 'convert the key with $string',
  D1004: 'make the pattern match at least one character: use + instead of *',
  D3110: 'convert it with $readDate or $fromZone',
  T1006: 'check the name of the function; crossdock lint reports unknown functions',
  T2001: CALCULATE,
  T2002: CALCULATE,
  T2009: 'to compare a string with a number, use $decimalCompare, or convert the string with $number',
};

/** `name` identifies the expression's owner. `path` is the JSON pointer of the value being evaluated, if known. */
export function asDocumentError(error: unknown, source: string, name: string, path?: string): DocumentError {
  const { code = '', message = String(error), position, fields } = error as Thrown;
  const inner = error instanceof DocumentError ? error : fields?.cause;
  const at = { ...(position !== undefined && { position }), ...(path !== undefined && { path }) };
  const placed = Object.keys(at).length > 0 ? { place: { ...at, in: name } } : {};
  const where = `${position === undefined ? '' : `, ${place(source, position)}`}${path ? `, at ${path}` : ''}`;
  if (inner instanceof DocumentError)
    return new DocumentError({
      class: inner.class,
      code: inner.code,
      message: `${name}${where}: ${inner.message}`,
      ...(inner.waitsFor && { waitsFor: inner.waitsFor }),
      violations: [{ code: inner.code, message: inner.message, ...placed }],
    });
  const exhausted = EXHAUSTED.has(code) || error instanceof RangeError;
  const remedy = MENDED[code] ? ` (${MENDED[code]})` : '';
  const said = exhausted ? `the expression exceeded its budget (${message})` : `${message}${remedy}`;
  return new DocumentError({
    class: 'MappingFailed',
    code: exhausted ? 'budget.exceeded' : code || 'mapping.threw',
    message: `${name}${where}: ${said}`.slice(0, 1000),
    violations: [{ code: code || 'mapping.threw', message: said.slice(0, 500), ...placed }],
    cause: error,
  });
}

/** Maximum number of objects that `pointerTo` visits. */
const SEARCHED = 100_000;

/** Finds the JSON pointer of an object in a document, by identity. Undefined if it is not found within the limit. */
export function pointerTo(document: unknown, wanted: unknown): string | undefined {
  if (typeof wanted !== 'object' || wanted === null) return undefined;
  const waiting: [value: unknown, pointer: string][] = [[document, '']];
  for (let seen = 0; seen < waiting.length && seen < SEARCHED; seen++) {
    const [value, pointer] = waiting[seen]!;
    if (value === wanted) return pointer;
    if (typeof value !== 'object' || value === null) continue;
    for (const [key, member] of Object.entries(value))
      if (typeof member === 'object' && member !== null)
        waiting.push([member, `${pointer}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`]);
  }
  return undefined;
}
