/**
 * Checks a canonical body against its type's schema and rules, and computes what identifies it: keys, revision and
 * hash.
 */
import type { ErrorObject } from 'ajv';
import { canonicalJson, sha256Hex } from '../../canonical.ts';
import { DocumentError, type Violation } from '../../errors.ts';
import { type Row, type RowSource, withRows } from '../../mapping/lookups.ts';
import type { Expression, MappingContext } from '../../mapping/mapping.ts';
import { isTruthy } from '../../mapping/truth.ts';
import type { NeededKeys } from '../../plan.ts';
import { valueAt } from '../../pointer.ts';
import { type Member, membersAt } from '../../tables/list-at.ts';
import { TableUnavailableError } from '../../tables/live.ts';
import { MAX_HEADER_VALUE } from '../headers.ts';
import type { CompiledType } from '../plan/compiled.ts';

const MAX_VIOLATIONS = 100;

/** Explanations for formats whose names a sender may not know. */
const FORMATS: Readonly<Record<string, string>> = {
  date: 'must be a date such as 2026-11-24',
  'date-time': 'must be a time such as 2026-11-24T09:30:00Z',
  gtin: 'must be a GTIN: 8, 12, 13 or 14 digits, the last of them its check digit',
  gln: 'must be a GLN: 13 digits, the last of them its check digit',
  sscc: 'must be an SSCC: 18 digits, the last of them its check digit',
};

/** Maximum number of allowed values listed in an error message. */
const MAX_CHOICES = 12;

export function messageOf({ keyword, params, message = keyword, instancePath }: ErrorObject, body: unknown): string {
  const { format = '', allowedValues = [] } = params as { format?: string; allowedValues?: readonly unknown[] };
  if (keyword === 'type') return `${message}, not ${kindOf(valueAt(body, instancePath))}`;
  if (keyword !== 'enum') return FORMATS[format] ?? message;
  const choices = allowedValues.slice(0, MAX_CHOICES).map((value) => JSON.stringify(value));
  return `must be one of ${choices.join(', ')}${allowedValues.length > MAX_CHOICES ? ' …' : ''}`;
}

function kindOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'number') return Number.isInteger(value) ? 'a number' : 'a number with decimals';
  return { string: 'a text', boolean: 'a boolean' }[typeof value as string] ?? 'an object';
}

/** Throws ValidationFailed with up to 100 violations, or with only the first if there are thousands. */
export function checkSchema(type: CompiledType, body: unknown): void {
  if (type.validate(body)) return;
  const violations = (type.validate.errors ?? []).slice(0, MAX_VIOLATIONS).map((error): Violation => {
    const missing =
      error.keyword === 'required' ? `/${(error.params as { missingProperty: string }).missingProperty}` : '';
    const unknown =
      error.keyword === 'additionalProperties'
        ? `/${(error.params as { additionalProperty: string }).additionalProperty}`
        : '';
    return {
      code: `schema.${error.keyword}`,
      message: messageOf(error, body),
      place: { path: error.instancePath + missing + unknown, in: type.plan.name },
    };
  });
  throw invalid(type, violations);
}

export interface Checked {
  warnings: Violation[];
  /** Unavailable live tables that allow provisional acceptance. The rules that need them are checked later. */
  unchecked: string[];
}

/**
 * Throws ValidationFailed if a rule with severity Reject is violated, and TableUnavailableError if a required live
 * table is unavailable. `rows` overrides the rows that the rules see in live tables.
 */
export async function checkRules(
  type: CompiledType,
  body: unknown,
  bindings: Record<string, unknown>,
  rows?: Map<RowSource, Map<string, Row | undefined>>,
): Promise<Checked> {
  const check = (rules: CompiledType['rules']) => applyRules(type, rules, body, bindings, rows);
  try {
    return { warnings: await check(type.rules), unchecked: [] };
  } catch (error) {
    if (!(error instanceof TableUnavailableError && error.provisional)) throw error;
  }
  const checked: Checked = { warnings: [], unchecked: [] };
  for (const rule of type.rules)
    try {
      checked.warnings.push(...(await check([rule])));
    } catch (error) {
      if (!(error instanceof TableUnavailableError && error.provisional)) throw error;
      checked.unchecked.push(error.table);
      checked.warnings.push(provisional(type, rule.plan.name, error));
    }
  return checked;
}

export const provisional = (type: CompiledType, rule: string | undefined, error: Error): Violation => ({
  code: 'table.provisional',
  message: `${rule ? `Rule ${rule} was not checked` : 'Nothing was reserved'}: ${error.message}. The document is accepted provisionally, and will be checked before it is delivered`,
  place: { path: '', in: type.plan.name },
});

