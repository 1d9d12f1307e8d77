import { between } from '../edi/tree.ts';
import { type Places, trimmed } from '../text.ts';
import type { Value } from '../values.ts';
import type { X12Group, X12Interchange, X12Transaction } from './decode.ts';
import { checkGroupHeader, checkInterchangeHeader, GS_KEYS, ISA_KEYS, named, TA1_KEYS, versionOf } from './header.ts';
import { countsOf } from './levels.ts';
import { openReporter, type Reporter } from './problem.ts';
import { type Header, Scanner, type Segment } from './scan.ts';
import { schemaFor } from './schema/index.ts';
import { checkControl, checkCount } from './trailers.ts';
import { buildGeneric, type PlacedSegment, TransactionReader } from './tree.ts';

interface OpenGroup {
  value: X12Group;
  reporter: Reporter;
  /** The ST02 values seen in the group. Created when a second transaction arrives. */
  controls: Set<string> | undefined;
}
interface OpenTransaction {
  header: Segment;
  value: X12Transaction;
  reporter: Reporter;
  reader: TransactionReader | undefined;
  /** The segments of a transaction that no table describes. */
  segments: Segment[];
  placed: PlacedSegment[] | undefined;
}

/** Counters shared by all interchanges of a file. */
export interface Progress {
  segments: number;
  transactions: number;
  /** Number of segments that may still be read. */
  budget: number;
  readonly maxSegments: number;
  readonly keepSegments: boolean;
}
/** An envelope takes as much memory as ten segments or so. */
const ENVELOPE_COST = 10;

/** Reads one interchange: envelope, counts and control numbers; transactions are built when they end. */
export class InterchangeReader {
  readonly interchange: X12Interchange;
  private readonly progress: Progress;
  private readonly scanner: Scanner;
  private readonly places: Places;
  private readonly text: string;
  private readonly reporter: Reporter;
  private group: OpenGroup | undefined;
  private transaction: OpenTransaction | undefined;
  private readonly noted: string[] = [];

  constructor(text: string, codes: Buffer, places: Places, header: Header, start: number, progress: Progress) {
    const isa = named(ISA_KEYS, header.elements);
    isa.ISA16 = header.delimiters.component;
    this.progress = progress;
    progress.segments++;
    progress.budget -= ENVELOPE_COST;
    this.places = places;
    this.text = text;
    this.reporter = openReporter(places);
    this.scanner = new Scanner(text, codes, header.end, progress.segments, header.delimiters);
    this.interchange = {
      control: isa.ISA13!,
      sender: { qualifier: isa.ISA05!, value: isa.ISA06! },
      receiver: { qualifier: isa.ISA07!, value: isa.ISA08! },
      usage: /^[TI]$/i.test(isa.ISA15!) ? 'Test' : 'Production',
      version: isa.ISA12!,
      groups: [],
      problems: this.reporter.problems,
      isa,
      delimiters: header.delimiters,
      interchangeAcknowledgments: [],
      unknown: [],
    };
    checkInterchangeHeader(header, isa, start, progress.segments, this.reporter);
  }

  /** Reads up to and including the IEA and returns the offset after it. `outer` receives file-level problems. */
  read(outer: Reporter): number {
    const { scanner, progress } = this;
    for (;;) {
      const tree = this.transaction?.reader?.tree;
      if (tree && !progress.keepSegments) progress.budget -= tree.run(progress.budget);
      const segment = scanner.next();
      if (segment === undefined) break;
      progress.segments = scanner.cursor.number;
      if (segment.id === '' && segment.elements.length === 0) {
        progress.budget--;
        this.noteOnce('x12.EmptySegment', 'the segment is empty: there are two segment terminators in a row', segment);
        continue;
      }
      if (segment.id.charCodeAt(0) > 96) this.raise(segment);
      if (scanner.cut)
        this.reporter.add(
          'x12.TerminatorMissing',
          `${segment.id.slice(0, 20)} has no segment terminator: it is assumed to end at the line break`,
          segment,
        );
      if (segment.id === 'IEA') {
        if (scanner.unterminated) {
          // If the control number has its full length, right or wrong, only the terminator is missing.
          if ((segment.elements[1] ?? '').trim().length >= this.interchange.control.length)
            outer.add('x12.LastTerminator', 'the file ends with the IEA, without a segment terminator', segment);
          else this.reportCut(outer, 'the file ends within the IEA', segment);
        }
        this.closeGroup(segment);
        this.checkGroups(segment);
        checkControl('x12.IEA02', 'IEA02', segment, this.interchange.control, 'ISA13', this.reporter);
        return Math.min(scanner.cursor.position, this.text.length);
      }
      if (segment.id === 'ISA') {
        this.closeGroup(segment);
        this.reportCut(
          outer,
          `the interchange ${this.interchange.control} has no IEA: another one begins here`,
          segment,
        );
        this.progress.segments--;
        return segment.at;
      }
      this.progress.budget -= segment.id === 'GS' || segment.id === 'ST' ? ENVELOPE_COST : 1;
      if (this.progress.budget < 0) {
        this.closeGroup(segment);
        outer.add('x12.TooLarge', `more than ${this.progress.maxSegments} segments: the rest is not read`, segment);
        return this.text.length;
      }
      this.take(segment);
      if (scanner.unterminated) {
        this.closeGroup(segment);
        this.reportCut(
          outer,
          `the file ends within the segment ${segment.id.slice(0, 20)}: interchange ${this.interchange.control} has no IEA`,
          segment,
        );
        return this.text.length;
      }
    }
    this.closeGroup(undefined);
    this.reportCut(outer, `the file ends before the IEA of interchange ${this.interchange.control}`, undefined);
    return this.text.length;
  }

