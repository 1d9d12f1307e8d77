/** Writes a transaction's value as segments, in table order. Shared by X12 and EDIFACT. */
import type { Problem } from '../format.ts';
import { isValue, type Value } from '../values.ts';
import type { Page } from './page.ts';
import type { Loop, SegmentDef, Use } from './schema.ts';

/** The path to a value. It is converted to a JSON pointer only when needed for a problem. */
export interface Way {
  from: Way | undefined;
  key: string;
  /** -1 if the value is not in a list. */
  index: number;
}
export const pointerOf = ({ from, key, index }: Way): string =>
  `${from ? pointerOf(from) : ''}/${key}${index < 0 ? '' : `/${index}`}`;

/**
 * The content of one place in a loop. A single object is accepted instead of a one-element array, because expressions
 * collapse those.
 */
interface Part<S extends SegmentDef> {
  use: Use<S>;
  found: unknown;
  /** Whether the value is an array in the input, so that its path needs an index. */
  listed: boolean;
  next: Part<S> | undefined;
}
/** A segment that the table has no place for. */
type Kept = { position?: number } | null | undefined;
/** The format's problem codes. */
export interface Codes<C extends string> {
  value: C;
  key: C;
  missing: C;
  segmentUse: C;
  loopUse: C;
}
const NONE: readonly never[] = [];
/** See page.ts. */
const { hasOwnProperty: isOwn } = Object.prototype;
const wrapped = (found: unknown, key: string): Value[] =>
  (Array.isArray(found) ? found : [found]).map((item) => ({ [key]: item }));

export abstract class TreeWriter<S extends SegmentDef, C extends string> {
  protected readonly page: Page<S['elements'][number]>;
  protected abstract readonly codes: Codes<C>;
  protected abstract readonly kinds: Record<C, { severity: string }>;
  private readonly problems: Problem[];
  /** Number of segments on the page before this transaction. */
  private readonly before: number;

  constructor(page: Page<S['elements'][number]>, problems: Problem[]) {
    this.page = page;
    this.problems = problems;
    this.before = page.count;
  }

  /** Slow path: returns the segment's text and reports its problems. `path` is the JSON pointer of the value. */
  protected abstract textOf(definition: S, value: Value, path: string): string;
  /** Writes a segment as it was read, without a definition. */
  protected abstract writeRaw(segment: unknown, path: string): void;
  protected abstract writeInner(use: Use<S>, loop: Loop<S>, item: Value, way: Way): void;
  /** Returns the segment with its derived counts filled in. */
  protected abstract completed(use: Use<S>, item: Value): Value;
  /** Returns the default value of an omitted mandatory segment, or undefined if it must be reported missing. */
  protected abstract implied(use: Use<S>): Value | undefined;
  /**
   * Whether the key is allowed although it is not a place in the loop, because the codec writes it itself or elsewhere.
   */
  protected abstract isReserved(loop: Loop<S>, key: string): boolean;
  protected abstract reportKey(loop: Loop<S>, key: string, path: string): void;

  /** 1-based position of the next segment. */
  protected get position(): number {
    return this.page.count - this.before + 1;
  }

  protected writeGeneric(value: Value, way: Way, what: string): void {
    if (Array.isArray(value.segments)) {
      for (const [i, segment] of value.segments.entries()) this.writeRaw(segment, `${pointerOf(way)}/segments/${i}`);
      return;
    }
    const message = `there is no definition for this ${what}: its value needs \`segments: [{id, elements}]\``;
    this.report(this.codes.value, message, pointerOf(way));
  }

  protected writeSegment(definition: S, value: Value, from: Way, key: string): void {
    if (!this.page.write(definition, value)) this.writeCarefully(definition, value, { from, key, index: -1 });
  }

  private writeCarefully(definition: S, value: Value, way: Way): void {
    this.page.put([this.textOf(definition, value, pointerOf(way))]);
  }

  /** `hasFirst`: the loop's first segment has already been written. */
  protected writeLoop(loop: Loop<S>, value: Value, way: Way, hasFirst: boolean): void {
    const unknown: readonly Kept[] = Array.isArray(value.unknown) ? value.unknown : NONE;
    let kept = 0;
    for (let part = this.partsOf(loop, value, way, hasFirst); part !== undefined; part = part.next) {
      const { use, found, listed } = part;
      const { key, max } = use;
      const items = Array.isArray(found) ? (found as unknown[]) : undefined;
      const count = items ? items.length : 1;
      if (count > max) {
        const message = `${key} may occur at most ${max} times, but occurs ${count} times`;
        this.report(use.loop ? this.codes.loopUse : this.codes.segmentUse, message, `${pointerOf(way)}/${key}`);
      }
      const paired = count > 1 ? pairedWith(part, count) : undefined;
      for (let i = 0; i < count; i++) {
        if (kept < unknown.length) kept = this.writeUnknown(unknown, kept, this.position, way);
        this.writeUse(use, items ? items[i] : found, way, listed ? i : -1);
        if (paired) this.writeUse(paired.use, (paired.found as unknown[])[i], way, i);
      }
      if (paired) part = paired;
    }
    if (kept < unknown.length) this.writeUnknown(unknown, kept, Number.POSITIVE_INFINITY, way);
  }

