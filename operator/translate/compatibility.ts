/**
 * Whether who reads documents by one JSON Schema takes all that are written by another: what a new version of a DocumentType breaks. A field that the
 * writer's schema does not name counts as never written, though JSON Schema allows it. A keyword that cannot be compared, such as `anyOf`, is a
 * break unless both say the same; then the schemas that it refers to are compared.
 */
import { canonicalJson } from '../../runtime/canonical.ts';
import { SchemaPattern } from '../../runtime/pipeline/plan/pattern.ts';
import { schemaValidator } from '../../runtime/pipeline/plan/schema.ts';
import { valueAt } from '../../runtime/pointer.ts';
import { own } from './world-index.ts';

export interface Break {
  /** JSON pointer that goes through lists, '' for the document. */
  field: string;
  /** What is written and not taken: `may be missing`. */
  what: string;
}
type Schema = Record<string, unknown>;
/** `true` takes everything, `false` nothing. */
type Node = Schema | boolean;
interface Members {
  properties?: Record<string, Node>;
  required?: string[];
  additionalProperties?: Node;
  unevaluatedProperties?: Node;
  patternProperties?: Record<string, Node>;
  prefixItems?: Node[];
  items?: Node;
}

const TYPES = ['null', 'boolean', 'integer', 'number', 'string', 'array', 'object'];
/** What is beyond a bound; 1 where a higher one takes less, -1 where a lower one does. */
const BOUNDS: Record<string, readonly [1 | -1, string]> = {
  minimum: [1, 'below'],
  maximum: [-1, 'above'],
  minLength: [1, 'shorter than'],
  maxLength: [-1, 'longer than'],
  minItems: [1, 'shorter than'],
  maxItems: [-1, 'longer than'],
};
/** Compared by themselves, or nothing that a document could violate. */
const KNOWN = new Set([
  ...['$ref', '$defs', 'definitions', '$id', '$schema', '$comment', 'title', 'description', 'default', 'examples'],
  ...['type', 'enum', 'const', 'properties', 'required', 'additionalProperties', 'items', 'deprecated'],
  ...['nullable', '$anchor'],
  ...Object.keys(BOUNDS),
]);

/** Of a schema that is referred to at several places the first. */
export function breaksOf(writer: Schema, reader: Schema): Break[] {
  const breaks: Break[] = [];
  const pairs: { written: Node; read: Node; field: string }[] = [];
  const known = new Map<Node, Set<Node>>();
  const compare = (written: Node, read: Node, field: string): void => {
    const before = known.get(written) ?? new Set();
    // It may refer to itself.
    if (before.has(read)) return;
    known.set(written, before.add(read));
    pairs.push({ written, read, field });
  };
  compare(writer, reader, '');
  for (const { written, read, field } of pairs) {
    const source = referred(written, writer);
    const to = referred(read, reader);
    if (source === false || to === true) continue;
    const from = source === true ? {} : source;
    const values = valuesOf(from);
    const found = to === false ? ['may be there'] : values ? valuesRefused(values, to, reader) : refused(from, to);
    for (const what of found) breaks.push({ field, what });
    if (to === false || values || valuesOf(to)) continue;
    for (const keyword of otherKeywords(to))
      if (isSame(from[keyword], to[keyword]))
        for (const reference of referencesIn(to[keyword])) compare(reference, reference, field);
    if (typesOf(from).includes('object')) {
      for (const name of (to as Members).required ?? [])
        if (!(from as Members).required?.includes(name))
          breaks.push({ field: `${field}/${name}`, what: 'may be missing' });
      for (const [name, ...pair] of fieldsOf(from, to, writer)) compare(...pair, `${field}/${name}`);
    }
    if (typesOf(from).includes('array')) {
      const { prefixItems = [], items = true }: Members = from;
      for (const item of [...(to.prefixItems ? [] : prefixItems), items])
        compare(item, (to as Members).items ?? true, field);
    }
  }
  return breaks;
}

/** Each field that may be written, `*` for many, with its schema there and here. */
function* fieldsOf(
  from: Schema & Members,
  to: Schema & Members,
  writer: Schema,
): Generator<[name: string, written: Node, read: Node]> {
  const { properties = {}, patternProperties = {}, additionalProperties = from.unevaluatedProperties } = from;
  const { properties: taken = {}, additionalProperties: others = to.unevaluatedProperties ?? true } = to;
  const added = Object.entries(taken).filter(([name]) => !Object.hasOwn(properties, name));
  for (const [name, property] of Object.entries(properties)) yield [name, property, own(taken, name) ?? others];
  for (const keyword of BRANCHES) {
    // What the same branches name is evaluated for the reader, too.
    const unnamed = isSame(from[keyword], to[keyword]) ? (to.additionalProperties ?? true) : others;
    for (const [name, property] of namedIn(from[keyword], writer))
      if (!Object.hasOwn(properties, name) && (from.additionalProperties ?? true) === true)
        yield [name, property, own(taken, name) ?? unnamed];
  }
  for (const [pattern, property] of Object.entries(patternProperties)) {
    if (!to.patternProperties) yield ['*', property, others];
    for (const [name, read] of added) if (new SchemaPattern(pattern, 'u').test(name)) yield [name, property, read];
  }
  if (typeof additionalProperties !== 'object') return;
  yield ['*', additionalProperties, others];
  // `{}` says no more than `true`.
  if (Object.keys(additionalProperties).length > 0)
    for (const [name, read] of added) yield [name, additionalProperties, read];
}