async function applyRules(
  type: CompiledType,
  rules: CompiledType['rules'],
  body: unknown,
  bindings: Record<string, unknown>,
  rows: Map<RowSource, Map<string, Row | undefined>> | undefined,
): Promise<Violation[]> {
  const due = rules.flatMap((rule) => elements(body, rule.plan.each).map((element) => ({ rule, ...element })));
  const context: MappingContext = { tables: type.tables, bindings: { ...bindings, document: body } };
  const { rejects, warnings } = await withRows(() => {
    const found = { rejects: [] as Violation[], warnings: [] as Violation[] };
    for (const { rule, value, pointer } of due) {
      if (found.rejects.length >= MAX_VIOLATIONS) break;
      if (!isTruthy(rule.when.evaluate(value, context))) continue;
      const { name, field, severity } = rule.plan;
      found[severity === 'Reject' ? 'rejects' : 'warnings'].push({
        code: `rule.${name}`,
        message: String(rule.message.evaluate(value, context) ?? name),
        place: { path: field ? `${pointer}/${field.replace(/^\//, '')}` : pointer, in: type.plan.name },
      });
    }
    return found;
  }, rows);
  if (rejects.length > 0) throw invalid(type, rejects);
  return warnings;
}

/** The values that a rule applies to, with their JSON pointers. */
const elements = (body: unknown, each: string | undefined): Member[] =>
  each ? membersAt(body, each) : [{ value: body, pointer: '' }];

const invalid = (type: CompiledType, violations: Violation[]) => {
  const first = violations[0]!;
  const more = violations.length > 1 ? ` (and ${violations.length - 1} more)` : '';
  return new DocumentError({
    class: 'ValidationFailed',
    code: first.code,
    message: `${type.plan.type} ${first.place?.path || '/'}: ${first.message}${more}`,
    violations,
  });
};

export interface Identified {
  keys: Record<string, string[]>;
  revision?: { key: string; sequence: string; action: string };
  bodyHash: string;
  body: Buffer;
}

/** Computes the business keys, revision and hash of a canonical body. Call only inside `withRows`. */
export function identify(type: CompiledType, body: unknown): Identified {
  const keys = keysOf(type, body);
  const { revision } = type;
  const bytes = Buffer.from(canonicalJson(body));
  return {
    keys,
    ...(revision && {
      revision: {
        key: revisionKeyOf(type, revision.key, body),
        sequence: revision.sequence ? revisionPart(type, revision.sequence, body) : '',
        action: revision.action ? revisionPart(type, revision.action, body) : '',
      },
    }),
    bodyHash: sha256Hex(bytes),
    body: bytes,
  };
}

/**
 * Throws ValidationFailed (to be parked) if the document would join no transaction. A cancellation or reversal is
 * exempt: it joins that of the document it withdraws.
 */
export function checkKeys({ plan }: CompiledType, { keys, revision }: Identified, neededKeys: NeededKeys): void {
  const needed = neededKeys[plan.type];
  if (!needed || needed.some(({ key }) => keys[key]?.some((value) => value.trim() !== ''))) return;
  if (/^(?:cancel|reverse)$/i.test(revision?.action ?? '')) return;
  const code = 'process.noKey';
  const violations = needed.flatMap(({ key, process }): Violation[] => {
    // A root that is still on its last good version may not define the key yet, so no document could have it.
    const expression = plan.keys.find(({ name }) => name === key)?.expression;
    if (expression === undefined) return [];
    const message = `has no ${key} (${expression.slice(0, 100)}), so it belongs to no transaction of BusinessProcess ${process}`;
    return [{ code, message, place: { path: '', in: plan.name } }];
  });
  if (!violations[0]) return;
  const message = `${plan.type} ${violations[0].message}`;
  throw new DocumentError({ class: 'ValidationFailed', code, message, violations, disposition: 'Park' });
}

/** Throws if the key is empty, because all documents without a key would count as revisions of each other. */
function revisionKeyOf(type: CompiledType, expression: Expression, body: unknown): string {
  const key = revisionPart(type, expression, body);
  if (key !== '') return key;
  const message = `revision.keyExpression returned no value, so the document that it revises cannot be identified: ${expression.source.slice(0, 100)}`;
  throw invalid(type, [{ code: 'revision.noKey', message, place: { path: '', in: type.plan.name } }]);
}

/** Throws ValidationFailed if the value is too long for the message header that carries the revision. */
function revisionPart(type: CompiledType, expression: Expression, body: unknown): string {
  const text = texts(type, expression, body).join(' ');
  if (text.length <= MAX_HEADER_VALUE) return text;
  const message = `the revision expression ${expression.source.slice(0, 100)} gives ${text.length} characters, but at most ${MAX_HEADER_VALUE} are allowed`;
  throw invalid(type, [{ code: 'revision.tooLong', message, place: { path: '', in: type.plan.name } }]);
}

/** Call only inside `withRows`. */
function keysOf(type: CompiledType, body: unknown): Record<string, string[]> {
  const keys: Record<string, string[]> = {};
  for (const { name, expression } of type.keys) {
    const values = texts(type, expression, body);
    if (values.length > 0) keys[name] = [...new Set(values)].sort();
  }
  return keys;
}

/** The business keys of a refused body, or none if they cannot be computed. */
export async function keysOfRefused(type: CompiledType, body: unknown): Promise<Record<string, string[]>> {
  try {
    return await withRows(() => keysOf(type, body));
  } catch {
    return {};
  }
}

function texts(type: CompiledType, expression: Expression, body: unknown): string[] {
  const value = expression.evaluate(body, { tables: type.tables });
  if (typeof value === 'string') return [value];
  const flat = Array.isArray(value) ? value.flat(Number.POSITIVE_INFINITY) : [value];
  return flat.filter((v) => v !== undefined && v !== null).map(String);
}
