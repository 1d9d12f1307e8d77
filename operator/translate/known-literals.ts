/** Checks the literals that an expression returns against the values and the format that a schema allows. */
import { formatNames } from 'ajv-formats/dist/formats.js';
import { GS1_FORMATS } from '../../runtime/mapping/functions/gs1.ts';
import { remembering } from '../../runtime/mapping/remembering.ts';
import { schemaValidator } from '../../runtime/pipeline/plan/schema.ts';
import type { Schema } from './known-schema.ts';

/** The formats that documents are validated against. Schemas generated for EDI also name others. */
const FORMATS: ReadonlySet<unknown> = new Set([...formatNames, ...Object.keys(GS1_FORMATS)]);
/** The runtime's own validator, so that lint and the runtime cannot disagree. */
const validatorOf = remembering(FORMATS.size, (format) => schemaValidator({ format }));

const DESCRIPTIONS: ReadonlyMap<unknown, string> = new Map([
  ['date', 'a date such as "2026-11-24"'],
  ['time', 'a time with its offset, such as "08:00:00Z"'],
  ['date-time', 'a timestamp with its offset, such as "2026-11-24T08:00:00Z"'],
  ['gtin', '8, 12, 13 or 14 digits that end with their check digit'],
  ['gln', '13 digits that end with their check digit'],
  ['sscc', '18 digits that end with their check digit'],
]);

/** Returns why the schema does not allow the value, or undefined if nothing is known against it. */
export function literalFault(value: unknown, schema: Schema): [message: string, remedy: string] | undefined {
  const shown = JSON.stringify(value);
  const allowed = Object.hasOwn(schema, 'const') ? [schema.const] : schema.enum;
  if (Array.isArray(allowed) && !allowed.includes(value)) {
    const some = allowed.slice(0, 8).map((one) => JSON.stringify(one));
    return [`the result type does not allow ${shown} here`, `allowed values: ${some.join(', ')}`];
  }
  const { format } = schema;
  if (!FORMATS.has(format) || validatorOf(String(format))(value)) return undefined;
  return [
    `the result type expects the format ${format} here, which ${shown} does not have`,
    `write ${DESCRIPTIONS.get(format) ?? `a valid ${format}`}, or omit the value`,
  ];
}
