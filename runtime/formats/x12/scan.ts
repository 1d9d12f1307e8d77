/**
 * Splits X12 text into segments in one pass, using the delimiters from the ISA. Places are computed on demand. Knows
 * nothing about schemas.
 */
import { beginsSegment, Cursor, KINDS, type Meanings } from '../edi/cursor.ts';
import { isBlank } from '../text.ts';

/** The characters that structure an interchange. `segment` is the terminator; on encode further characters (`~\n`) are written after it. */
export interface Delimiters {
  element: string;
  segment: string;
  component: string;
  /** ISA11 from 00402 on; empty before. */
  repetition: string;
}
export interface Segment {
  id: string;
  /** Raw elements, starting with 01. Components and repetitions are not split. */
  elements: string[];
  /** Offset of the id in the text. */
  at: number;
  /** 1-based number in the file. */
  number: number;
  /** The segment contains no component separator, repetition separator or control character. */
  plain: boolean;
}
export interface Header {
  delimiters: Delimiters;
  /** ISA01 … ISA16, not trimmed. */
  elements: string[];
  /** Offset after the terminator. */
  end: number;
  isRegular: boolean;
}

const LF = 10;
const CR = 13;
const isAlphanumeric = (code: number): boolean =>
  (code >= 48 && code <= 57) || (code >= 65 && code <= 90) || (code >= 97 && code <= 122);

/** Whether the character can be a separator: punctuation, or a control character that does not occur in text. */
const isSeparator = (code: number): boolean =>
  (code > 32 && !isAlphanumeric(code)) || (code > 0 && code < 32 && !(code >= 10 && code <= 13));

/** Offset of the next `ISA` followed by an element separator, or -1. Falls back to lowercase `isa`. */
export function findHeader(text: string, from: number): number {
  const found = findId(text, 'ISA', from);
  return found >= 0 ? found : findId(text, 'isa', from);
}

function findId(text: string, id: string, from: number): number {
  for (let at = text.indexOf(id, from); at >= 0; at = text.indexOf(id, at + 1)) {
    const code = text.charCodeAt(at + 3);
    if (isSeparator(code) && (at === 0 || !isAlphanumeric(text.charCodeAt(at - 1)))) return at;
  }
  return -1;
}

/** Maximum ISA length, allowing for wrapped lines and oversized fields. */
const HEADER_LIMIT = 400;

/**
 * Reads the ISA by its separators, so that wrong widths are tolerated. Returns an error message if it is unreadable.
 */
export function readHeader(text: string, at: number): Header | string {
  const separator = text[at + 3]!;
  if (isRegular(text, at)) {
    const elements = new Array<string>(16);
    for (let i = 0; i < 16; i++) elements[i] = text.slice(at + SEPARATORS[i]! + 1, at + SEPARATORS[i + 1]!);
    return headerOf(separator, elements, text[at + 105]!, at + 106, true);
  }
  const elements: string[] = [];
  let element = '';
  let i = at + 4;
  for (; i < text.length && i < at + HEADER_LIMIT; i++) {
    const char = text[i]!;
    if (char === '\n' || char === '\r') continue;
    if (elements.length === 15) {
      elements.push(char);
      break;
    }
    if (char === separator) {
      elements.push(element);
      element = '';
    } else element += char;
  }
  // Detect a short ISA that runs into the GS or TA1. An ID may end the same way, but then has its proper width.
  const last = elements.findIndex(
    (each, i) => /[^A-Za-z0-9 ]\s*(?:GS|TA1)$/.test(each) && each.length !== SEPARATORS[i + 1]! - SEPARATORS[i]! - 1,
  );
  if (last >= 0) return `the ISA has ${last + 1} elements, not 16`;
  if (elements.length < 16)
    return i >= text.length ? 'the file ends within the ISA' : `the ISA has ${elements.length} elements, not 16`;
  // Old mainframes pad lines with spaces. The terminator is then the line break, not the first space.
  i += /^ +(?=[\r\n])/.exec(text.slice(i + 1, i + 1 + HEADER_LIMIT))?.[0].length ?? 0;
  let segment = text[i + 1];
  if (segment === undefined) return 'the file ends within the ISA';
  if (segment === '\r' && text[i + 2] === '\n') segment = '\n';
  const next = text.slice(i + 2, i + 2 + HEADER_LIMIT).trimStart();
  const [line = ''] = next.split(/[\r\n]/, 1);
  if (segment === '\n' && line.startsWith(`GS${separator}`) && line.endsWith(elements[15]!)) {
    // ISA16 is missing: the character in its place also ends the next line, so it is the terminator. Substitute a
    // separator that no text contains.
    const header = headerOf(separator, [...elements.slice(0, 15), ''], elements[15]!, i + 1);
    header.delimiters.component = '\u001f';
    return header;
  }
  if (isAlphanumeric(segment.charCodeAt(0)) || segment === separator || segment === ' ')
    return `the ISA ends with ${JSON.stringify(segment)}, which cannot be a segment terminator: ISA16 (the component separator) or the terminator after it may be missing`;
  return headerOf(separator, elements, segment, segment === '\n' && text[i + 1] === '\r' ? i + 3 : i + 2);
}

