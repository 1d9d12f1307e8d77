/**
 * Statically finds fields that an expression reads but its input type lacks, or produces but its result type lacks.
 * Schemas are followed through properties, items and local references. Nothing is reported where a schema has
 * alternatives (anyOf, if, patternProperties …) or the expression cannot be followed (wildcards, functions, parents).
 */
import { nearest } from '../../crds/nearest.ts';
import { type Node, parse } from '../../runtime/mapping/jsonata/ast.ts';
import { remembering } from '../../runtime/mapping/remembering.ts';
import { placeOf } from './edi-schema.ts';
import type { Remark } from './expressions.ts';
import { literalFault } from './known-literals.ts';
import { CHOICES, elementOf, fieldsOf, type Known, resolved, type Schema } from './known-schema.ts';
import { isDecimal, type KnownType, typeOf } from './known-types.ts';
import { misfit } from './text-or-number.ts';

export interface Sides {
  source?: Schema | undefined;
  /**
   * The Mapping may be for a reply. If it reads `answer` or `request`, its input is that untyped pair, not the source.
   */
  orReply?: boolean;
  target?: Schema | undefined;
  /** Returns a ReferenceTable's columns, if they are known. */
  columns?: (table: string) => readonly string[] | undefined;
}

/** The expression must be valid. Returns remarks sorted by position. */
export function unknownFields(text: string, { source, orReply, target, columns }: Sides): Remark[] {
  const remarks: (Remark & { position: number })[] = [];
  const note = (position: number, message: string, remedy: string) => {
    const before = text.slice(0, position).split('\n');
    const place = { line: before.length, column: before.at(-1)!.length + 1 };
    if (!remarks.some((one) => one.position === position)) remarks.push({ ...place, message, remedy, position });
  };
  const tree = treeOf(text);
  const reader = new Reader(source, note, columns);
  reader.read(tree, source, new Map([['partner', { type: 'string' }]]));
  if (orReply && reader.ofReply) remarks.length = 0;
  if (target) compare(tree, target, target, { note, typeOf: (node) => reader.typeOf(node) ?? reader.types.get(node) });
  return remarks.sort((a, b) => a.position - b.position).map(({ position: _, ...remark }) => remark);
}

/** Cached, because a thousand partners may share a mapping, each with its own terms. */
const treeOf = remembering(1_000, (text): Node => parse(text));

type NoteField = (position: number, message: string, remedy: string) => void;
/** `typeOf` also knows the types of input fields that are copied to the result. */
interface Comparing {
  note: NoteField;
  typeOf(node: Node): KnownType | undefined;
  /** A filter follows, which may drop a placeholder such as `""` before it reaches the result. */
  filtered?: boolean;
}
type Scope = ReadonlyMap<string, Known>;

/** The input of a reply's mapping: the other side's answer and our request. */
const REPLY: ReadonlySet<string> = new Set(['answer', 'request']);
const SCALARS: ReadonlySet<unknown> = new Set(['string', 'number', 'integer', 'boolean']);

const KINDS: ReadonlyMap<unknown, KnownType> = new Map([
  ['string', 'string'],
  ['number', 'number'],
  ['integer', 'number'],
  ['object', 'object'],
]);

const GS1_LENGTHS: ReadonlyMap<string, number> = new Map([
  ['$gtin', 14],
  ['$gln', 13],
  ['$sscc', 18],
]);

/** Infers the schemas of values, and records reads of fields that do not exist. */
class Reader {
  /** Whether the expression reads the untyped input of a reply's mapping. */
  ofReply = false;
  /** The types of the fields that are read. */
  readonly types = new Map<Node, KnownType>();
  /** The variables that the expression binds. */
  readonly #bound = new Set<unknown>();
  readonly #root: Known;
  readonly #note: NoteField;
  readonly #columns: NonNullable<Sides['columns']>;
  /** Rows that the expression looks up, with the name of their table. */
  readonly #rows = new Map<Schema, string>();

