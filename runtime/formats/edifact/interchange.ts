import { between, type Tree } from '../edi/tree.ts';
import { type Places, trimmed, unpadded } from '../text.ts';
import { listOf } from '../values.ts';
import type { EdifactGroup, EdifactInterchange, EdifactMessage } from './decode.ts';
import { checkInterchangeHeader } from './header.ts';
import { openReporter, type Reporter } from './problem.ts';
import { readUna, type Scanner, type Segment } from './scan.ts';
import { directoryFor } from './schema/index.ts';
import type { Directory, SegmentDef } from './schema/schema.ts';
import { buildGeneric, MessageReader, type PlacedSegment } from './tree.ts';

/** Counters shared by all interchanges of a file. */
export interface Progress {
  segments: number;
  messages: number;
  readonly maxSegments: number;
  readonly keepSegments: boolean;
}

const part = (segment: Segment, element: number, component = 0): string =>
  trimmed(segment.elements[element]?.[component] ?? '');

/** An explicit UNG group, or an implicit one for ungrouped messages. */
interface OpenGroup {
  value: EdifactGroup;
  reporter: Reporter;
  explicit: boolean;
  /** Type and reference of each message, since numbering may restart per type. Created when a second one arrives. */
  references: Set<string> | undefined;
}

interface OpenMessage {
  header: Segment;
  value: EdifactMessage;
  directory: Directory;
  reporter: Reporter;
  reader: MessageReader | undefined;
  /** The segments of a message that no table describes. */
  segments: Segment[];
  placed: PlacedSegment[] | undefined;
}

/** Reads one interchange: envelope, counts and references; messages are built when they end. */
export class InterchangeReader {
  interchange: EdifactInterchange | undefined;
  private readonly text: string;
  private readonly scanner: Scanner;
  private readonly places: Places;
  private readonly una: boolean;
  private readonly outer: Reporter;
  private readonly reporter: Reporter;
  private readonly progress: Progress;
  private open: OpenGroup | undefined;
  private message: OpenMessage | undefined;
  private readonly noted: string[] = [];
  /** The UNB had no segment terminator, so further missing ones are not reported. */
  private isBare = false;

  /** `outer` receives file-level problems. */
  constructor(text: string, scanner: Scanner, places: Places, una: boolean, outer: Reporter, progress: Progress) {
    this.text = text;
    this.scanner = scanner;
    this.places = places;
    this.una = una;
    this.outer = outer;
    this.reporter = openReporter(places);
    this.progress = progress;
  }

  /** Reads up to and including the UNZ. Leaves the scanner after it, or at the next UNB or UNA. */
  read(): void {
    const { cursor } = this.scanner;
    const start = cursor.position;
    this.readSegments();
    if (this.interchange && /^UNOX/i.test(this.interchange.version)) this.checkEscapes(start, cursor.position);
  }

  /** After an ISO 2022 escape, any byte may be half of a character, even one that looks like a separator. */
  private checkEscapes(start: number, end: number): void {
    const at = this.text.slice(start, end).indexOf('\x1b');
    if (at < 0) return;
    const message =
      'this UNOX interchange switches character sets with an ISO 2022 escape sequence, which is not supported: ask the partner to send UNOY (UTF-8)';
    this.reporter.addAt('edifact.CodeExtension', message, start + at);
  }

