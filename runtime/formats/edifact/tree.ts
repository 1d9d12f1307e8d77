/** Builds a message's value from its segments, guided by its table. README.md describes the shape. */
import type { Cursor } from '../edi/cursor.ts';
import { type Dialect, type PlaceCode, Tree } from '../edi/tree.ts';
import { unpadded } from '../text.ts';
import type { Value } from '../values.ts';
import { type Report, readSegment, rules } from './element.ts';
import type { ProblemCode, Reporter, SyntaxNote } from './problem.ts';
import type { Segment } from './scan.ts';
import type { Directory, GroupDef, MessageDef, SegmentDef, Use } from './schema/schema.ts';

/** A raw segment: each element is a list of components. */
export interface PlainSegment {
  id: string;
  elements: string[][];
  /** All repetitions of an element (syntax version 4), by 1-based element number. */
  repetitions?: Record<string, string[][]>;
}
/**
 * A segment that the table has no place for, kept in the group where it occurred. `position` counts from the UNH, which
 * is 1.
 */
export interface UnknownSegment extends PlainSegment {
  position: number;
}
/** A raw segment for display. `depth` 0 is the message level. */
export interface PlacedSegment extends PlainSegment {
  /** 1-based number in the file. */
  number: number;
  depth: number;
}
/** Copies a segment with the padding removed from its components. */
export function plain({ id, elements, repetitions }: Segment): PlainSegment {
  const tidy = (all: string[][]): string[][] => all.map((parts) => parts.map(unpadded));
  const segment = { id, elements: tidy(elements) };
  if (!repetitions) return segment;
  return {
    ...segment,
    repetitions: Object.fromEntries([...repetitions].map(([i, all]) => [String(i + 1), tidy(all)])),
  };
}

/**
 * Builds the value of a message that no table describes. `UNH` holds the header elements other than reference and type.
 */
export function buildGeneric(directory: Directory, segments: Segment[], placed?: PlacedSegment[]): Value {
  placed?.push(...segments.map((segment) => ({ ...plain(segment), number: segment.number, depth: 0 })));
  const list = segments.filter(({ id }) => id !== 'UNH' && id !== 'UNT').map(plain);
  const { UNH01, UNH02, ...rest } = readSegment(directory.segment('UNH')!, segments[0]!, () => {});
  return { ...(Object.keys(rest).length > 0 && { UNH: rest }), segments: list };
}

/** Consumes the segments of one message, from UNH to UNT. */
export class MessageReader implements Dialect<SegmentDef> {
  readonly tree: Tree<SegmentDef>;
  readonly rules = rules;
  readonly reporter: Reporter;
  private readonly definition: MessageDef;
  private readonly directory: Directory;
  private readonly placed: PlacedSegment[] | undefined;
  private header!: Segment;
  private segment!: Segment;
  /** ID of the segment before the UNT; '' until the UNT arrives. */
  private ending = '';

  constructor(
    definition: MessageDef,
    directory: Directory,
    cursor: Cursor,
    reporter: Reporter,
    placed: PlacedSegment[] | undefined,
  ) {
    this.tree = new Tree(definition.start, cursor, this);
    this.definition = definition;
    this.directory = directory;
    this.reporter = reporter;
    this.placed = placed;
  }

  take(segment: Segment): void {
    const { tree, directory } = this;
    const { id, number } = segment;
    this.segment = segment;
    if (tree.position === 0) this.header = segment;
    if (id === 'UNT') this.ending = tree.last.id;
    if (id === 'UNT' || (id === 'UNH' && tree.position === 0)) tree.edge(segment, directory.segment(id)!);
    else tree.place(segment);
    this.placed?.push({ ...plain(segment), number, depth: tree.depth });
  }

  read(definition: SegmentDef): Value {
    // InterchangeReader checks counts and references, according to the partner's policy.
    if (definition.id === 'UNT') return readSegment(definition, this.segment, () => {});
    if (definition.id !== 'UNH') return readSegment(definition, this.segment, this.reportElement);
    return readSegment(definition, this.segment, (code, ...rest) => {
      if (code === 'edifact.ElementTooLong') this.reportElement(code, ...rest);
    });
  }

  keep(): UnknownSegment {
    return { ...plain(this.segment), position: this.tree.position };
  }

  reportPlace(code: PlaceCode, message: string): void {
    this.report(`edifact.${code}`, message);
  }

  reportLoop({ id, key, max }: Use): void {
    this.report('edifact.GroupMaxUse', `the group ${key} (${id}) may occur at most ${max} times`);
  }

  reportUnknown(id: string): void {
    const shown = id.slice(0, 20);
    if (this.definition.ids.has(id))
      this.report('edifact.MisplacedSegment', `${shown} is not allowed at this position in ${this.definition.id}`);
    else if (this.directory.segment(id)) {
      const type = this.header.elements[1]!.slice(0, 4).map(unpadded).join(':').slice(0, 30);
      this.report('edifact.SegmentNotInMessage', `${shown} is not a segment of ${type}`);
    } else {
      // A malformed ID is probably the text after an unescaped apostrophe.
      const hint = /^[A-Z]{3}$/.test(id) ? '' : ": if a text value before it contains a ', that must be escaped as ?'";
      this.report('edifact.UnknownSegment', `${JSON.stringify(shown)} is not a known segment${hint}`);
    }
  }

  reportMissing({ id, key: name, segment, ordinal }: Use, { key, uses }: GroupDef): void {
    const { last, position } = this.tree;
    // UNS separates details from summary. Omitting it is only an Error if the message ends with a segment that could
    // belong to either.
    if (id === 'UNS' && this.ending !== '' && !uses.some((use) => use.ordinal > ordinal && use.id === this.ending)) {
      const message = `UNS+${name === 'UNS1' ? 'D' : 'S'} is missing in ${this.definition.id}: the message can be read without it`;
      this.reporter.add('edifact.SectionControlMissing', message, last, { position: position - 1 });
      return;
    }
    const where = key ? `in the group ${key} that ends here` : `in ${this.definition.id}`;
    const message = `${id} ${segment.name} is missing ${where}`;
    // A missing first segment is reported at the UNH. For others, only the end of the group is known.
    const isFirst = key === '' && ordinal === 0;
    const place = isFirst ? this.header : last;
    // A CONTRL names the last segment before the gap.
    const before = isFirst ? 1 : Math.max(1, position - 1);
    this.reporter.add('edifact.MandatorySegmentMissing', message, place, { position: before });
  }

  private readonly reportElement: Report = (code, message, element, component) =>
    this.report(code, message, { element, ...(component !== undefined && { component }) });

  private report(code: ProblemCode, message: string, at?: Partial<SyntaxNote>): void {
    const { last, position } = this.tree;
    this.reporter.add(code, message, last, { position, ...at });
  }
}
