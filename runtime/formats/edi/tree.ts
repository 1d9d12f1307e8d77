/** Builds a transaction's value from its segments, guided by its table. Shared by X12 and EDIFACT. */
import type { Value } from '../values.ts';
import type { Cursor } from './cursor.ts';
import { type Frame, isAlternating, outerOf, placeOf, push, stepFrom } from './place.ts';
import { ESSENTIAL, LINES, type Loop, type SegmentDef, type Use } from './schema.ts';
import { learn, type Rules } from './shapes.ts';

/** A segment's location, for reporting problems. */
export interface Located {
  id: string;
  /** Offset in the text. */
  at: number;
  /** 1-based number in the file. */
  number: number;
}

export type PlaceCode = 'MisplacedSegment' | 'MisplacedLine' | 'SecondBeginning' | 'SegmentMaxUse';

/** Format-specific behavior. The methods refer to the segment most recently passed to the tree. */
export interface Dialect<S extends SegmentDef> {
  rules: Rules<S['elements'][number]>;
  /** `count` is the number of problems reported so far. */
  reporter: { readonly count: number };
  /** Returns the segment's value and reports its problems. `loop` is the containing loop. */
  read(definition: S, loop: Loop<S>): Value;
  /** Returns the form in which a segment without a place is kept. */
  keep(): unknown;
  /** For an HL: returns the value of its parent level, if that is not the enclosing value. */
  parentOf?(hl: Value, value: Value): Value | undefined;
  reportPlace(code: PlaceCode, message: string): void;
  reportLoop(use: Use<S>): void;
  reportUnknown(id: string): void;
  reportMissing(use: Use<S>, loop: Loop<S>): void;
}

/**
 * Locates the last segment between `first` and `second` that starts with `begins`, for problems found after it was
 * read. Falls back to `second`.
 */
export function between(text: string, first: Located, second: Located, begins: string, terminator: string): Located {
  const at = text.lastIndexOf(begins, second.at);
  if (at < first.at) return second;
  const behind = text.slice(at, second.at).split(terminator).length - 1;
  return { id: begins.slice(0, 3), at, number: second.number - behind };
}

export class Tree<S extends SegmentDef> {
  /** Number of line items or HL levels. */
  lines = 0;
  /** Number of segments consumed. */
  position = 0;
  /** The last segment consumed. */
  last: Located = { id: '', at: 0, number: 0 };
  readonly value: Value = {};
  private readonly cursor: Cursor;
  private readonly dialect: Dialect<S>;
  private readonly stack: Frame<S>[];
  /** The place last used; undefined if the tables alone cannot determine the next one. */
  private from: Use<S> | undefined;
  /** The most recent loop that was opened late, ignoring loops nested in it. */
  private late: Frame<S> | undefined;

  constructor(start: Use<S>, cursor: Cursor, dialect: Dialect<S>) {
    this.cursor = cursor;
    this.dialect = dialect;
    this.from = start;
    this.stack = [{ table: start.within, value: this.value, ordinal: 0, list: undefined }];
  }

  /** Number of open loops. */
  get depth(): number {
    return this.stack.length - 1;
  }

  /** The innermost open loop, or the transaction itself if none is open. */
  get inner(): Loop<S> {
    return this.stack.at(-1)!.table;
  }
  get outer(): Loop<S> {
    return (this.stack[1] ?? this.stack[0]!).table;
  }

  /** Whether a late loop is open, in which case the tables alone cannot place the next segment. */
  private get isLate(): boolean {
    return this.late !== undefined && this.stack.includes(this.late);
  }

  /**
   * Fast path: consumes up to `budget` segments while they are valid and in sequence, and returns the count. Other
   * segments go through `place`.
   */
  run(budget: number): number {
    const { cursor, stack } = this;
    let count = 0;
    let at = 0;
    let id = '';
    while (count < budget && this.from !== undefined) {
      const step = stepFrom(this.from, cursor.peek(), cursor);
      if (step === undefined) break;
      const { use, up } = step;
      const depth = stack.length - 1 - up;
      const { list } = stack[depth]!;
      if (step.again && (list === undefined || list.length >= use.max)) break;
      const value = cursor.read(use.segment);
      if (value === undefined) break;
      cursor.pass();
      this.last = cursor;
      this.position++;
      if (up > 0) this.closeTo(depth);
      this.add(depth, use, value);
      count++;
      at = cursor.at;
      id = use.id;
    }
    // The cursor has already peeked at the next segment.
    if (count > 0) this.last = { id, at, number: cursor.number };
    return count;
  }