  private readSegments(): void {
    const { scanner, outer, progress } = this;
    for (;;) {
      const tree = this.message?.reader?.tree;
      if (tree && !progress.keepSegments) tree.run(progress.maxSegments - scanner.cursor.number);
      const segment = scanner.next();
      if (segment === undefined) break;
      progress.segments = scanner.cursor.number;
      if (segment.id === '' && segment.elements.length === 0) {
        this.noteOnce(
          'edifact.EmptySegment',
          'the segment is empty: there are two segment terminators in a row',
          segment,
        );
        continue;
      }
      if (segment.id.charCodeAt(0) > 96) this.raise(segment);
      if (segment.number > progress.maxSegments) {
        outer.add('edifact.TooLarge', `more than ${progress.maxSegments} segments: the rest is not read`, segment);
        scanner.cursor.position = this.text.length;
        break;
      }
      if (scanner.unterminated) {
        // If the UNZ's reference has its full length, right or wrong, only the terminator is missing.
        if (segment.id === 'UNZ' && this.interchange && part(segment, 1).length >= this.interchange.control.length)
          outer.add('edifact.LastTerminator', 'the file ends with the UNZ, without a segment terminator', segment);
        else outer.add('edifact.Truncated', `the file ends within the segment ${segment.id.slice(0, 20)}`, segment);
      }
      if (scanner.cut && !this.isBare) {
        this.isBare = segment.id === 'UNB';
        const what = this.isBare ? 'the UNB and others have' : `${segment.id.slice(0, 20)} has`;
        const message = `${what} no segment terminator: segments without one are assumed to end at the line break`;
        this.reporter.add('edifact.TerminatorMissing', message, segment);
      }
      if (this.interchange && (segment.id === 'UNB' || this.isUna(segment))) {
        const message = `the interchange ${this.interchange.control} has no UNZ: another one begins here`;
        this.reporter.add('edifact.Truncated', message, segment);
        this.closeCut(segment);
        scanner.cursor.position = segment.at;
        progress.segments = --scanner.cursor.number;
        return;
      }
      if (segment.id === 'UNB') this.openInterchange(segment);
      else if (!this.interchange) {
        const shown = JSON.stringify(segment.id.slice(0, 20));
        outer.add('edifact.UnexpectedSegment', `${shown} is outside an interchange`, segment);
      } else if (segment.id === 'UNZ') {
        this.endInterchange(segment, this.interchange);
        return;
      } else this.take(segment);
    }
    this.closeCut(undefined);
    // An unknown number of messages is missing.
    const missing = this.interchange ? `the UNZ of interchange ${this.interchange.control}` : 'a UNB';
    const reporter = this.interchange ? this.reporter : outer;
    reporter.addAt('edifact.Truncated', `the file ends before ${missing}`, this.text.length);
  }

  /** Detects a UNA, which scans as an ordinary segment under this interchange's service characters. */
  private isUna({ id, at }: Segment): boolean {
    return id.startsWith('UNA') && readUna(this.text, at) !== undefined;
  }

  /** Uppercases a segment ID, because some partners write `unh+1`. */
  private raise(segment: Segment): void {
    const id = segment.id.toUpperCase();
    if (!/^[A-Z]{3}$/.test(id)) return;
    this.noteOnce('edifact.LowerCaseId', `the segment id ${segment.id} is in lower case: it is read as ${id}`, segment);
    segment.id = id;
  }

  /** Reports a problem only once, because a sender that makes this mistake makes it throughout. */
  private noteOnce(code: 'edifact.EmptySegment' | 'edifact.LowerCaseId', message: string, segment: Segment): void {
    if (this.noted.includes(code)) return;
    this.noted.push(code);
    this.reporter.add(code, message, segment);
  }

  private take(segment: Segment): void {
    const { id } = segment;
    if (id === 'UNG') this.openGroup(segment);
    else if (id === 'UNE') this.endGroup(segment);
    else if (id === 'UNH') {
      this.closeMessage(segment);
      this.openMessage(segment);
    } else if (this.message) {
      if (this.message.reader) this.message.reader.take(segment);
      else this.message.segments.push(segment);
      if (id === 'UNT') this.finishMessage(segment);
    } else {
      const message = `${JSON.stringify(id.slice(0, 20))} is not allowed between messages`;
      this.reporter.add('edifact.UnexpectedSegment', message, segment);
    }
  }