  constructor(root: Known, note: NoteField, columns: Sides['columns'] = () => undefined) {
    this.#root = root;
    this.#note = note;
    this.#columns = columns;
  }

  /** A call has no known type if the expression has its own function of that name, such as `$sscc`. */
  typeOf(node: Node): KnownType | undefined {
    return this.#bound.has(node.procedure?.value) ? undefined : typeOf(node);
  }

  read(node: Node | undefined, context: Known, scope: Scope): Known {
    if (!node) return undefined;
    const known = this.#read(node, context, scope);
    // A grouping makes a new object.
    return node.group ? undefined : known;
  }

  #read(node: Node, context: Known, scope: Scope): Known {
    const all = (nodes: readonly Node[] = []) => {
      for (const one of nodes) this.read(one, context, scope);
    };
    switch (node.type) {
      case 'path':
        return this.#path(node, context, scope);
      case 'name': {
        const known = this.#field(node, context);
        const element = elementOf(known, this.#root);
        const type = KINDS.get(element?.type);
        // A decimal string fits a number as well as a string.
        if (type && element?.format !== 'decimal') this.types.set(node, type);
        return known;
      }
      case 'variable':
        if (node.value === '') return context;
        return node.value === '$' ? this.#root : scope.get(String(node.value));
      case 'block': {
        const own = new Map(scope);
        let last: Known;
        for (const one of node.expressions ?? []) last = this.read(one, context, own);
        return last;
      }
      case 'bind': {
        this.#bound.add((node.lhs as Node).value);
        const value = this.read(node.rhs, context, scope);
        (scope as Map<string, Known>).set(String((node.lhs as Node).value), value);
        return value;
      }
      case 'condition':
        all([node.condition!, node.then!]);
        this.read(node.else, context, scope);
        return undefined;
      case 'lambda': {
        const own = new Map(scope);
        for (const { value } of node.arguments ?? []) own.set(String(value), undefined);
        this.read(node.body, context, own);
        return undefined;
      }
      case 'unary':
        for (const [name, value] of Array.isArray(node.lhs) ? node.lhs : []) all([name, value]);
        all(node.expressions);
        this.read(node.expression, context, scope);
        return undefined;
      case 'function':
        for (const argument of node.arguments ?? []) this.#gs1(node, argument, this.read(argument, context, scope));
        return this.#row(node);
      case 'partial':
        all(node.arguments);
        return undefined;
      case 'apply':
      case 'binary':
        this.#operands(node, this.read(node.lhs as Node, context, scope), this.read(node.rhs, context, scope));
        if (node.value === '=' || node.value === '!=') this.#sums(node, context, scope);
        return undefined;
      default:
        return undefined;
    }
  }

