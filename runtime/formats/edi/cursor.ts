/**
 * A cursor that determines the next segment's ID and shape in a single pass over its characters. Shared by the X12 and
 * EDIFACT scanners.
 */
import { isBlank, unpadded } from '../text.ts';
import type { SegmentDef } from './schema.ts';
import * as shapes from './shapes.ts';

// V8 compiles a file's private constants into the code, but loads imported and exported ones on each use. That slows decoding by 7 %.
const { COMPONENT: COMPOSED, grow, next, PLAIN, readers, TEXT } = shapes;

/**
 * Character kinds; 0 is data. Format-specific kinds are greater than RELEASE, and a segment containing one is not
 * plain.
 */
const ELEMENT = 1;
const COMPONENT = 2;
const TERMINATOR = 3;
/** Escape character: the next character is always data. */
const RELEASE = 4;
export const KINDS = { ELEMENT, COMPONENT, TERMINATOR, RELEASE };

export interface Meanings {
  /** Kind of each character code below 256. */
  kinds: Uint8Array;
  /** Delimiters beyond ISO 8859-1 are looked up one by one. */
  wide: Map<number, number>;
}

/** Maximum number of tokens in a plain segment. */
const LIMIT = 60;
/** End offsets of the segment ID and of each token. Shared by all cursors, because a file is read synchronously. */
const marks = new Int32Array(LIMIT + 2);
/** The same offsets in the text with release characters and padding removed. */
const marksOfClean = new Int32Array(LIMIT + 2).fill(-1, 0, 1);
const BLANK = 32;
const NOTHING = new Uint8Array(0);
/** The code that stands in for characters beyond ISO 8859-1. It counts as data, unless it is itself a delimiter. */
const WIDE = 120;

export class Cursor {
  readonly text: string;
  /** Offset of the next segment. */
  position: number;
  /** 1-based number of the last segment consumed. */
  number: number;
  /** Offset of the peeked segment. */
  at = 0;
  private kinds: Uint8Array = NOTHING;
  /** Character codes of the text. Empty if codes cannot distinguish delimiters from data. */
  private codes: Uint8Array;
  /** ID of the peeked segment, as a number. */
  private code = 0;
  private end = 0;
  /** The peeked segment's tokens are slices of this string, each running from just after one mark to the next. */
  private source = '';
  private marks = marks;
  private count = 0;
  /** Whether any of its tokens has trailing spaces. */
  private isPadded = false;

  /** `codes`: see `codesOf`. */
  constructor(text: string, codes: Uint8Array, position: number, number: number, meanings: Meanings) {
    this.text = text;
    this.codes = codes;
    this.position = position;
    this.number = number;
    this.setMeanings(meanings);
  }

  setMeanings({ kinds, wide }: Meanings): void {
    this.kinds = kinds;
    if (wide.size > 0 || kinds[WIDE] !== 0) this.codes = NOTHING;
  }

  /** Returns the next segment's ID packed into a number, or 0 if the segment is not plain. */
  peek(): number {
    const { codes, kinds } = this;
    const last = codes.length - 4;
    let i = this.position;
    this.code = 0;
    while (i < last && codes[i]! <= 32 && kinds[codes[i]!] !== TERMINATOR) i++;
    if (i >= last || (kinds[codes[i]!]! | kinds[codes[i + 1]!]!) !== 0) return 0;
    this.at = i;
    let code = codes[i]! | (codes[i + 1]! << 8);
    i += 2;
    if (kinds[codes[i]!] === 0) code |= codes[i++]! << 16;
    if (kinds[codes[i]!] !== ELEMENT) return 0;
    marks[0] = i;
    this.code = code;
    return code;
  }

  get id(): string {
    return this.text.slice(this.at, marks[0]);
  }