  private openInterchange(segment: Segment): void {
    const party = (element: number) => ({ qualifier: part(segment, element, 1), value: part(segment, element) });
    const { characters } = this.scanner;
    const version = part(segment, 0, 1);
    if (version >= '4') {
      if (characters.repetition === ' ') this.scanner.repeatBy('*');
      else this.scanner.repeatBy(characters.repetition);
    }
    this.interchange = {
      control: part(segment, 4),
      sender: party(1),
      receiver: party(2),
      usage: part(segment, 10) === '1' ? 'Test' : 'Production',
      version: `${part(segment, 0)}:${version}`,
      characters,
      una: this.una,
      unb: segment.elements,
      groups: [],
      problems: this.reporter.problems,
    };
    checkInterchangeHeader(this.interchange, segment, this.reporter);
  }

  private endInterchange(segment: Segment, interchange: EdifactInterchange): void {
    this.closeGroup(segment);
    const explicit = interchange.groups.filter(({ ung }) => ung).length;
    const messages = interchange.groups.reduce((sum, group) => sum + group.transactions.length, 0);
    const what = explicit ? 'groups' : 'messages';
    this.checkCount(this.reporter, 'edifact.UNZ01', segment, explicit || messages, what, Math.max(explicit, messages));
    this.checkReference(this.reporter, 'edifact.UNZ02', segment, interchange.control, 'UNB05');
  }

  private openGroup(segment: Segment | undefined): void {
    if (segment) this.closeGroup(segment);
    const text = (element: number, component = 0): string => (segment ? part(segment, element, component) : '');
    const reporter = openReporter(this.places);
    const value: EdifactGroup = {
      functionalId: text(0),
      sender: text(1),
      receiver: text(2),
      control: text(4),
      version: segment ? [text(6), text(6, 1), text(6, 2)].filter(Boolean).join(':') : '',
      transactions: [],
      problems: reporter.problems,
    };
    if (segment) value.ung = segment.elements;
    this.interchange!.groups.push(value);
    this.open = { value, reporter, explicit: segment !== undefined, references: undefined };
  }

  private endGroup(segment: Segment): void {
    this.closeMessage(segment);
    if (!this.open?.explicit) {
      this.reporter.add('edifact.UnexpectedSegment', 'UNE is outside a group', segment);
      return;
    }
    const { value, reporter } = this.open;
    this.checkCount(reporter, 'edifact.UNE01', segment, value.transactions.length, 'messages');
    this.checkReference(reporter, 'edifact.UNE02', segment, value.control, 'UNG05');
    this.open = undefined;
  }

  private closeGroup(segment: Segment | undefined): void {
    this.closeMessage(segment);
    if (this.open?.explicit) {
      const { value, reporter } = this.open;
      this.reportMissing(reporter, 'edifact.GroupTrailerMissing', `the group ${value.control} has no UNE`, segment);
    }
    this.open = undefined;
  }

  /** Closes a truncated interchange without also reporting its group's missing UNE. */
  private closeCut(segment: Segment | undefined): void {
    this.closeMessage(segment);
    this.open = undefined;
  }

  private closeMessage(segment: Segment | undefined): void {
    if (!this.message) return;
    const reference = part(this.message.header, 0);
    const reporter = this.finishMessage(undefined);
    const message = `the message ${reference} has no UNT`;
    this.reportMissing(reporter, 'edifact.TransactionTrailerMissing', message, segment);
  }

  /** Reports a missing trailer at `segment`, or at the end of the text. */
  private reportMissing(
    reporter: Reporter,
    code: 'edifact.GroupTrailerMissing' | 'edifact.TransactionTrailerMissing',
    message: string,
    segment: Segment | undefined,
  ): void {
    if (segment) reporter.add(code, message, segment);
    else reporter.addAt(code, message, this.text.length);
  }

