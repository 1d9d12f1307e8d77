/** Static checks of JSONata expressions. They are parsed here, never evaluated. */
import { nearest } from '../../crds/nearest.ts';
import { DEFINITIONS } from '../../runtime/mapping/functions/all.ts';
import { zoneOf } from '../../runtime/mapping/functions/zones.ts';
import { remedyForHabit } from '../../runtime/mapping/habits.ts';
import { parse, type Node as Syntax } from '../../runtime/mapping/jsonata/ast.ts';
import { LinearRegExp } from '../../runtime/mapping/regex.ts';
import { remembering } from '../../runtime/mapping/remembering.ts';
import { wrongLiteralOf } from './literal-arguments.ts';
import type { Problems } from './problems.ts';

export interface Checked {
  /** The table names used in `$reference("name", …)`, sorted. */
  tables: string[];
  /** Names of the functions that are called. */
  calls: string[];
  error?: Remark;
  /** Constructs that are legal but probably not what was meant. */
  warnings: Remark[];
}
/** A finding in an expression. Line and column count from 1. */
export interface Remark {
  line: number;
  column: number;
  message: string;
  remedy: string;
  /** See Finding. */
  failsLint?: true;
}

const REMEMBERED = 20_000;
const MAX_LENGTH = 256 * 1024;

/** Depends only on the text, and is cached because profiles and reloads repeat the same expressions. */
export const checkExpression: (text: string) => Checked = remembering(REMEMBERED, check);

/** The tables that expressions look up, each with the first field that does. */
export type Asked = Map<string, string>;

/**
 * Checks the expression in a field and adds the tables that it looks up to `tables`. Without `tables`, lookups are an
 * error.
 */
export function expectExpression(text: unknown, field: string, problems: Problems, tables?: Asked): void {
  if (typeof text !== 'string' || text.trim() === '') {
    problems.invalid(field, 'an expression is expected', 'write a JSONata expression as a string');
    return;
  }
  const { error, warnings, tables: asked } = checkExpression(text);
  for (const warning of warnings) problems.remark(field, warning);
  if (error)
    problems.add(
      'Accepted',
      'InvalidExpression',
      field,
      `line ${error.line}, column ${error.column}: ${error.message}`,
      error.remedy,
    );
  if (!tables && asked.length > 0)
    problems.unsupported(
      field,
      '$reference cannot be used in this field',
      'do the lookup in an expression of the Integration',
    );
  for (const table of asked) if (tables && !tables.has(table)) tables.set(table, field);
}

function check(text: string): Checked {
  const remark = (position: number, message: string, remedy: string): Remark => {
    const before = text.slice(0, Math.max(0, position)).split('\n');
    return { line: before.length, column: (before.at(-1) ?? '').length + 1, message, remedy };
  };
  const fail = (...about: Parameters<typeof remark>): Checked => ({
    tables: [],
    calls: [],
    warnings: [],
    error: remark(...about),
  });
  if (text.length > MAX_LENGTH)
    return fail(
      0,
      `the expression has ${text.length} characters; the limit is ${MAX_LENGTH}`,
      'move data into a ReferenceTable',
    );
  let ast: unknown;
  try {
    ast = parse(text);
  } catch (thrown) {
    if (thrown instanceof RangeError)
      return fail(0, 'the expression is nested too deeply', 'move parts of it into variables');
    const { code, message, position, token } = thrown as {
      code?: string;
      message?: string;
      position?: number;
      token?: string;
    };
    // The parser reports where the offending token ends.
    const length = typeof token === 'string' && token !== '(end)' ? token.length : 0;
    return fail(
      Math.max(0, (position ?? 0) - length),
      (message ?? 'not valid JSONata').replace(/\s+/g, ' ').slice(0, 300),
      remedyForHabit(text, code, position) ?? 'fix the syntax at this position',
    );
  }
  return inspect(ast, remark);
}