  private writeUse(use: Use<S>, item: unknown, from: Way, index: number): void {
    const { key, loop, segment } = use;
    if (!isValue(item)) {
      const path = pointerOf({ from, key, index });
      this.report(this.codes.value, `${key} must be an object or an array of objects`, path);
    } else if (loop) this.writeInner(use, loop, item, { from, key, index });
    else {
      const value = this.completed(use, item);
      if (this.page.write(segment, value)) return;
      // A mapping yields an empty segment when the document lacks all of its values.
      const isOptional = !use.required && use.ordinal > 0;
      if (!isOptional || !isEmpty(value)) this.writeCarefully(segment, value, { from, key, index });
    }
  }

  /** Writes segments that have no place at their original positions. Returns how many have been written in total. */
  private writeUnknown(unknown: readonly Kept[], from: number, position: number, way: Way): number {
    let at = from;
    for (let next = position; at < unknown.length && (unknown[at]?.position ?? 0) <= next; next++) {
      this.writeRaw(unknown[at], `${pointerOf(way)}/unknown/${at}`);
      at++;
    }
    return at;
  }

  /**
   * Returns the loop's parts in table order, as a linked list. A key that the table has no place for is an Error,
   * because its data would otherwise be lost silently.
   */
  private partsOf(loop: Loop<S>, value: Value, way: Way, hasFirst: boolean): Part<S> | undefined {
    const { uses, required } = loop;
    const head: Part<S> = { use: uses[0]!, found: undefined, listed: false, next: undefined };
    let last = head;
    let missing = hasFirst ? required.length - 1 : required.length;
    for (const key in value) {
      if (!isOwn.call(value, key)) continue;
      const found = value[key];
      if (found === undefined || found === null) continue;
      const use = loop.byKey.get(key);
      if (use === undefined || (use.key !== key && value[use.key] !== undefined)) {
        if (!this.isReserved(loop, key)) this.reportKey(loop, key, pointerOf(way));
        continue;
      }
      if (hasFirst && use.ordinal === 0) continue;
      const listed = Array.isArray(found);
      if (listed && found.length === 0) continue;
      if (use.required) missing--;
      // A one-segment loop may be given as just the segment.
      const isPlain = use.key !== key;
      const part = {
        use,
        found: isPlain ? wrapped(found, use.id) : found,
        listed: listed && !isPlain,
        next: undefined,
      };
      insert(last.use.ordinal <= use.ordinal ? last : head, part);
      if (part.next === undefined) last = part;
    }
    if (missing > 0) this.addImplied(loop, head, way, hasFirst);
    return head.next;
  }

  private addImplied(loop: Loop<S>, head: Part<S>, way: Way, hasFirst: boolean): void {
    for (const use of loop.required) {
      if ((hasFirst && use.ordinal === 0) || holds(head.next, use)) continue;
      const implied = this.implied(use);
      if (implied) insert(head, { use, found: implied, listed: false, next: undefined });
      else {
        const message = `${use.id} ${use.segment.name} is missing`;
        this.report(this.codes.missing, message, `${pointerOf(way)}/${use.key}`);
      }
    }
  }

  protected report(code: C, message: string, path: string, segmentId?: string, element?: number): void {
    const place: Problem['place'] = { path };
    if (segmentId) place.segmentId = segmentId;
    if (element) place.element = element;
    this.problems.push({ code, message, severity: this.kinds[code].severity as Problem['severity'], place });
  }
}

/** Returns the next part if it holds one segment to follow each of the `count` in this part. */
const pairedWith = <S extends SegmentDef>({ use, next }: Part<S>, count: number): Part<S> | undefined =>
  next?.use.follows === use.id && Array.isArray(next.found) && next.found.length === count ? next : undefined;

/** Whether a segment has no data, not even in a composite. */
function isEmpty(value: Value, isComposite = false): boolean {
  for (const key in value) {
    const found = value[key];
    if (found === undefined || found === null || found === '') continue;
    if (isComposite || !isValue(found) || !isEmpty(found, true)) return false;
  }
  return true;
}

/** Inserts a part in ordinal order, searching from `behind`. */
function insert<S extends SegmentDef>(behind: Part<S>, part: Part<S>): void {
  let before = behind;
  while (before.next !== undefined && before.next.use.ordinal <= part.use.ordinal) before = before.next;
  part.next = before.next;
  before.next = part;
}

function holds<S extends SegmentDef>(first: Part<S> | undefined, use: Use<S>): boolean {
  for (let part = first; part !== undefined; part = part.next) if (part.use === use) return true;
  return false;
}