  private openMessage(header: Segment): void {
    const control = part(header, 0);
    const id = part(header, 1);
    const reporter = openReporter(this.places);
    if (!this.open) this.openGroup(undefined);
    const directory = directoryFor(part(header, 1, 2));
    const definition = directory.message(id);
    if (id === '') reporter.add('edifact.UNH02', 'UNH02, the message type, is missing', header);
    else if (!definition) {
      const message = `there is no definition for the message ${id.slice(0, 20)}: it is read as a list of segments`;
      reporter.add('edifact.UnknownMessage', message, header);
    }
    const hasCome = this.hasCome(id, control);
    if (control === '') reporter.add('edifact.UNH01', 'UNH01, the message reference, is missing', header);
    else if (hasCome) {
      const message = `the message reference ${control} of ${id.slice(0, 20)} was already used`;
      reporter.add('edifact.DuplicateReference', message, header);
    }
    const placed: PlacedSegment[] | undefined = this.progress.keepSegments ? [] : undefined;
    const value: EdifactMessage = {
      id,
      control,
      index: this.progress.messages++,
      type: (header.elements[1] ?? []).map(unpadded).join(':'),
      name: definition?.name ?? '',
      value: undefined,
      problems: reporter.problems,
    };
    if (placed) value.segments = placed;
    this.open!.value.transactions.push(value);
    const reader = definition && new MessageReader(definition, directory, this.scanner.cursor, reporter, placed);
    reader?.take(header);
    this.message = { header, value, directory, reporter, reader, segments: [header], placed };
  }

  /** Records a message's type and reference, and returns whether the group already had them. */
  private hasCome(id: string, control: string): boolean {
    const group = this.open!;
    const [first] = group.value.transactions;
    if (first === undefined) return false;
    group.references ??= new Set([`${first.id} ${first.control}`]);
    const { size } = group.references;
    return group.references.add(`${id} ${control}`).size === size;
  }

  private finishMessage(trailer: Segment | undefined): Reporter {
    const { header, value, directory, reporter, reader, segments, placed } = this.message!;
    this.message = undefined;
    const tree = reader?.tree;
    tree?.end();
    value.value = tree ? tree.value : buildGeneric(directory, segments, placed);
    if (trailer) {
      if (tree) this.checkLines(reporter, tree, header, trailer);
      this.checkCount(reporter, 'edifact.UNT01', trailer, tree ? tree.position : segments.length, 'segments');
      this.checkReference(reporter, 'edifact.UNT02', trailer, value.control, 'UNH01');
    }
    return reporter;
  }

  /**
   * Checks the line count (CNT with qualifier 2), because a message that lost a line may be valid in every other way.
   */
  private checkLines(reporter: Reporter, { value, lines }: Tree<SegmentDef>, header: Segment, trailer: Segment): void {
    const controls = listOf(value.CNT) as { CNT01?: Record<string, string> }[];
    const said = controls.find(({ CNT01 }) => CNT01?.CNT0101 === '2')?.CNT01?.CNT0102;
    if (said === undefined || Number(said) === lines) return;
    const { element, component, segment } = this.scanner.characters;
    const place = between(this.text, header, trailer, `CNT${element}2${component}`, segment);
    reporter.add('edifact.CNT', `CNT0102 says ${JSON.stringify(said)} lines, counted ${lines}`, place, {
      position: 0,
      element: 1,
    });
  }

  private checkCount(
    reporter: Reporter,
    code: 'edifact.UNT01' | 'edifact.UNE01' | 'edifact.UNZ01',
    segment: Segment,
    counted: number,
    what: string,
    /** Highest count that does not imply missing data. Some senders count messages instead of groups. */
    most = counted,
  ): void {
    const said = part(segment, 0);
    if (said === String(counted) || (/^\d+$/.test(said) && Number(said) === counted)) return;
    const message = `${code.slice(8)} says ${JSON.stringify(said.slice(0, 20))} ${what}, counted ${counted}`;
    const isLacking = code !== 'edifact.UNT01' && Number(said) > most;
    reporter.add(code, message, segment, { position: 0, element: 1, ...(isLacking && { lacking: true }) });
  }

  private checkReference(
    reporter: Reporter,
    code: 'edifact.UNT02' | 'edifact.UNE02' | 'edifact.UNZ02',
    segment: Segment,
    expected: string,
    header: string,
  ): void {
    const said = part(segment, 1);
    if (said === expected) return;
    const message = `${code.slice(8)} is ${JSON.stringify(said.slice(0, 20))}, ${header} is ${JSON.stringify(expected.slice(0, 20))}`;
    reporter.add(code, message, segment, { position: 0, element: 2 });
  }
}