/** The built-in functions of JSONata 2.2, plus ours. */
const FUNCTIONS: ReadonlySet<string> = new Set([
  ...Object.keys(DEFINITIONS),
  ...`sum count max min average string substring substringBefore substringAfter lowercase uppercase length trim pad match contains
  replace split join formatNumber formatBase formatInteger parseInteger number floor ceil round abs sqrt power random boolean not
  map zip filter single reduce sift keys lookup append exists spread merge reverse each error assert type sort shuffle distinct
  base64encode base64decode encodeUrlComponent encodeUrl decodeUrlComponent decodeUrl eval toMillis fromMillis now millis clone`.split(
    /\s+/,
  ),
]);

/** Variables that Crossdock binds in addition to the input. Each expression gets only some of them. */
const GIVEN: ReadonlySet<string> = new Set(['partner', 'document', 'row']);

interface Node {
  type?: string;
  value?: unknown;
  position?: number;
  procedure?: Node;
  arguments?: Node[];
  lhs?: Node;
  rhs?: Node;
  focus?: string;
  index?: string;
  steps?: Node[];
  group?: Node;
  stages?: Node[];
}

/** Walks the syntax tree without recursion, since expressions are untrusted input. */
function inspect(ast: unknown, remark: (position: number, message: string, remedy: string) => Remark): Checked {
  const fail = (...about: Parameters<typeof remark>): Checked => ({
    tables: [],
    calls: [],
    warnings: [],
    error: remark(...about),
  });
  const tables = new Set<string>();
  /** The variable nodes that name a called function. */
  const procedures = new Set<unknown>();
  /** The calls that get their first argument from `~>`. */
  const chained = new Set<unknown>();
  const seen = new Set<unknown>();
  const calls: { name: string; position: number }[] = [];
  const bound = new Set<unknown>();
  const read = new Set<unknown>();
  const variables: { name: string; position: number }[] = [];
  /** Positions of `+` operators with a string operand. */
  const joined: number[] = [];
  const misleading: Remark[] = [];
  /** Calls that always fail, unless the expression defines a function of that name itself. */
  const failing: { name: unknown; remark: Remark }[] = [];
  /** Variables bound before the last expression of a block, which are pointless unless read. */
  const kept: { name: string; position: number }[] = [];
  /** Variables that are passed as the key of a lookup, and those that are bound to an object that may lose a column. */
  const keys: { name: string; position: number; call: string }[] = [];
  const partial = new Set<unknown>();
  const stack: unknown[] = [ast];
  while (stack.length > 0) {
    const node = stack.pop();
    if (typeof node !== 'object' || node === null || seen.has(node)) continue;
    seen.add(node);
    const { type, value, position = 0, procedure, arguments: args, lhs, rhs, focus, index } = node as Node;
    if (node instanceof RegExp) continue;
    if (type === 'regex' && value instanceof RegExp) {
      const start = Math.max(0, position - value.source.length - value.flags.length - 1);
      const trap = patternTrapOf(value);
      if (trap) misleading.push(remark(start, ...trap));
      try {
        new LinearRegExp(value);
      } catch (error) {
        return fail(
          start,
          `the regular expression ${value} is not supported (${(error as Error).message})`,
          'rewrite it without lookaround, backreferences or repeat counts above 1,000',
        );
      }
      continue;
    }
    if (
      (type === 'function' || type === 'partial') &&
      procedure?.type === 'variable' &&
      (procedure.value === 'reference' || procedure.value === 'referenceAt')
    ) {
      const name = args?.[0];
      if (name?.type !== 'string' || typeof name.value !== 'string')
        return fail(
          Math.max(0, (procedure.position ?? position) - 10),
          'the table name in $reference must be a string literal',
          'write the name of the ReferenceTable in quotes: $reference("items", sku)',
        );
      tables.add(name.value);
      const key = args![1];
      if (key?.type === 'variable')
        keys.push({ name: String(key.value), position: key.position ?? 0, call: procedure.value });
    } else if (type === 'variable' && (value === 'reference' || value === 'referenceAt') && !procedures.has(node)) {
      return fail(
        Math.max(0, position - 10),
        '$reference is used without being called',
        'call it with the name of a ReferenceTable: $reference("items", sku)',
      );
    }
    if ((type === 'function' || type === 'partial') && procedure?.type === 'variable') {
      procedures.add(procedure);
      calls.push({ name: String(procedure.value), position: procedure.position ?? position });
    }
    const trap = trapOf(node as Node) ?? wrongZoneOf(node as Node) ?? literalPictureOf(node as Node);
    if (trap) misleading.push(remark(...trap));
    if (type === 'apply') chained.add(rhs);
    const wrong = wrongLiteralOf(node as Syntax, chained.has(node));
    if (wrong) failing.push({ name: procedure?.value, remark: remark(...wrong) });
    if (type === 'binary' && value === '+' && [lhs?.type, rhs?.type].includes('string')) joined.push(position);
    if (type === 'variable') {
      read.add(value);
      if (!procedures.has(node)) variables.push({ name: String(value), position });
    }
    if (type === 'block')
      for (const one of ((node as { expressions?: Node[] }).expressions ?? []).slice(0, -1))
        if (one.type === 'bind') kept.push({ name: String(one.lhs?.value), position: one.lhs?.position ?? 0 });
    if (type === 'bind') bound.add(lhs?.value);
    if (type === 'bind' && mayLoseColumn(rhs)) partial.add(lhs?.value);
    bound.add(focus).add(type === 'index' ? value : index);
    if (type === 'lambda') for (const argument of args ?? []) bound.add(argument.value);
    if (type === 'apply' && (rhs?.procedure?.value === 'reference' || rhs?.procedure?.value === 'referenceAt'))
      return fail(
        Math.max(0, position - 2),
        '~> passes the key as the first argument of $reference, which must be the table name',
        'write $reference("items", sku) instead of sku ~> $reference("items")',
      );
    // The left side of a binding is not a read.
    for (const [key, child] of Object.entries(node))
      if (typeof child === 'object' && !(type === 'bind' && key === 'lhs')) stack.push(child);
  }
  const unused = read.has('eval')
    ? []
    : kept
        .filter(({ name }) => !read.has(name))
        .map(({ name, position }) =>
          remark(position - name.length - 1, `$${name} is assigned but never used`, 'use it or remove it'),
        );
  const unknown = calls
    .filter(({ name }) => name !== '' && !FUNCTIONS.has(name) && !bound.has(name))
    .map(({ name, position }): Remark => {
      const near = nearest(name, FUNCTIONS);
      const remedy = near
        ? `did you mean $${near}?`
        : 'see the functions of JSONata, and those of Crossdock in runtime/mapping/README.md';
      return { ...remark(position - name.length - 1, `there is no function $${name}`, remedy), failsLint: true };
    });
  const unbound = variables
    .filter(({ name }) => !['', '$'].includes(name) && !FUNCTIONS.has(name) && !GIVEN.has(name) && !bound.has(name))
    .map(({ name, position }) => {
      const near = nearest(name, [...bound].filter((each) => typeof each === 'string').concat(...GIVEN));
      const remedy = near ? `did you mean $${near}?` : 'assign it with := first, or remove it';
      return remark(position - name.length - 1, `there is no variable $${name}`, remedy);
    });
  const added = joined.map((position) => remark(position - 1, '+ only adds numbers', 'use & to join strings'));
  for (const call of failing) if (!bound.has(call.name)) misleading.push(call.remark);
  const loose = keys
    .filter(({ name }) => partial.has(name))
    .map(({ name, position, call }) =>
      remark(
        position - name.length - 1,
        `if a value in $${name} is missing, the lookup ignores that column and may find the wrong row`,
        `write the object inside the call to $${call}`,
      ),
    );
  const warnings = [...unknown, ...unbound, ...unused, ...added, ...loose, ...misleading].sort(
    (a, b) => a.line - b.line || a.column - b.column,
  );
  return { tables: [...tables].sort(), calls: calls.map(({ name }) => name), warnings };
}

