/**
 * Shapes a mapping's result by the target schema. JSONata collapses a sequence of one into a single value; where the
 * schema requires a list, it is restored, so a document with one line keeps its list. Where the schema requires a
 * number, an exact decimal string is converted. Copying also removes JSONata's marks from arrays. Schema alternatives
 * (`if`, or `anyOf` with more than one non-null option) are ignored.
 */
import { sortKeys } from '../canonical.ts';
import { valueAt } from '../pointer.ts';
import { expectFinite } from './finite.ts';
import { countInSlice } from './jsonata/budget.ts';
import { linear } from './regex.ts';
import { MAX_DEPTH, Tally, tooDeep } from './size.ts';

type Schema = Record<string, unknown>;

/** State while writing one result. */
interface Writing {
  tally: Tally;
  sorted: boolean;
  /** A number was written that JSON cannot represent. */
  notFinite: boolean;
  /** A function was dropped, or an array has a gap. */
  hasUndefined: boolean;
}

export interface ShapeOptions {
  /** Sort object keys as in canonical JSON. Otherwise they keep the mapping's order. */
  sorted?: boolean;
  /** The mapping's input, whose size raises the limit for the result. */
  input?: unknown;
  /** Throw TOO_MUCH (size.ts) for a result that would take long to copy. */
  hurried?: boolean;
}

/**
 * Copies a result into the schema's shape. Throws MappingFailed `budget.exceeded` if the result is too large (size.ts),
 * and D1001 if it contains an infinite number.
 */
export function shapeBySchema(
  value: unknown,
  schema: Schema | undefined,
  { sorted = false, input, hurried = false }: ShapeOptions = {},
): unknown {
  const tally = new Tally(input, hurried);
  const writing: Writing = { tally, sorted, notFinite: false, hasUndefined: false };
  const result = shaped(value, schema ? shapeOf(schema, schema) : SHAPELESS, writing, 0);
  countInSlice(tally.values);
  tally.finish(result);
  if (writing.notFinite) expectFinite(result);
  // The worker thread hands its results over as JSON, and this one must be the same.
  return writing.hasUndefined && result !== undefined ? JSON.parse(JSON.stringify(result)) : result;
}

/** The shape that a schema requires. Members are resolved lazily to support recursive schemas. */
interface Shape {
  list: boolean;
  /** Null is allowed, so it is not wrapped in a list. */
  nullable: boolean;
  /** The schema accepts numbers but not strings. */
  numeric: boolean;
  /** The schema has `multipleOf` or requires an integer, so floating-point noise must be removed: 1.1 * 3 becomes 3.3. */
  stepped: boolean;
  items(): Shape;
  /** Returns the layout for an object with these keys. */
  layout(keys: string[], sorted: boolean): Layout;
}
interface Layout {
  keys: readonly string[];
  sorted: boolean;
  /** The keys in output order, and the shapes of their values. */
  names: readonly string[];
  members: readonly Shape[];
  /** Total length of the keys. */
  characters: number;
  /** Number of objects written with this layout. */
  uses: number;
  /** Compiled writer, created after MANY_USES objects. */
  write?: Write;
}
type Write = (value: object, writing: Writing, depth: number) => object;
const known = new WeakMap<Schema, Shape>();

/** An object with more keys is a dictionary rather than a record, so its layout is not cached. */
const MAX_KEPT_KEYS = 1_000;

/** Layouts cached per shape. A record has few, depending on its optional fields. */
const MAX_KEPT_LAYOUTS = 8;

/** Caches recent layouts, because objects at the same place usually have the same keys. */
function keeper(memberOf: (name: string) => Shape): Shape['layout'] {
  const kept: Layout[] = [];
  return (keys, sorted) => {
    for (const layout of kept) if (layout.sorted === sorted && sameKeys(layout.keys, keys)) return layout;
    const names = sorted ? sortKeys([...keys]) : keys;
    const characters = keys.reduce((sum, key) => sum + key.length, 0);
    const layout = { keys, sorted, names, members: names.map(memberOf), characters, uses: 0 };
    if (keys.length <= MAX_KEPT_KEYS && kept.unshift(layout) > MAX_KEPT_LAYOUTS) kept.pop();
    return layout;
  };
}

/** Number of uses after which compiling a layout pays off. */
const MANY_USES = 200;

/**
 * Compiles a layout, because V8 accesses literal keys many times faster than computed ones. Keys enter the code only as
 * string literals.
 */
function compiled({ names, members }: Layout): Write {
  const fields = names.map((name, i) => {
    const key = JSON.stringify(name);
    // A plain `__proto__` key would set the prototype.
    return `${name === '__proto__' ? `[${key}]` : key}: shaped(value[${key}], members[${i}], writing, depth)`;
  });
  const source = `"use strict"; return (value, writing, depth) => ({${fields.join(', ')}});`;
  return new Function('shaped', 'members', source)(shaped, members);
}