/** Offsets of the separators and of the terminator in an ISA of the right width. */
const SEPARATORS = [3, 6, 17, 20, 31, 34, 50, 53, 69, 76, 81, 83, 89, 99, 101, 103, 105];

/**
 * Whether the ISA is standard: every separator in place, no line break inside, and a punctuation mark as terminator.
 */
function isRegular(text: string, at: number): boolean {
  const separator = text.charCodeAt(at + 3);
  const terminator = text.charCodeAt(at + 105);
  if (!(terminator > 32) || isAlphanumeric(terminator) || terminator === separator) return false;
  for (let i = 0; i < 16; i++) if (text.charCodeAt(at + SEPARATORS[i]!) !== separator) return false;
  return text.charCodeAt(at + 104) !== separator && /^[ -\uffff]*$/.test(text.slice(at, at + 105));
}

function headerOf(separator: string, elements: string[], segment: string, end: number, isRegular = false): Header {
  const eleventh = elements[10]!;
  const repeats =
    elements[11]! >= '00402' && eleventh.length === 1 && eleventh !== ' ' && !isAlphanumeric(eleventh.charCodeAt(0));
  const delimiters = { element: separator, segment, component: elements[15]!, repetition: repeats ? eleventh : '' };
  return { delimiters, elements, end, isRegular };
}

const { COMPONENT, ELEMENT, TERMINATOR } = KINDS;
/** Character kinds in addition to those of `Cursor`. */
const REPETITION = 5;
const BREAK = 6;
const CONTROL = 7;

/** Few sets of delimiters are in use; the first hundred are cached. */
const meanings = new Map<string, Meanings>();

function meaningsOf({ element, segment, component, repetition }: Delimiters): Meanings {
  const key = element + segment[0] + component + repetition;
  let found = meanings.get(key);
  if (found) return found;
  const kinds = new Uint8Array(256);
  kinds.fill(CONTROL, 0, 32);
  kinds[LF] = BREAK;
  kinds[CR] = BREAK;
  const codes = new Map<number, number>();
  if (repetition) codes.set(repetition.charCodeAt(0), REPETITION);
  codes.set(component.charCodeAt(0), COMPONENT);
  codes.set(element.charCodeAt(0), ELEMENT);
  codes.set(segment.charCodeAt(0), TERMINATOR);
  for (const [code, kind] of codes) if (code < 256) kinds[code] = kind;
  found = { kinds, wide: new Map([...codes].filter(([code]) => code >= 256)) };
  if (meanings.size < 100) meanings.set(key, found);
  return found;
}

export class Scanner {
  /** Positioned before the next segment. */
  readonly cursor: Cursor;
  readonly delimiters: Delimiters;
  /** The last segment had no terminator: the text ended. */
  unterminated = false;
  /** The last segment had no terminator and was ended by a line break. */
  cut = false;
  private readonly text: string;
  private readonly meanings: Meanings;
  /** Scratch array for the current segment's elements. It is copied out, because a grown array has spare capacity. */
  private readonly gathered: string[] = [];
  /** The file has one segment per line, so line breaks are not caused by wrapping. */
  private readonly lined: boolean;

