/** Builds a transaction's value from its segments, guided by its table. README.md describes the shape. */
import { type Dialect, type PlaceCode, Tree } from '../edi/tree.ts';
import { unpadded } from '../text.ts';
import { textOf, type Value } from '../values.ts';
import { readSegment, rules } from './element.ts';
import type { ProblemCode, Reporter, SyntaxNote } from './problem.ts';
import type { Delimiters, Scanner, Segment } from './scan.ts';
import type { LoopDef, Schema, SegmentDef, TransactionDef, Use } from './schema/schema.ts';

/** Maximum HL nesting for reading and writing, because consumers of the value may recurse. */
export const MAX_DEPTH = 100;

/**
 * A segment that the table has no place for, kept in the loop where it occurred. `position` counts from the ST, which
 * is 1.
 */
export interface UnknownSegment {
  id: string;
  elements: string[];
  position: number;
}
/** A raw segment for display. `depth` 0 is the transaction level. */
export interface PlacedSegment {
  id: string;
  elements: string[];
  /** 1-based number in the file. */
  number: number;
  depth: number;
}
/** Returns the elements without padding, except for binary data. */
const elementsOf = ({ id, elements }: Segment): string[] => (id === 'BIN' ? elements : elements.map(unpadded));

/** Normalizes a level number: `01` is 1. */
function levelOf(number: unknown): string {
  const text = textOf(number);
  // Few have leading zeros, and `replace` is slow even where nothing matches.
  return text[0] === '0' ? text.replace(/^0+(?=\d)/, '') : text;
}

/** Builds the value of a transaction that no table describes. */
export function buildGeneric(segments: Segment[], placed?: PlacedSegment[]): Value {
  placed?.push(...segments.map(({ id, elements, number }) => ({ id, elements, number, depth: 0 })));
  const list = segments.filter((segment) => segment.id !== 'ST' && segment.id !== 'SE');
  const convention = segments[0]?.elements[2];
  return {
    ...(convention ? { ST: { ST03: convention } } : {}),
    segments: list.map((segment) => ({ id: segment.id, elements: elementsOf(segment) })),
  };
}

/** Consumes the segments of one transaction, from ST to SE. */
export class TransactionReader implements Dialect<SegmentDef> {
  readonly tree: Tree<SegmentDef>;
  readonly rules = rules;
  readonly reporter: Reporter;
  private readonly definition: TransactionDef;
  private readonly schema: Schema;
  /** The group's version, for messages. */
  private readonly version: string;
  private readonly delimiters: Delimiters;
  private readonly placed: PlacedSegment[] | undefined;
  private header!: Segment;
  private segment!: Segment;
  /** By HL01. */
  private levels: Map<string, Level> | undefined;
  /** Parent of the most recent level. */
  private parent: Level | undefined;
  /** The most recent level. */
  private last: Level | undefined;
  private namesParents = false;
  /** Number of ancestors of the open level. */
  private above = 0;

  constructor(
    definition: TransactionDef,
    schema: Schema,
    version: string,
    scanner: Scanner,
    reporter: Reporter,
    placed: PlacedSegment[] | undefined,
  ) {
    this.tree = new Tree(definition.start, scanner.cursor, this);
    this.definition = definition;
    this.schema = schema;
    this.version = version;
    this.delimiters = scanner.delimiters;
    this.reporter = reporter;
    this.placed = placed;
  }

  /** Whether the tables say what CTT01 counts. */
  get isCounted(): boolean {
    return this.definition.root.byKey.get('CTT')?.counts !== undefined;
  }

  take(segment: Segment): void {
    const { tree, schema, placed } = this;
    const { id } = segment;
    this.segment = segment;
    if (tree.position === 0) this.header = segment;
    if (id === 'SE' || (id === 'ST' && tree.position === 0)) tree.edge(segment, schema.segment(id)!);
    else tree.place(segment);
    if (placed) {
      const { elements, number } = segment;
      placed.push({ id, elements, number, depth: tree.depth + (tree.outer.id === 'HL' ? this.above : 0) });
    }
  }

