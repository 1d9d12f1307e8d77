/**
 * Shapes a mapping's result by the target schema. JSONata collapses a sequence of one into a single value; where the
 * schema requires a list, it is restored, so a document with one line keeps its list. Where the schema requires a
 * number, an exact decimal string is converted. Copying also removes JSONata's marks from arrays. Schema alternatives
 * (`if`, or `anyOf` with more than one non-null option) are ignored.
 */
import { sortKeys } from '../canonical.ts';
import { DocumentError } from '../errors.ts';
import { valueAt } from '../pointer.ts';
import { expectFinite } from './finite.ts';
import { type Budget, LIMITS, meter, startMeter, tick } from './jsonata/budget.ts';
import { JsonataError } from './jsonata/errors.ts';
import { jsonLength } from './jsonata/text.ts';
import { linear } from './regex.ts';

type Schema = Record<string, unknown>;

/** Limit on the total characters in the result. A value that is referenced in several places counts each time. */
const MAX_CHARACTERS = 64 * 1024 * 1024;
const LONGEST_ESCAPE = '\\u0000'.length;
const SHORT_KEY = 64;
const MAX_DEPTH = 500;

/** State while writing one result. */
interface Writing {
  /** Characters written so far. */
  characters: number;
  sorted: boolean;
  /** A number was written that JSON cannot represent. */
  notFinite: boolean;
}

export interface ShapeOptions {
  /** Sort object keys as in canonical JSON. Otherwise they keep the mapping's order. */
  sorted?: boolean;
  /** Default: a budget short enough for the main thread. */
  budget?: Budget;
  /** The mapping's input, whose size extends the budget. */
  input?: unknown;
}
/** A step is one value. Their number is limited because the result is copied and written on the main thread. */
const WRITING: Budget = { steps: 2_000_000, milliseconds: 70 };
/** For a thread that has no other work. */
export const UNHURRIED: Budget = { ...WRITING, milliseconds: LIMITS.milliseconds };
/**
 * A large input blocks the thread anyway, so its result may have this many times as many values, with no time limit.
 */
const GROWTH = 4;

/**
 * Copies a result into the schema's shape, under its own budget. Throws MappingFailed `budget.exceeded` if the result
 * is too large or cyclic, and D1001 if it contains an infinite number.
 */
export function shapeBySchema(
  value: unknown,
  schema: Schema | undefined,
  { sorted = false, budget = WRITING, input }: ShapeOptions = {},
): unknown {
  const shape = schema ? shapeOf(schema, schema) : SHAPELESS;
  const writing: Writing = { characters: 0, sorted, notFinite: false };
  const write = (within: Budget): unknown => {
    startMeter(within);
    try {
      writing.characters = 0;
      const result = shaped(value, shape, writing, 0);
      if (writing.characters * LONGEST_ESCAPE > MAX_CHARACTERS) countEscapes(result, writing);
      if (writing.notFinite) expectFinite(result);
      return result;
    } catch (error) {
      throw error instanceof JsonataError ? tooLarge(error.message) : error;
    }
  };
  try {
    return write(budget);
  } catch (error) {
    const steps = GROWTH * valuesIn(input);
    if (steps < meter.steps) throw error;
    return write({ steps, milliseconds: Number.POSITIVE_INFINITY });
  }
}

/** Adds the characters that escapes take in JSON. */
function countEscapes(value: unknown, writing: Writing): void {
  if (typeof value === 'string') count(writing, jsonLength(value, MAX_CHARACTERS) - value.length);
  else if (Array.isArray(value)) for (const member of value) countEscapes(member, writing);
  else if (typeof value === 'object' && value !== null) countEscapes(Object.entries(value), writing);
}

function valuesIn(value: unknown, depth = 0): number {
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return 1;
  let values = 1;
  for (const member of Object.values(value)) values += valuesIn(member, depth + 1);
  return values;
}

const tooLarge = (why: string): DocumentError =>
  new DocumentError({
    class: 'MappingFailed',
    code: 'budget.exceeded',
    message: `The result is too large: ${why}`,
  });

/** The shape that a schema requires. Members are resolved lazily to support recursive schemas. */
interface Shape {
  list: boolean;
  /** Null is allowed, so it is not wrapped in a list. */
  nullable: boolean;
  /** The schema accepts numbers but not strings. */
  numeric: boolean;
  /** The schema has `multipleOf`, so floating-point noise must be removed: 1.1 * 3 becomes 3.3. */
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
    stepped: parts.some(({ multipleOf }) => multipleOf !== undefined),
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

function count(writing: Writing, characters: number): void {
  writing.characters += characters;
  if (writing.characters > MAX_CHARACTERS) throw tooLarge(`more than ${MAX_CHARACTERS} characters`);
}

function shaped(value: unknown, shape: Shape, writing: Writing, depth: number): unknown {
  if (--meter.left < 0) tick();
  if (typeof value === 'string' && !shape.list) {
    count(writing, value.length);
    return shape.numeric ? numberOr(value) : value;
  }
  if (typeof value === 'number' && !Number.isFinite(value)) writing.notFinite = true;
  if (shape.stepped && typeof value === 'number' && !Number.isInteger(value)) return Number(value.toPrecision(DIGITS));
  if (depth > MAX_DEPTH) throw tooLarge(`more than ${MAX_DEPTH} levels of nesting`);
  if (Array.isArray(value)) {
    const items = shape.list ? shape.items() : SHAPELESS;
    const list: unknown[] = [];
    for (let i = 0; i < value.length; i++) list.push(shaped(value[i], items, writing, depth + 1));
    return list;
  }
  if (shape.list && value !== undefined && !(value === null && shape.nullable))
    return [shaped(value, shape.items(), writing, depth + 1)];
  // JSON has no functions.
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? undefined : value;
  const layout = shape.layout(Object.keys(value), writing.sorted);
  // Short keys are bounded by the number of values, and must not use up the characters of a large document.
  if (layout.characters > SHORT_KEY * layout.keys.length) count(writing, layout.characters);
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