/** Whether the node is an object literal that can lose some of its fields, but not all, to missing values. */
function mayLoseColumn(node: Node | undefined): boolean {
  if (node?.type !== 'unary' || node.value !== '{') return false;
  const pairs = node.lhs as [Node, Node][];
  return pairs.length > 1 && pairs.some(([, { type }]) => type !== 'string' && type !== 'number' && type !== 'value');
}

/** Finds constructs that JSONata silently accepts, but evaluates differently from how they read. */
function trapOf({
  type,
  steps = [],
  group,
  procedure,
  arguments: args,
  position = 0,
}: Node): [position: number, message: string, remedy: string] | undefined {
  const last = steps.at(-1);
  const end = Math.max(last?.position ?? 0, last?.stages?.at(-1)?.position ?? 0);
  if (group?.position !== undefined && end > group.position)
    return [
      group.position - 1,
      'the steps after this {…} run before the grouping, because a grouping applies to the whole path',
      'put the grouping in parentheses: (rows{sku: …}).*',
    ];
  const object = args?.[1];
  if (type === 'function' && procedure?.value === 'lookup' && object?.type === 'unary' && object.value === '{')
    return [
      (procedure.position ?? position) - '$lookup'.length,
      '$lookup takes the object first, then the key',
      'write $lookup({…}, code)',
    ];
  return undefined;
}