  /**
   * Returns the peeked segment's shape, starting from `seed`. Returns 0 if the segment is not plain, or if the shape is
   * new and `learnt` is false.
   */
  shapeFrom(seed: number, learnt: boolean): number {
    if (this.code === 0) return 0;
    const { codes, kinds } = this;
    const ends = marks;
    const last = codes.length - 1;
    let i = ends[0]!;
    let shape = seed;
    let count = 0;
    let released = false;
    let padded = false;
    for (;;) {
      const start = ++i;
      let kind = kinds[codes[i]!]!;
      for (;;) {
        while (kind === 0 && i < last) kind = kinds[codes[++i]!]!;
        if (kind !== RELEASE || i + 2 > last) break;
        released = true;
        i += 2;
        kind = kinds[codes[i]!]!;
      }
      if (kind === 0 || kind > TERMINATOR || count === LIMIT) return 0;
      if (codes[i - 1] === BLANK) padded = true;
      const token = (i > start ? TEXT : 0) + (kind === COMPONENT ? COMPOSED : 0);
      const before = shape;
      shape = next[shape * 4 + token]!;
      if (shape === 0) {
        if (!learnt || before === 0) return 0;
        shape = grow(before, token);
      }
      ends[++count] = i;
      if (kind === TERMINATOR) {
        this.count = count;
        this.end = i + 1;
        this.source = this.text;
        this.marks = ends;
        this.isPadded = padded;
        if (released) this.removeReleases();
        return padded && !this.removePadding() ? 0 : shape;
      }
    }
  }

  private removeReleases(): void {
    const { text, codes, kinds } = this;
    let source = '';
    let from = marks[0]! + 1;
    for (let token = 1; token <= this.count; token++) {
      const end = marks[token]!;
      for (let i = marks[token - 1]! + 1; i < end; i++) {
        if (kinds[codes[i]!] !== RELEASE) continue;
        source += text.slice(from, i);
        from = ++i;
      }
      marksOfClean[token] = source.length + end - from;
    }
    this.source = source + text.slice(from, this.end);
    this.marks = marksOfClean;
  }

  /** Returns false if a token consists only of padding, so that it is present but has no value. */
  private removePadding(): boolean {
    let source = '';
    let start = this.marks[0]! + 1;
    for (let token = 1; token <= this.count; token++) {
      const end = this.marks[token]!;
      const bare = unpadded(this.source.slice(start, end));
      if (bare === '' && end > start) return false;
      source += bare;
      marksOfClean[token] = source.length;
      source += ' ';
      start = end + 1;
    }
    this.source = source;
    this.marks = marksOfClean;
    return true;
  }

  /** Returns the peeked segment's value if its shape has a reader and the segment is valid. */
  read(definition: SegmentDef): Record<string, unknown> | undefined {
    const reader = readers[this.shapeFrom(definition.shape, false)];
    return reader === undefined ? undefined : reader(this.source, this.marks);
  }

  /** Returns the peeked segment's elements. Undefined if it is not plain, is padded, or has components. */
  elements(): string[] | undefined {
    return this.shapeFrom(PLAIN, false) !== PLAIN || this.isPadded ? undefined : this.tokens(0, this.count);
  }

  /** Returns the peeked segment's elements as lists of components. Undefined if it is not plain, or is padded. */
  composites(): string[][] | undefined {
    if (this.shapeFrom(PLAIN, false) === 0 || this.isPadded) return undefined;
    let count = 0;
    for (let i = 0; i < this.count; i++) if (!this.isFollowed(i)) count++;
    const composites = new Array<string[]>(count);
    for (let element = 0, i = 0; element < count; element++) {
      const first = i;
      while (this.isFollowed(i)) i++;
      composites[element] = this.tokens(first, ++i);
    }
    return composites;
  }

  private tokens(from: number, to: number): string[] {
    const { source, marks: ends } = this;
    const tokens = new Array<string>(to - from);
    for (let i = from; i < to; i++) tokens[i - from] = source.slice(ends[i]! + 1, ends[i + 1]);
    return tokens;
  }

  /** Whether the token is followed by another component of the same element. */
  private isFollowed(token: number): boolean {
    return this.kinds[this.codes[marks[token + 1]!]!] === COMPONENT;
  }

  /** Consumes the peeked segment. */
  pass(): void {
    this.position = this.end;
    this.number++;
  }
}

/** Whether a segment ID and an element separator follow at `from`, skipping whitespace. */
export function beginsSegment(text: string, from: number, element: string): boolean {
  let at = from;
  while (isBlank(text.charCodeAt(at))) at++;
  const id = text.slice(at, at + 4).split(element, 1)[0]!;
  return id.length < 4 && /^[A-Z][A-Z0-9]{1,2}$/.test(id);
}
