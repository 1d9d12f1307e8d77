/** Validators of documents. While one works, nothing else does: so none takes longer than about as long as the document is. */
import { Ajv2020, type ValidateFunction } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import { Decimal } from 'decimal.js';
import { canonicalJson } from '../../canonical.ts';
import { GS1_FORMATS } from '../../mapping/functions/gs1.ts';
import { SchemaPattern } from './pattern.ts';

type Schema = Record<string, unknown>;

/** Errors that are gathered before it is enough: a document of a megabyte may have millions. */
const MOST_ERRORS = 2_000;

/**
 * Finds all errors of a document, or the first alone where there are more than thousands. An ajv for each schema, so that two types may both say
 * `$id: line`.
 */
export function schemaValidator(schema: Schema): ValidateFunction {
  const findAll = compile(schema, true);
  let findFirst: ValidateFunction | undefined;
  const judge = (find: ValidateFunction, body: unknown): boolean => {
    const valid = find(body);
    validator.errors = find.errors;
    return valid;
  };
  const validate = (body: unknown): body is unknown => {
    try {
      return judge(findAll, body);
    } catch (thrown) {
      if (typeof thrown !== 'number') throw thrown;
    }
    findFirst ??= compile(schema, false);
    return judge(findFirst, body);
  };
  const validator = Object.assign(validate, findAll);
  return validator;
}

const PATTERNS = Object.assign((source: string, flags: string) => new SchemaPattern(source, flags), {
  code: 'SchemaPattern',
});

/** That of ajv-formats goes through a text anew from each colon and each `@`. This one does not, and takes no white space. */
const LINEAR_URL = new RegExp(
  (addFormats.default.get('url') as RegExp).source.replace('^', '^(?=\\S*$)').replace('(?::\\S*)?@', '@'),
  'iu',
);

/** With `allErrors` it throws the number of errors where that gets too large: what ajv generates counts them in `errors`. */
function compile(schema: Schema, allErrors: boolean): ValidateFunction {
  const enough = (code: string) =>
    code.replace(/errors(?:\+\+| = vErrors\.length);/g, `$&if(errors > ${MOST_ERRORS})throw errors;`);
  const ajv = new Ajv2020({
    allErrors,
    strict: false,
    messages: true,
    formats: GS1_FORMATS,
    code: { regExp: PATTERNS, ...(allErrors && { process: enough }) },
  });
  addFormats.default(ajv);
  ajv.addFormat('url', LINEAR_URL);
  // Its own compares each item with each.
  ajv.removeKeyword('uniqueItems').addKeyword({
    keyword: 'uniqueItems',
    type: 'array',
    schemaType: 'boolean',
    validate: (unique: boolean, items: unknown[]) =>
      !unique || new Set(items.map((item) => canonicalJson(item))).size === items.length,
    error: { message: 'must NOT have duplicate items' },
  });
  // Its own divides doubles, by which 19.99 is no multiple of 0.01.
  ajv.removeKeyword('multipleOf').addKeyword({
    keyword: 'multipleOf',
    type: 'number',
    schemaType: 'number',
    validate: (step: number, value: number) => new Decimal(value).mod(step).isZero(),
    error: { message: ({ schema: step }) => `must be multiple of ${step}` },
  });
  return ajv.compile(schema);
}