/** Escapes that the linear-time engine accepts but does not read as JavaScript does. */
function patternTrapOf({ source }: RegExp): [message: string, remedy: string] | undefined {
  const escapes: string[] = source.match(/\\(?:k<|u[dD][89a-fA-F]|.)/g) ?? [];
  if (escapes.includes('\\k<'))
    return ['backreferences are not supported, so \\k<…> is read as literal text', 'rewrite the pattern without it'];
  if (escapes.some((one) => /^\\ud/i.test(one)))
    return [
      'patterns match whole characters, so \\ud800 to \\udfff never match a part of an emoji',
      'write the character itself, or [^\\u0000-\\uffff] for any character above U+FFFF',
    ];
  return undefined;
}

/**
 * Offsets that JSONata handles correctly. It parses hhmm as one number and rounds the hours down, so -0330 becomes four
 * and a half hours.
 */
const UNDERSTOOD = /^(?:\+?\d{3,4}|-\d\d?00|[-+]?0+(?::00)?)$/;

/** Checks a call's time zone if it is a string literal. The first argument may come from `~>` or the context. */
function wrongZoneOf({ procedure, arguments: args = [] }: Node): ReturnType<typeof trapOf> {
  const last = args.at(-1);
  if (procedure?.type !== 'variable' || last?.type !== 'string') return undefined;
  const name = `$${procedure.value}`;
  const zone = String(last.value);
  const shown = JSON.stringify(zone.slice(0, 40));
  const at = (procedure.position ?? 0) - name.length;
  if ((name === '$toZone' || name === '$fromZone') && !zoneOf(zone))
    return [at, `unknown time zone ${shown}`, 'use a name or an offset, such as Europe/Berlin, +01:00 or UTC'];
  const hasZone = args.length === (name === '$now' || args[0]?.type === 'string' ? 2 : 3);
  if ((name === '$fromMillis' || name === '$now') && hasZone && !UNDERSTOOD.test(zone))
    return [
      at,
      `${name} returns the wrong time for the zone ${shown}`,
      'use an offset such as +0530 or -0500, or use $toZone(timestamp, zone), which accepts any offset and names such as Europe/Berlin',
    ];
  return undefined;
}

/** Finds a date picture such as `YYYY-MM-DD`. It has no components, so it is written as it is and matches no date. */
function literalPictureOf({ procedure, arguments: args = [] }: Node): ReturnType<typeof trapOf> {
  const name = `$${procedure?.value}`;
  if (procedure?.type !== 'variable' || !['$now', '$fromMillis', '$toMillis'].includes(name)) return undefined;
  const picture = args.find(
    ({ type, value }) => type === 'string' && /^[^[]*(?:yy|mm|dd)[^[]*$/i.test(String(value).slice(0, 200)),
  );
  if (!picture) return undefined;
  return [
    (procedure.position ?? 0) - name.length,
    `${name} takes ${JSON.stringify(String(picture.value).slice(0, 40))} as literal text, not as a date format`,
    'write the components in brackets, as in [Y0001]-[M01]-[D01], or use $readDate or $writeDate',
  ];
}