function sameKeys(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** The shape of a value that no schema describes. */
const SHAPELESS: Shape = {
  list: false,
  nullable: true,
  numeric: false,
  stepped: false,
  items: () => SHAPELESS,
  layout: keeper(() => SHAPELESS),
};

function shapeOf(schema: Schema, root: Schema): Shape {
  const cached = known.get(schema);
  if (cached) return cached;
  const parts = [...partsOf(schema, root)];
  const types = parts.map(({ type }) => [type ?? []].flat());
  const finders = parts.map(finderOf);
  const both = (members: unknown[]): Shape => {
    const [first, ...others] = members.filter((member) => typeof member === 'object');
    return first ? shapeOf(others.length > 0 ? { allOf: [first, ...others] } : (first as Schema), root) : SHAPELESS;
  };
  let items: Shape | undefined;
  /** Caches only names from the schema, because documents may have any number of others. */
  const named = new Map<string, Shape>();
  const memberOf = (name: string): Shape => {
    const member = named.get(name) ?? both(finders.flatMap((find) => find(name)));
    if (parts.some(({ properties }) => Object.hasOwn(properties ?? {}, name))) named.set(name, member);
    return member;
  };
  const shape: Shape = {
    list: types.some((some) => some.includes('array') && some.every((type) => type === 'array' || type === 'null')),
    nullable: types.some((some) => some.includes('null')),
    numeric: types.some((some) => (some.includes('number') || some.includes('integer')) && !some.includes('string')),
    stepped:
      parts.some(({ multipleOf }) => multipleOf !== undefined) ||
      types.some((some) => some.includes('integer') && !some.includes('number')),
    items: () => {
      items ??= both(parts.map((part) => part.items));
      return items;
    },
    layout: keeper(memberOf),
  };
  known.set(schema, shape);
  return shape;
}

/** Collects the schema and all subschemas that apply to the same value. */
function partsOf(schema: Schema | undefined, root: Schema, parts = new Set<Schema>()): Set<Schema> {
  if (typeof schema !== 'object' || parts.has(schema)) return parts;
  parts.add(schema);
  const { $ref, allOf = [], anyOf = [], oneOf = [] } = schema as Record<string, Schema[]>;
  if (typeof $ref === 'string') partsOf(resolve($ref, root), root, parts);
  const chosen = [anyOf, oneOf].filter((choice) => choice.filter(({ type }) => type !== 'null').length === 1);
  for (const part of [allOf, ...chosen].flat()) partsOf(part, root, parts);
  return parts;
}

/** Returns a function that finds the subschemas for a property name. */
function finderOf({ properties, patternProperties, additionalProperties }: Schema): (name: string) => unknown[] {
  const own = (properties ?? {}) as Schema;
  const patterns = Object.entries(patternProperties ?? {}).map(
    ([pattern, member]) => [linear(new RegExp(pattern, 'u')), member] as const,
  );
  return (name) => {
    const found: unknown[] = patterns.filter(([pattern]) => pattern.test(name)).map(([, member]) => member);
    if (Object.hasOwn(own, name)) found.push(own[name]);
    return found.length > 0 ? found : [additionalProperties];
  };
}

/** Resolves a reference within the root schema: a JSON pointer, or the `$id` of one of its definitions. */
function resolve($ref: string, root: Schema): Schema | undefined {
  const [id, path = ''] = $ref.split('#');
  const definitions = Object.values((root.$defs ?? {}) as Record<string, Schema>);
  const at = id === '' || id === root.$id ? root : definitions.find(({ $id }) => $id === id);
  return valueAt(at, decodeURIComponent(path)) as Schema | undefined;
}

/** Number of decimal digits that a double always holds exactly. */
const DIGITS = 15;

/**
 * Converts to a number unless that would lose something, such as the zeros of `007`. Schema validation then rejects the
 * string.
 */
function numberOr(text: string): number | string {
  const [, whole, fraction = ''] = /^-?(0|[1-9]\d*)(?:\.(\d+))?$/.exec(text) ?? [];
  if (whole === undefined || whole.length > DIGITS) return text;
  // Trailing zeros are only padding.
  return /[1-9]/.test(fraction.slice(DIGITS - whole.length)) ? text : Number(text);
}

function shaped(value: unknown, shape: Shape, writing: Writing, depth: number): unknown {
  writing.tally.addValue();
  if (typeof value === 'string' && !shape.list) {
    writing.tally.addCharacters(value.length);
    return shape.numeric ? numberOr(value) : value;
  }
  if (typeof value === 'number' && !Number.isFinite(value)) writing.notFinite = true;
  if (shape.stepped && typeof value === 'number' && !Number.isInteger(value)) return Number(value.toPrecision(DIGITS));
  if (depth > MAX_DEPTH) throw tooDeep();
  if (Array.isArray(value)) {
    const items = shape.list ? shape.items() : SHAPELESS;
    const list: unknown[] = [];
    for (let i = 0; i < value.length; i++) list.push(shaped(value[i], items, writing, depth + 1));
    return list;
  }
  if (value === undefined || typeof value === 'function') {
    writing.hasUndefined = true;
    return undefined;
  }
  if (shape.list && !(value === null && shape.nullable)) return [shaped(value, shape.items(), writing, depth + 1)];
  if (typeof value !== 'object' || value === null) return value;
  const layout = shape.layout(Object.keys(value), writing.sorted);
  writing.tally.addCharacters(layout.characters);
  if (layout.write) return layout.write(value, writing, depth + 1);
  if (++layout.uses === MANY_USES) layout.write = compiled(layout);
  const { names, members } = layout;
  const record: Record<string, unknown> = {};
  for (let i = 0; i < names.length; i++) {
    const name = names[i]!;
    const member = shaped((value as Schema)[name], members[i]!, writing, depth + 1);
    if (name === '__proto__')
      Object.defineProperty(record, name, { value: member, enumerable: true, configurable: true, writable: true });
    else record[name] = member;
  }
  return record;
}