  /** Checks IEA01. In an interchange with only TA1s, many senders count those instead of groups. */
  private checkGroups(trailer: Segment): void {
    const { groups, interchangeAcknowledgments } = this.interchange;
    if (groups.length === 0 && Number(trailer.elements[0]) === interchangeAcknowledgments.length) return;
    checkCount('x12.IEA01', 'IEA01', trailer, groups.length, 'functional groups', this.reporter);
  }

  /** Reports truncation as a file-level problem, so that complete groups remain valid. */
  private reportCut(outer: Reporter, message: string, segment: Segment | undefined): void {
    this.interchange.isCut = true;
    if (segment) outer.add('x12.Truncated', message, segment);
    else outer.addAt('x12.Truncated', message, this.text.length);
  }

  /** Uppercases a segment ID, because some partners write `st*850`. */
  private raise(segment: Segment): void {
    const id = segment.id.toUpperCase();
    if (!/^[A-Z][A-Z0-9]{1,2}$/.test(id)) return;
    this.noteOnce('x12.LowerCaseId', `the segment id ${segment.id} is in lower case: it is read as ${id}`, segment);
    segment.id = id;
  }

  /** Reports a problem only once, because a sender that makes this mistake makes it throughout. */
  private noteOnce(code: 'x12.EmptySegment' | 'x12.LowerCaseId', message: string, segment: Segment): void {
    if (this.noted.includes(code)) return;
    this.noted.push(code);
    this.reporter.add(code, message, segment);
  }

  private take(segment: Segment): void {
    if (segment.id === 'GS') {
      this.closeGroup(segment);
      this.openGroup(segment);
    } else if (segment.id === 'GE') this.endGroup(segment);
    else if (segment.id === 'ST') {
      this.closeTransaction(segment);
      this.openTransaction(segment);
    } else if (this.transaction) {
      if (this.transaction.reader) this.transaction.reader.take(segment);
      else this.transaction.segments.push(segment);
      if (segment.id === 'SE') this.finishTransaction(segment);
    } else if (segment.id === 'TA1' && !this.group) {
      this.interchange.interchangeAcknowledgments.push(named(TA1_KEYS, segment.elements));
    } else {
      const where = this.group ? 'between transactions' : 'outside a functional group';
      this.reporter.add(
        'x12.UnexpectedSegment',
        `${JSON.stringify(segment.id.slice(0, 20))} is not allowed ${where}`,
        segment,
      );
      this.interchange.unknown.push({ id: segment.id, elements: segment.elements, position: segment.number });
    }
  }

  private openGroup(segment: Segment | undefined): void {
    const gs = named(GS_KEYS, segment?.elements ?? []);
    const reporter = openReporter(this.places);
    const value: X12Group = {
      functionalId: gs.GS01 ?? '',
      sender: gs.GS02 ?? '',
      receiver: gs.GS03 ?? '',
      control: gs.GS06 ?? '',
      version: versionOf(gs, this.interchange.version),
      gs,
      transactions: [],
      problems: reporter.problems,
    };
    if (segment) checkGroupHeader(segment, value.version, reporter);
    this.interchange.groups.push(value);
    this.group = { value, reporter, controls: undefined };
  }

  private endGroup(segment: Segment): void {
    this.closeTransaction(segment);
    if (!this.group) {
      this.reporter.add('x12.UnexpectedSegment', 'GE is outside a functional group', segment);
      return;
    }
    const { value, reporter } = this.group;
    const declared = trimmed(segment.elements[0] ?? '');
    if (/^\d{1,9}$/.test(declared)) value.declaredTransactions = Number(declared);
    checkCount('x12.GE01', 'GE01', segment, value.transactions.length, 'transactions', reporter);
    if (value.gs.GS06 !== undefined) checkControl('x12.GE02', 'GE02', segment, value.control, 'GS06', reporter);
    this.group = undefined;
  }

  /** Closes a group that lacks its GE, at `segment` or at the end of the text. */
  private closeGroup(segment: Segment | undefined): void {
    this.closeTransaction(segment);
    if (!this.group) return;
    this.reportMissing(
      this.group.reporter,
      'x12.GroupTrailerMissing',
      `the group ${this.group.value.control} has no GE`,
      segment,
    );
    this.group = undefined;
  }