  /** Slow path: consumes a segment that may be out of sequence or have no place at all. */
  place(segment: Located): void {
    this.take(segment);
    const { dialect } = this;
    const { id } = segment;
    const found = placeOf(this.stack, id) ?? this.openAround(id);
    const isSecond = found?.how === 'Full' && found.use.loop === undefined && found.use.max === 1;
    if (found === undefined || isSecond) {
      if (LINES.has(id))
        dialect.reportPlace(
          'MisplacedLine',
          `${id} starts a line item that is not allowed here, so no mapping would see it`,
        );
      else if (this.hasBegunWith(id))
        dialect.reportPlace(
          'SecondBeginning',
          `a second ${id} starts another document, whose segments would be merged into the first: send each document separately`,
        );
      else if (isSecond) dialect.reportPlace('SegmentMaxUse', `${id} may occur only once here`);
      else dialect.reportUnknown(id);
      push(this.stack.at(-1)!.value, 'unknown', dialect.keep());
      return;
    }
    const { how, depth, use } = found;
    if (how === 'Full') {
      if (use.loop) dialect.reportLoop(use);
      else dialect.reportPlace('SegmentMaxUse', `${id} may occur at most ${use.max} times here`);
    }
    // A late segment does not close the current loop: the segments after it still belong there.
    if (how !== 'Late' || use.loop) this.closeTo(depth);
    if (how === 'Late' && !isAlternating(this.stack[depth]!, use))
      dialect.reportPlace(
        'MisplacedSegment',
        `${id} is out of order (too late): it is read as if it were in the correct position`,
      );
    const read = this.read(use.segment, use.loop ?? use.within);
    if (how === 'Late') this.addLate(depth, use, read);
    else this.add(depth, use, read);
    if (how === 'Late' || this.isLate) this.from = undefined;
  }

  private hasBegunWith(id: string): boolean {
    const { table, value } = this.stack[0]!;
    return table.uses[0]?.id === id && value[id] !== undefined;
  }

  /** Opens the enclosing loop of a line item or status when that loop's first segment is missing. */
  private openAround(id: string): ReturnType<typeof placeOf<S>> {
    const outer = ESSENTIAL.has(id) ? outerOf(this.stack, id) : undefined;
    if (outer === undefined) return undefined;
    const { depth, use } = outer;
    const message = `${id} appears without the ${use.id} that starts its enclosing loop: it is read as if that segment were present`;
    this.dialect.reportPlace('MisplacedSegment', message);
    this.closeTo(depth);
    this.add(depth, use, undefined);
    return placeOf(this.stack, id);
  }

  /** Consumes the header or trailer segment, which is not in any table. */
  edge(segment: Located, definition: S): void {
    this.take(segment);
    this.closeTo(0);
    this.value[definition.id] = this.read(definition, this.stack[0]!.table);
  }

  /** Closes all open loops. */
  end(): void {
    this.closeTo(0);
    this.checkNeeded(this.stack[0]!);
  }

  private take(segment: Located): void {
    this.last = segment;
    this.position++;
  }

  /** Stores a segment's value at its place. */
  private add(depth: number, use: Use<S>, read: Value | undefined): void {
    this.from = use;
    const frame = this.stack[depth]!;
    const list = frame.ordinal === use.ordinal ? frame.list : undefined;
    frame.ordinal = use.ordinal;
    let item = read;
    if (use.loop !== undefined) {
      item = this.open(use.loop, read);
      const parent = this.parentOf(use, item);
      if (parent !== undefined) {
        push(parent, use.key, item);
        return;
      }
    } else if (use.max === 1) {
      use.set(frame.value, read);
      frame.list = undefined;
      return;
    }
    if (list !== undefined) list.push(item);
    else {
      frame.list = [item];
      use.set(frame.value, frame.list);
    }
  }

  /** Stores a late segment at its proper place, even though later places are already filled. */
  private addLate(depth: number, use: Use<S>, read: Value): void {
    const { value } = this.stack[depth]!;
    if (use.loop !== undefined) {
      const item = this.open(use.loop, read);
      if (!this.isLate) this.late = this.stack.at(-1);
      push(this.parentOf(use, item) ?? value, use.key, item);
    } else if (use.max > 1) push(value, use.key, read);
    else value[use.key] = read;
  }

  /** Opens a loop and returns its value, containing the first segment if there is one. */
  private open(loop: Loop<S>, first: Value | undefined): Value {
    const value: Value = {};
    if (loop.isCounted) this.lines++;
    if (first !== undefined) loop.uses[0]!.set(value, first);
    this.stack.push({ table: loop, value, ordinal: 1, list: undefined });
    return value;
  }

  private parentOf({ id }: Use<S>, item: Value): Value | undefined {
    return id === 'HL' ? this.dialect.parentOf?.(item.HL as Value, item) : undefined;
  }

  /** Reads the value of the segment last consumed. */
  private read(definition: S, loop: Loop<S>): Value {
    const { cursor, dialect } = this;
    const value = cursor.read(definition);
    if (value !== undefined) return value;
    const before = dialect.reporter.count;
    const read = dialect.read(definition, loop);
    if (dialect.reporter.count === before) learn(definition, cursor.shapeFrom(definition.shape, true), dialect.rules);
    return read;
  }

  private closeTo(depth: number): void {
    const { stack } = this;
    while (stack.length - 1 > depth) {
      const closed = stack.pop()!;
      if (closed.table.needed.length > 0) this.checkNeeded(closed);
    }
  }

  private checkNeeded({ table, value }: Frame<S>): void {
    for (const use of table.needed) if (value[use.key] === undefined) this.dialect.reportMissing(use, table);
  }
}
