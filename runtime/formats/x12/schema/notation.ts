/**
 * Parses the text tables in this folder. The notation is described at the top of elements.ts, segments.ts and
 * transactions.ts.
 */
import { holds, tokensOf, valueFor } from '../../bounds.ts';
import { ANY, bitsOf, type Condition, elementOf, loopOf, nameOf, segmentOf, startOf, useOf } from '../../edi/schema.ts';
import { seed } from '../../edi/shapes.ts';
import type { ElementDef, ElementType, LoopDef, SegmentDef, TransactionDef } from './schema.ts';

interface Line {
  id: string;
  rest: string;
}

/** Yields the lines that apply to a version. Later lines override earlier ones with the same ID. */
function* lines(text: string, version: string): Generator<Line> {
  for (const raw of text.split('\n')) {
    let line = raw.trim();
    const bound = /^[@<]\d{6} /.exec(line);
    if (bound) {
      if (!holds(bound[0], version)) continue;
      line = line.slice(8);
    }
    if (line === '') continue;
    const space = line.indexOf(' ');
    yield { id: line.slice(0, space), rest: line.slice(space + 1) };
  }
}

export function parseElements(text: string, version: string): Map<string, ElementDef> {
  const found = new Map<string, ElementDef>();
  for (const { id, rest } of lines(text, version)) {
    const simple = /^(AN|ID|N\d|R|DT|TM) (\d+)\/(\d+) (.+)$/.exec(rest);
    if (simple) {
      const [, type, min, max, name] = simple as unknown as [string, string, string, string, string];
      const isNumber = type.startsWith('N');
      const kind = nameOf(isNumber ? 'N' : type) as ElementType;
      const decimals = isNumber ? Number(type.slice(1)) : 0;
      const isText = kind === 'AN' || kind === 'ID';
      found.set(id, elementOf<ElementDef>({ reference: id, name, type: kind, isText, decimals, min: +min, max: +max }));
      continue;
    }
    const { list, conditions, name } = columns(id, rest);
    const components = expand(list).map((token, i) => place(token, found, '', i + 1, id));
    found.set(id, elementOf<ElementDef>({ reference: id, name, type: 'composite', components, conditions }));
  }
  return found;
}

export function parseSegments(
  text: string,
  elements: Map<string, ElementDef>,
  version: string,
): Map<string, SegmentDef> {
  const found = new Map<string, SegmentDef>();
  for (const { id, rest } of lines(text, version)) {
    const { list, conditions, name } = columns(id, rest);
    const placed = expand(list).map((token, i) => place(token, elements, id, i + 1, id));
    found.set(id, segmentOf(id, name, placed, conditions, seed()));
  }
  return found;
}

function columns(id: string, rest: string): { list: string; conditions: Condition[]; name: string } {
  const [list, conditions, name] = rest.split('|').map((part) => part.trim());
  if (list === undefined || conditions === undefined || !name)
    throw new Error(`schema: ${id}: needs elements | conditions | name`);
  return { list, name, conditions: conditions.split(' ').filter(Boolean).map(condition) };
}

function condition(text: string): Condition {
  const parts = /^([PRECL])((?:\d\d){2,})$/.exec(text);
  if (!parts) throw new Error(`schema: condition ${text}`);
  const kind = nameOf(parts[1]!) as Condition['kind'];
  const positions = parts[2]!.match(/\d\d/g)!.map(Number);
  const first = positions[0]!;
  const lowest = kind === 'C' || kind === 'L' ? first : Math.min(...positions);
  return { kind, positions, lowest, text, all: bitsOf(positions), first: bitsOf([first]) };
}

/** `a (b c)x2` → a b c b c */
function expand(list: string): string[] {
  return list
    .replaceAll(/\(([^)]*)\)x(\d+)/g, (_, run: string, times: string) => `${run} `.repeat(Number(times)))
    .split(' ')
    .filter(Boolean);
}

function place(
  token: string,
  elements: Map<string, ElementDef>,
  segment: string,
  position: number,
  where: string,
): ElementDef {
  const [, reference, required, repeat] = /^([A-Z]?\d+)(!?)(?:\^(\d+))?$/.exec(token) ?? [];
  const definition = elements.get(reference ?? '');
  if (!definition) throw new Error(`schema: ${where}: unknown element ${token}`);
  const key = nameOf(segment + String(position).padStart(2, '0'));
  const components = definition.components.map((part) => ({
    ...part,
    key: nameOf(key + String(part.position).padStart(2, '0')),
  }));
  return { ...definition, key, position, required: required === '!', repeat: Number(repeat ?? 1), components };
}

/** Splits the table so that each transaction can be parsed on demand. `body` is the text between two `===` lines. */
export function splitTransactions(text: string): Map<string, { functionalId: string; name: string; body: string }> {
  const found = new Map<string, { functionalId: string; name: string; body: string }>();
  for (const part of text.split(/^===/m).slice(1)) {
    const head = /^ (\w+) (\w+) (.+)\n([\s\S]*)$/.exec(part);
    if (!head) throw new Error(`schema: transaction ${part.slice(0, 40)}`);
    const [, id, functionalId, name, body] = head as unknown as string[];
    found.set(id!, { functionalId: functionalId!, name: name!, body: body! });
  }
  return found;
}

export function parseTransaction(
  id: string,
  source: { functionalId: string; name: string; body: string },
  version: string,
  segmentOf: (id: string) => SegmentDef,
): TransactionDef {
  const tokens = tokensOf(source.body, (bounds) => holds(bounds, version));
  let at = 0;
  const parseUses = (loopId: string): LoopDef => {
    const uses = loopId ? [useOf(segmentOf(loopId), 0, 1, true)] : [];
    while (at < tokens.length && tokens[at] !== '}') {
      const token = tokens[at++]!;
      const [, segment, required, max, counted, follows] =
        /^([A-Z][A-Z0-9]{1,2})(!?)(\*|:[\d,=*]+)?(?:#(\w+))?(?:\+(\w+))?$/.exec(token) ?? [];
      if (!segment) throw new Error(`schema: ${id}: ${token}`);
      const most = valueFor(max?.replace(':', '') ?? '1', version);
      const next = useOf(segmentOf(segment), uses.length, most === '*' ? ANY : Number(most), required === '!');
      next.counts = counted;
      next.follows = follows;
      if (tokens[at] === '{') {
        at++;
        next.loop = parseUses(segment);
        next.key = next.loop.key;
        if (tokens[at++] !== '}') throw new Error(`schema: ${id}: loop ${segment} is not closed`);
      }
      if (uses.some((other) => other.key === next.key))
        throw new Error(`schema: ${id}: ${next.key} twice in ${loopId || 'the transaction'}`);
      uses.push(next);
    }
    const loop = loopOf(loopId, loopId && `${loopId}Loop`, uses);
    // Allow a one-segment loop to be given under its segment's ID.
    for (const each of loop.uses) if (each.loop && !loop.byKey.has(each.id)) loop.byKey.set(each.id, each);
    return loop;
  };
  const root = parseUses('');
  if (at < tokens.length) throw new Error(`schema: ${id}: too many closing braces`);
  const ids = new Set(tokens.map((token) => token.replace(/\W.*/, '')).filter(Boolean));
  return { id, functionalId: source.functionalId, name: source.name, root, start: startOf(root), ids };
}