  private openTransaction(segment: Segment): void {
    if (!this.group) {
      this.openGroup(undefined);
      // Reported on the interchange, because a 997 cannot refer to a group without a GS.
      this.reporter.add(
        'x12.GroupHeaderMissing',
        'ST is outside a functional group: there is no GS before it',
        segment,
      );
    }
    const header = segment;
    const { value: group } = this.group!;
    const id = trimmed(header.elements[0] ?? '');
    const control = trimmed(header.elements[1] ?? '');
    const reporter = openReporter(this.places);
    const schema = schemaFor(group.version);
    const definition = schema.transaction(id);
    if (id === '')
      reporter.add('x12.ST01', 'ST01 is missing: the transaction type is unknown', header, {
        segmentId: 'ST',
        position: 1,
        element: 1,
        reference: '143',
      });
    else if (!definition)
      reporter.add(
        'x12.UnknownTransaction',
        `there is no definition for the transaction ${id.slice(0, 20)}: it is read as a list of segments`,
        header,
      );
    else if (group.functionalId !== '' && group.functionalId !== definition.functionalId)
      reporter.add(
        'x12.GS01',
        `the ${id} belongs in functional group ${definition.functionalId}, GS01 says ${JSON.stringify(group.functionalId.slice(0, 20))}`,
        header,
      );
    if (control === '') reporter.add('x12.ST02', 'ST02 is missing', header);
    else if (this.hasCome(control))
      reporter.add('x12.DuplicateControlNumber', `ST02 ${control} was already used in this group`, header);
    const placed: PlacedSegment[] | undefined = this.progress.keepSegments ? [] : undefined;
    const value: X12Transaction = {
      id,
      control,
      index: this.progress.transactions++,
      name: definition?.name ?? '',
      value: undefined,
      problems: reporter.problems,
    };
    if (placed) value.segments = placed;
    group.transactions.push(value);
    const reader =
      definition && new TransactionReader(definition, schema, group.version, this.scanner, reporter, placed);
    reader?.take(segment);
    this.transaction = { header, value, reporter, reader, segments: [segment], placed };
  }

  /** Records the control number and returns whether the group already had it. */
  private hasCome(control: string): boolean {
    const group = this.group!;
    const { transactions } = group.value;
    if (transactions.length === 0) return false;
    group.controls ??= new Set(transactions.map((transaction) => transaction.control));
    const { size } = group.controls;
    return group.controls.add(control).size === size;
  }

  private closeTransaction(segment: Segment | undefined): void {
    if (!this.transaction) return;
    const control = this.transaction.header.elements[1] ?? '';
    const reporter = this.finishTransaction(undefined);
    const message = `the transaction ${control} has no SE`;
    this.reportMissing(reporter, 'x12.TransactionTrailerMissing', message, segment);
  }

  /** Reports a missing trailer at `segment`, or at the end of the text. */
  private reportMissing(
    reporter: Reporter,
    code: 'x12.GroupTrailerMissing' | 'x12.TransactionTrailerMissing',
    message: string,
    segment: Segment | undefined,
  ): void {
    if (segment) reporter.add(code, message, segment);
    else reporter.addAt(code, message, this.text.length);
  }

  private finishTransaction(trailer: Segment): void;
  private finishTransaction(trailer: undefined): Reporter;
  private finishTransaction(trailer: Segment | undefined): Reporter | undefined {
    const { header, reader, segments, reporter, value, placed } = this.transaction!;
    this.transaction = undefined;
    const tree = reader?.tree;
    tree?.end();
    value.value = tree ? tree.value : buildGeneric(segments, placed);
    if (trailer) {
      if (reader) this.checkLines(reader, header, trailer, reporter);
      checkCount('x12.SE01', 'SE01', trailer, tree ? tree.position : segments.length, 'segments', reporter);
      checkControl('x12.SE02', 'SE02', trailer, value.control, 'ST02', reporter);
    }
    return reporter;
  }

  /** Checks the line count (CTT01), because a transaction that lost a line may be valid in every other way. */
  private checkLines(reader: TransactionReader, header: Segment, trailer: Segment, reporter: Reporter): void {
    const { value, lines } = reader.tree;
    const said = (value.CTT as Value | undefined)?.CTT01;
    if (said === undefined || Number(said) === lines || !reader.isCounted) return;
    if (value.HLLoop !== undefined && countsOf(value).has(Number(said))) return;
    const { element, segment } = this.scanner.delimiters;
    const place = between(this.text, header, trailer, `CTT${element}`, segment);
    reporter.add('x12.CTT01', `CTT01 says ${JSON.stringify(said)} lines, counted ${lines}`, place, {
      segmentId: 'CTT',
      position: 0,
      element: 1,
    });
  }
}