const BRANCHES = ['allOf', 'anyOf', 'oneOf', 'then', 'else'];
/** The fields that one or several branches name, at any depth of branching. */
function namedIn(branches: unknown, root: Schema, seen = new Set<Node>()): [string, Node][] {
  return ([branches ?? []].flat() as Node[]).flatMap((node) => {
    const branch = seen.has(node) || referred(node, root);
    seen.add(node);
    if (typeof branch === 'boolean') return [];
    const deeper = BRANCHES.flatMap((keyword) => namedIn(branch[keyword], root, seen));
    return [...Object.entries((branch as Members).properties ?? {}), ...deeper];
  });
}

/** By a pointer, an `$anchor` or an `$id`. */
function targetOf(ref: string, root: Schema): Node | undefined {
  const [id, fragment = ''] = ref.split('#');
  const within = (value: unknown): Schema[] =>
    typeof value === 'object' && value !== null ? [value as Schema, ...Object.values(value).flatMap(within)] : [];
  const base = id ? within(root).find(({ $id }) => `/${$id}`.endsWith(`/${id}`)) : root;
  const isAnchor = fragment !== '' && !fragment.startsWith('/');
  return isAnchor ? within(base).find(({ $anchor }) => $anchor === fragment) : (valueAt(base, fragment) as Node);
}

/** With what its `$ref` names in the same schema. */
function referred(node: Node, root: Schema, way: readonly Node[] = []): Node {
  if (typeof node === 'boolean' || typeof node.$ref !== 'string' || way.includes(node)) return node;
  const { $ref: ref, ...beside } = node;
  const found = targetOf(ref as string, root);
  if (found === undefined || typeof found === 'boolean') return found ?? node;
  const named = referred(found, root, [...way, node]);
  if (typeof named === 'boolean') return named;
  const [base, more]: [Members, Members] = [named, beside];
  return {
    ...named,
    ...beside,
    properties: { ...base.properties, ...more.properties },
    required: [...new Set([...(base.required ?? []), ...(more.required ?? [])])],
  };
}

function referencesIn(value: unknown): Schema[] {
  if (typeof value !== 'object' || value === null) return [];
  return typeof (value as Schema).$ref === 'string' ? [value as Schema] : Object.values(value).flatMap(referencesIn);
}

const otherKeywords = (schema: Schema): string[] =>
  Object.keys(schema).filter((keyword) => !KNOWN.has(keyword) && !keyword.startsWith('x-'));
const isSame = (one: unknown, other: unknown): boolean => canonicalJson([one]) === canonicalJson([other]);

const valuesOf = (schema: Schema): unknown[] | undefined =>
  schema.const !== undefined ? [schema.const] : (schema.enum as unknown[] | undefined);

/** `nullable` is of OpenAPI 3.0, and the validator heeds it. */
function typesOf({ type, nullable }: Schema): string[] {
  const types = type === undefined ? TYPES : ([type, nullable ? 'null' : []].flat() as string[]);
  return types.includes('number') && !types.includes('integer') ? ['integer', ...types] : types;
}

function valuesRefused(values: unknown[], to: Schema, { $defs = {}, definitions = {} }: Schema): string[] {
  const takes = schemaValidator({ $defs, definitions, ...to });
  const refused = values.filter((value) => !takes(value)).map((value) => JSON.stringify(value));
  return refused.length > 0 ? [`may be ${refused.join(' or ')}`] : [];
}

function refused(from: Schema, to: Schema): string[] {
  if (valuesOf(to)) return ['may have any value'];
  const types = typesOf(from).filter((type) => !typesOf(to).includes(type));
  const found = types.length > 0 ? [`may be of type ${types.join(' or ')}`] : [];
  for (const [keyword, [sign, than]] of Object.entries(BOUNDS)) {
    const [before, after] = [from[keyword], to[keyword]] as (number | undefined)[];
    if (after !== undefined && (before === undefined || sign * after > sign * before))
      found.push(`may be ${than} ${after}`);
  }
  for (const keyword of otherKeywords(to))
    if (!isSame(from[keyword], to[keyword])) found.push(`need not keep its ${keyword}`);
  return found;
}