  /**
   * Returns the value of the level that HL02 names, or undefined for the top. If the sender has never set HL02, nesting
   * is inferred from the sequence of levels.
   */
  parentOf(hl: Value, value: Value): Value | undefined {
    this.levels ??= new Map();
    const number = levelOf(hl.HL01);
    const second = levelOf(hl.HL02);
    // Some senders write 0 or the level's own number for "no parent".
    const named = (second === '0' || second === number) && !this.levels.has(second) ? '' : second;
    const kind = textOf(hl.HL03);
    this.namesParents ||= named !== '';
    const parent =
      named === '' ? this.outerOf(kind) : named === this.parent?.number ? this.parent : this.levels.get(named);
    const depth = parent === undefined ? 1 : parent.depth + 1;
    if (named === '' && parent) {
      const message = `HL02 is missing: the level is read as part of the HL ${parent.number}`;
      this.report('x12.HLParentMissing', message, 'HL', { element: 2, reference: '734' });
    }
    if (named !== '' && !parent) {
      const message = `HL02 names the parent ${JSON.stringify(named)}, but no earlier HL has that number: the level is kept at the top`;
      this.report('x12.HLParent', message, 'HL', { element: 2, reference: '734', value: named });
    } else if (depth > MAX_DEPTH) {
      const message = `more than ${MAX_DEPTH} nested levels: the level is kept at the top`;
      this.report('x12.HLTooDeep', message, 'HL', { element: 2, reference: '734', value: named });
      return undefined;
    }
    const level: Level = { number, kind, value, depth, parent };
    if (this.levels.has(number)) {
      const message = `HL01 ${JSON.stringify(number)} was already used by an earlier HL`;
      this.report('x12.HLDuplicate', message, 'HL', { element: 1, reference: '628', value: number });
    } else if (number !== '') this.levels.set(number, level);
    this.last = level;
    this.parent = parent;
    this.above = depth - 1;
    return parent?.value;
  }

  /**
   * Infers a parent: the previous level, unless that level or an ancestor has the same kind, in which case the new
   * level is its sibling.
   */
  private outerOf(kind: string): Level | undefined {
    if (this.namesParents || kind === '') return undefined;
    let same = this.last;
    while (same && same.kind !== kind) same = same.parent;
    return same ? same.parent : this.last;
  }

  read(definition: SegmentDef, loop: LoopDef): Value {
    return readSegment(definition, this.segment, this.delimiters, (code, message, at) =>
      this.report(code, message, loop.id, at),
    );
  }

  keep(): UnknownSegment {
    return { id: this.segment.id, elements: elementsOf(this.segment), position: this.tree.position };
  }

  reportPlace(code: PlaceCode, message: string): void {
    this.report(`x12.${code}`, message);
  }

  reportLoop({ id, max }: Use): void {
    this.report('x12.LoopMaxUse', `the loop ${id} may occur at most ${max} times`, id);
  }

  reportUnknown(id: string): void {
    const shown = id.slice(0, 20);
    if (this.definition.ids.has(id))
      this.report('x12.MisplacedSegment', `${shown} is not allowed at this position in the ${this.definition.id}`);
    else if (this.schema.segment(id))
      this.report(
        'x12.SegmentNotInTransaction',
        `${shown} is not a segment of the ${this.definition.id} in version ${this.version.slice(0, 20)}`,
      );
    else {
      const hint = /^[A-Z][A-Z0-9]{1,2}$/.test(id)
        ? ''
        : `: a ${this.delimiters.segment} must not appear inside a text value`;
      this.report('x12.UnknownSegment', `${JSON.stringify(shown)} is not a known segment${hint}`);
    }
  }

  reportMissing({ id, segment, ordinal }: Use, loop: LoopDef): void {
    const { last, position } = this.tree;
    const where = loop.id ? `in the loop ${loop.id} that ends here` : `in the ${this.definition.id}`;
    const message = `${id} ${segment.name} is missing ${where}`;
    const note: SyntaxNote = { segmentId: id, position };
    if (loop.id) note.loop = loop.id;
    // A missing first segment is reported at the ST. For others, only the end of the loop is known.
    const isFirst = loop.id === '' && ordinal === 0;
    if (isFirst) note.position = 2;
    this.reporter.add('x12.MandatorySegmentMissing', message, isFirst ? this.header : last, note);
  }

  /** `loop` defaults to the innermost one. */
  private report(code: ProblemCode, message: string, loop = this.tree.inner.id, at?: Partial<SyntaxNote>): void {
    const { last, position } = this.tree;
    const note: SyntaxNote = { segmentId: last.id.slice(0, 3), position, ...at };
    if (loop) note.loop = loop;
    if (note.value !== undefined) note.value = note.value.slice(0, 99);
    this.reporter.add(code, message, last, note);
  }
}

/** An HL loop that may have children. `depth` 1 is the top. */
interface Level {
  number: string;
  /** HL03. */
  kind: string;
  value: Value;
  depth: number;
  parent: Level | undefined;
}