  constructor(text: string, codes: Buffer, position: number, number: number, delimiters: Delimiters) {
    this.text = text;
    this.delimiters = delimiters;
    this.meanings = meaningsOf(delimiters);
    this.cursor = new Cursor(text, codes, position, number, this.meanings);
    const next = text.charCodeAt(position);
    this.lined = next === LF || next === CR;
  }

  /** The next segment, or undefined at the end of the text. */
  next(): Segment | undefined {
    const { cursor } = this;
    const code = cursor.peek();
    const elements = code === BIN ? undefined : cursor.elements();
    if (elements === undefined) return this.nextCarefully();
    this.cut = false;
    this.unterminated = false;
    cursor.pass();
    return { id: idOf(code, cursor), elements, at: cursor.at, number: cursor.number, plain: true };
  }

  private nextCarefully(): Segment | undefined {
    const { text, gathered, cursor } = this;
    const { kinds, wide } = this.meanings;
    const length = text.length;
    const at = this.skipBlank(cursor.position);
    if (at >= length) {
      cursor.position = at;
      return undefined;
    }
    let count = 0;
    let id: string | undefined;
    let start = at;
    let broken = false;
    this.cut = false;
    let plain = true;
    let i = at;
    for (; i < length; i++) {
      const code = text.charCodeAt(i);
      const kind = code < 256 ? kinds[code]! : wide.size === 0 ? 0 : (wide.get(code) ?? 0);
      if (kind === 0) continue;
      if (kind === ELEMENT) {
        if (id === undefined) id = text.slice(start, i);
        else gathered[count++] = text.slice(start, i);
        start = i + 1;
      } else if (kind === TERMINATOR) break;
      else if (kind === BREAK) {
        if (this.lined && beginsSegment(text, i, this.delimiters.element)) {
          this.cut = true;
          break;
        }
        broken = true;
      } else plain = false;
    }
    if (id === undefined) id = text.slice(start, i);
    else gathered[count++] = text.slice(start, i);
    const elements = gathered.slice(0, count);
    this.unterminated = i >= length;
    cursor.position = i + 1;
    cursor.number++;
    if (broken) {
      id = unwrapped(id);
      for (let n = 0; n < elements.length; n++) elements[n] = unwrapped(elements[n]!);
    }
    if (id === 'BIN') this.readBinary(elements, at);
    return { id, elements, at, number: cursor.number, plain };
  }

  private skipBlank(from: number): number {
    const { text } = this;
    const terminator = this.delimiters.segment.charCodeAt(0);
    let i = from;
    for (; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (!isBlank(code)) break;
      if (code === terminator && code !== LF && code !== CR) break;
    }
    return i;
  }

  /** BIN01 is the length of BIN02, in which delimiters and line breaks are data. */
  private readBinary(elements: string[], at: number): void {
    const [length = ''] = elements;
    const start = at + 'BIN'.length + 1 + length.length + 1;
    const end = start + Number(length);
    if (!/^\d{1,15}$/.test(length) || this.text[end] !== this.delimiters.segment[0]) return;
    elements.splice(1, elements.length, this.text.slice(start, end));
    this.cursor.position = end + 1;
    this.unterminated = false;
  }
}

const BIN = 0x42 | (0x49 << 8) | (0x4e << 16);
/** Interned segment IDs by code, so that comparing IDs is a pointer comparison. */
const ids = new Map<number, string>();

function idOf(code: number, scan: { id: string }): string {
  let id = ids.get(code);
  if (id === undefined) {
    [id] = Object.keys({ [scan.id]: 0 }) as [string];
    if (ids.size < 1000) ids.set(code, id);
  }
  return id;
}

/** Line breaks within a segment come from wrapping in transit and are not data. */
const unwrapped = (text: string): string => text.replaceAll(/[\r\n]+/g, '');