  #path({ steps = [], group }: Node, context: Known, outer: Scope): Known {
    const scope = new Map(outer);
    let at = context;
    for (const step of steps) {
      if (step.type === 'sort') {
        for (const { expression } of step.terms ?? []) this.read(expression, elementOf(at, this.#root), scope);
        continue;
      }
      const found = this.read(step, elementOf(at, this.#root), scope);
      // After `lines@$line`, the path continues from where it was before that step.
      if (step.focus === undefined) at = found;
      else scope.set(step.focus, elementOf(found, this.#root));
      const filters = [...(step.stages ?? []), ...(step.predicate ?? [])];
      for (const { expr } of filters) this.read(expr, elementOf(at, this.#root), scope);
    }
    for (const pair of group?.lhs ?? []) for (const one of pair) this.read(one, elementOf(at, this.#root), scope);
    return at;
  }

  #operands({ lhs, rhs, value, position = 0 }: Node, left: Known, right: Known): void {
    const quoted = [(lhs as Node).type, rhs!.type].includes('string');
    // `checkExpression` already reports this case.
    if (value === '+' && quoted) return;
    const kind = (node: Node, known: Known) => this.typeOf(node) ?? KINDS.get(elementOf(known, this.#root)?.type);
    const wrong = misfit(String(value), kind(lhs as Node, left), kind(rhs!, right), quoted);
    if (wrong) this.#note(Math.max(0, position - String(value).length), ...wrong);
  }

  /**
   * Warns when a sum of non-integers is tested for equality: rounding errors would reject invoices whose totals are
   * correct.
   */
  #sums({ lhs, rhs, value }: Node, context: Known, scope: Scope): void {
    for (const side of [lhs as Node, rhs!]) {
      if (side.type !== 'function' || side.procedure?.value !== 'sum') continue;
      if (elementOf(this.read(side.arguments?.[0], context, scope), this.#root)?.type !== 'number') continue;
      this.#note(
        Math.max(0, (side.procedure.position ?? 0) - '$sum'.length),
        'comparing a sum of fractions for equality is unreliable: in floating point, 0.1 + 0.2 is 0.30000000000000004',
        `write $decimalCompare($decimalSum(…), …) ${value} 0`,
      );
    }
  }

  /** A GS1 number in a numeric field fails its test whenever it begins with a zero. */
  #gs1({ procedure }: Node, argument: Node, known: Known): void {
    const name = `$${procedure?.value}`;
    const length = GS1_LENGTHS.get(name);
    if (!length || (typeOf(argument) ?? KINDS.get(elementOf(known, this.#root)?.type)) !== 'number') return;
    this.#note(
      Math.max(0, (procedure?.position ?? 0) - name.length),
      `${name} is given a number, which may have lost digits such as leading zeros`,
      `make the field a string, or write ${name}($pad($string(…), -${length}, "0"))`,
    );
  }

  /** Returns the schema of the row that `$reference` returns, unless the call has a default for missing rows. */
  #row({ procedure, arguments: args = [] }: Node): Known {
    const most = procedure?.value === 'reference' ? 2 : procedure?.value === 'referenceAt' ? 3 : 0;
    const table = String(args[0]?.value);
    const columns = args.length <= most ? this.#columns(table) : undefined;
    if (!columns) return undefined;
    const row = { properties: Object.fromEntries(columns.map((name) => [name, {}])) };
    this.#rows.set(row, table);
    return row;
  }

  #field({ value, position = 0 }: Node, context: Known): Known {
    const name = String(value);
    const holder = elementOf(context, this.#root);
    if (SCALARS.has(holder?.type)) {
      this.#note(
        Math.max(0, position - name.length),
        `the value here has the type ${holder?.type}, so it has no field ${name}`,
        `remove ${name} from the path`,
      );
      return undefined;
    }
    const fields = fieldsOf(holder);
    if (!fields) return undefined;
    if (Object.hasOwn(fields, name)) return resolved(fields[name], this.#root);
    if (context === this.#root && REPLY.has(name)) this.ofReply = true;
    const table = this.#rows.get(holder!);
    const message =
      table === undefined
        ? `${holder!.edi ?? 'the input type'} has no field ${name} here`
        : `ReferenceTable "${table}" has no column ${name}`;
    this.#note(Math.max(0, position - name.length), message, remedyFor(name, holder!, this.#root));
    return undefined;
  }
}

/** Suggests what to write instead of a field that `holder` lacks. */
function remedyFor(name: string, holder: Schema, root: Known): string {
  const place = holder.edi && root ? placeOf(name, holder, root) : undefined;
  if (place) return place;
  const names = Object.keys(fieldsOf(holder) ?? {});
  const near = nearest(name, new Set(names));
  return near ? `did you mean ${near}?` : `available fields: ${names.slice(0, holder.edi ? 40 : 8).join(', ')}`;
}

/** Generated schemas say what to call them in messages (`edi`, `called`), and what makes a field required (`requiredBy`). */
const nameOf = ({ edi, called }: Schema) => edi ?? called ?? 'the result type';

/** Compares the object and array literals that an expression returns with the result's schema. */
function compare(node: Node | undefined, schema: Known, root: Schema, outer: Comparing): void {
  if (!node || !schema || node.group) return;
  const comparing = node.predicate || node.stages ? { ...outer, filtered: true } : outer;
  const end = node.type === 'block' ? node.expressions?.at(-1) : node.type === 'path' ? node.steps?.at(-1) : node;
  if (!end) return;
  if (end !== node) {
    compare(end, schema, root, comparing);
    return;
  }
  if (node.type === 'condition') {
    compare(node.then, schema, root, comparing);
    compare(node.else, schema, root, comparing);
  }
  checkType(node, resolved(schema, root), comparing);
  checkLiteral(node, resolved(schema, root), root, comparing);
  if (node.type !== 'unary') return;
  if (node.value === '[') {
    if (resolved(schema, root)?.prefixItems) return;
    const items = elementOf(schema, root);
    for (const one of node.expressions ?? []) if (items !== schema) compare(one, items, root, comparing);
    return;
  }
  const element = elementOf(schema, root);
  const fields = fieldsOf(element);
  if (node.value !== '{' || !Array.isArray(node.lhs) || !fields) return;
  const made = new Set<string>();
  for (const [name, value] of node.lhs) {
    if (name.type !== 'string') return;
    made.add(String(name.value));
    if (Object.hasOwn(fields, String(name.value)))
      compare(value, resolved(fields[String(name.value)], root), root, comparing);
    else if (element?.additionalProperties === false) {
      const remedy = remedyFor(String(name.value), element, root);
      const start = Math.max(0, (name.position ?? 0) - String(name.value).length - 2);
      comparing.note(start, `${nameOf(element)} has no field ${name.value} here`, remedy);
    }
  }
  const required = Array.isArray(element?.required) ? element.required : [];
  const missing = required.filter((name) => !made.has(String(name)));
  if (missing.length > 0)
    comparing.note(
      Math.max(0, (node.position ?? 1) - 1),
      `${nameOf(element!)} requires ${missing.join(', ')}, which this object does not have`,
      `add it to this object, or remove ${element!.requiredBy ?? 'it from `required` in the schema'}`,
    );
}

/** Compares a node's static type with the type that the schema requires there. */
function checkType(node: Node, schema: Known, { note, typeOf }: Comparing): void {
  if (!schema || CHOICES.some((word) => Object.hasOwn(schema, word))) return;
  const given = typeOf(node);
  const wanted = [schema.type ?? []].flat().map(String);
  // The parser reports the position of a name's end.
  const position = Math.max(0, (node.position ?? 1) - (node.type === 'name' ? String(node.value).length : 1));
  // A single value is wrapped in a list if the schema requires one.
  const fits = (type: string) =>
    type === given ||
    type === 'array' ||
    ((given === 'number' || isDecimal(node)) && (type === 'number' || type === 'integer'));
  if (given && wanted.length > 0 && !wanted.some(fits)) {
    const article = given === 'object' ? 'an' : 'a';
    note(
      position,
      `${nameOf(schema)} expects ${wanted.join(' or ')} here, but this is always ${article} ${given}`,
      conversionOf(given, wanted, schema),
    );
  }
}

function checkLiteral({ type, value, position = 1 }: Node, schema: Known, root: Schema, comparing: Comparing): void {
  if (comparing.filtered || (type !== 'string' && type !== 'number')) return;
  // A single value is wrapped in a list if the schema requires one.
  const own = schema?.type === 'array' && !schema.prefixItems ? resolved(schema.items, root) : schema;
  if (!own || CHOICES.some((word) => Object.hasOwn(own, word))) return;
  const fault = literalFault(value, own);
  if (fault) comparing.note(Math.max(0, position - 1), ...fault);
}

function conversionOf(given: KnownType, wanted: string[], schema: Schema): string {
  const [component] = Object.keys(fieldsOf(schema) ?? {});
  if (schema.edi && component) return `name the component: {"${component}": …}`;
  if (given === 'object') return 'select one of its fields';
  if (schema.edi) return 'write the code that the partner expects';
  if (wanted.includes('string')) return 'convert it with $string, or change the type';
  if (given === 'string' && wanted.some((type) => type === 'number' || type === 'integer'))
    return 'convert it with $number, or change the type';
  return 'change the expression or the type';
}
