/**
 * Splits EDIFACT text into segments, using the UNA's or the default service characters, and removes release characters.
 * Knows nothing about messages.
 */
import { beginsSegment, Cursor, KINDS, type Meanings } from '../edi/cursor.ts';
import { isBlank } from '../text.ts';

/** Service characters of ISO 9735. */
export interface ServiceCharacters {
  component: string;
  element: string;
  decimal: string;
  release: string;
  /** Syntax version 4 only; a space (unused) in earlier versions. */
  repetition: string;
  segment: string;
}
export const defaultCharacters: ServiceCharacters = {
  component: ':',
  element: '+',
  decimal: '.',
  release: '?',
  repetition: ' ',
  segment: "'",
};

export interface Segment {
  id: string;
  /** Each element as a list of components: `[['220'], ['PO-1'], ['9']]`. */
  elements: string[][];
  /** All occurrences of repeated elements (syntax version 4), including the first, by index in `elements`. */
  repetitions?: Map<number, string[][]>;
  /** Offset of the id in the text. */
  at: number;
  /** 1-based number in the file, not counting the UNA. */
  number: number;
}

/** `UNA` and its six characters. */
interface Una {
  characters: ServiceCharacters;
  /** Offset just after the UNA. */
  end: number;
  /** The fifth character (a space) is missing, and the terminator is in its place. */
  isShort: boolean;
}

export function readUna(text: string, at: number): Una | undefined {
  if (text.length < at + 9 || !(text.startsWith('UNA', at) || /^una/i.test(text.slice(at, at + 3)))) return undefined;
  const isShort = text[at + 7] === "'" && /^'\s*UNB/i.test(text.slice(at + 7, at + 13));
  const characters = {
    component: text[at + 3]!,
    element: text[at + 4]!,
    decimal: text[at + 5]!,
    release: text[at + 6]!,
    repetition: isShort ? ' ' : text[at + 7]!,
    segment: isShort ? "'" : text[at + 8]!,
  };
  return { characters, end: at + (isShort ? 8 : 9), isShort };
}

/** Matches a UNB up to the following UNH or UNG, capturing its separators and terminator. */
const OPENING = /^UNB([^A-Z0-9\s])[A-Z]{4}([^A-Z0-9\s])\d[^\r\n]*?([^A-Z0-9\s])\s*UN[GH]\1/i;

/**
 * Infers the service characters of an interchange without a UNA. Editors and mail programs turn `'` into `’`, and some
 * partners omit a UNA that they need.
 */
export function charactersOf(text: string, at: number): ServiceCharacters {
  const [, element, component, segment] = OPENING.exec(text.slice(at, at + 500)) ?? [];
  if (!element || new Set([element, component, segment, '?']).size < 4) return defaultCharacters;
  if (`${component}${element}${segment}` === ":+'") return defaultCharacters;
  return { ...defaultCharacters, element, component: component!, segment: segment! };
}

const { COMPONENT, ELEMENT, RELEASE, TERMINATOR } = KINDS;
/** Character kinds in addition to those of `Cursor`. */
const REPETITION = 5;
const BREAK = 6;

/** Few sets of service characters are in use; the first hundred are cached. */
const meanings = new Map<string, Meanings>();

function meaningsOf({ component, element, release, segment }: ServiceCharacters, repetition: string): Meanings {
  const key = component + element + release + segment + repetition;
  let found = meanings.get(key);
  if (found) return found;
  const codes = new Map<number, number>([
    [10, BREAK],
    [13, BREAK],
    [segment.charCodeAt(0), TERMINATOR],
    [element.charCodeAt(0), ELEMENT],
    [component.charCodeAt(0), COMPONENT],
  ]);
  if (release !== ' ') codes.set(release.charCodeAt(0), RELEASE);
  if (repetition !== '') codes.set(repetition.charCodeAt(0), REPETITION);
  const kinds = new Uint8Array(256);
  for (const [code, kind] of codes) if (code < 256) kinds[code] = kind;
  found = { kinds, wide: new Map([...codes].filter(([code]) => code >= 256)) };
  if (meanings.size < 100) meanings.set(key, found);
  return found;
}

function isLined(opening: string, terminator: string): boolean {
  const [, second] = /^\s*UNB[^\r\n]*[\r\n]\s*(UN[GH].*)/.exec(opening) ?? [];
  // A wrapped line may end at the UNB by chance. The next line then continues past its first segment.
  return second !== undefined && !second.trimEnd().slice(0, -1).includes(terminator);
}

export class Scanner {
  /** Positioned before the next segment. */
  readonly cursor: Cursor;
  /** The last segment had no terminator: the text ended. */
  unterminated = false;
  /** The last segment had no terminator and was ended by a line break. */
  cut = false;
  private readonly text: string;
  readonly characters: ServiceCharacters;
  private meanings: Meanings;
  /** End offsets of the current element's components, except the last. */
  private readonly ends: number[] = [];
  /** Offset of the UNB. */
  private readonly start: number;
  private isLined: boolean | undefined;

  constructor(text: string, codes: Buffer, position: number, number: number, characters: ServiceCharacters) {
    this.text = text;
    this.characters = characters;
    this.meanings = meaningsOf(characters, '');
    this.cursor = new Cursor(text, codes, position, number, this.meanings);
    this.start = position;
  }

  /** The file has one segment per line, so line breaks are not caused by wrapping. Few files raise the question. */
  private get lined(): boolean {
    this.isLined ??= isLined(this.text.slice(this.start, this.start + 500), this.characters.segment);
    return this.isLined;
  }

  /** Enables repeated elements from here on (syntax version 4). */
  repeatBy(repetition: string): void {
    this.meanings = meaningsOf(this.characters, repetition);
    this.cursor.setMeanings(this.meanings);
  }

  /** The next segment, or undefined at the end of the text. */
  next(): Segment | undefined {
    const { cursor } = this;
    cursor.peek();
    const elements = cursor.composites();
    if (elements === undefined) return this.nextCarefully();
    this.cut = false;
    this.unterminated = false;
    cursor.pass();
    return { id: cursor.id, elements, at: cursor.at, number: cursor.number };
  }

  private nextCarefully(): Segment | undefined {
    const { text, ends, cursor } = this;
    const { kinds, wide } = this.meanings;
    const length = text.length;
    let at = cursor.position;
    while (at < length && isBlank(text.charCodeAt(at))) at++;
    if (at >= length) {
      cursor.position = at;
      return undefined;
    }
    const elements: string[][] = [];
    let repetitions: Map<number, string[][]> | undefined;
    let id: string | undefined;
    let start = at;
    let untidy = false;
    let repeats = false;
    let count = 0;
    this.cut = false;
    let i = at;
    for (; ; i++) {
      let kind = TERMINATOR;
      if (i < length) {
        const code = text.charCodeAt(i);
        kind = code < 256 ? kinds[code]! : wide.size === 0 ? 0 : (wide.get(code) ?? 0);
        if (kind === 0) continue;
        if (kind === COMPONENT) {
          ends[count++] = i;
          continue;
        }
        if (kind === RELEASE) {
          untidy = true;
          i = this.released(text, i);
          continue;
        }
        if (kind === BREAK) {
          this.cut = this.lined && beginsSegment(text, i, this.characters.element);
          if (this.cut) kind = TERMINATOR;
          else {
            untidy = true;
            continue;
          }
        }
      }
      const parts = this.parts(start, i < length ? i : length, count, untidy);
      start = i + 1;
      untidy = false;
      count = 0;
      if (id === undefined) id = parts.length === 1 ? parts[0]! : parts.join(':');
      else if (repeats) repetitions!.get(elements.length - 1)!.push(parts);
      else elements.push(parts);
      if (kind === TERMINATOR) break;
      repeats = kind === REPETITION && elements.length > 0;
      if (repeats) {
        repetitions ??= new Map();
        const index = elements.length - 1;
        if (!repetitions.has(index)) repetitions.set(index, [elements[index]!]);
      }
    }
    const end = Math.min(i, length);
    this.unterminated = i >= length;
    cursor.position = end + 1;
    cursor.number++;
    return repetitions
      ? { id, elements, repetitions, at, number: cursor.number }
      : { id, elements, at, number: cursor.number };
  }

  /**
   * Returns the components of the element that ends at `end`, in an exactly sized array. Most have one, and few more
   * than three.
   */
  private parts(start: number, end: number, count: number, untidy: boolean): string[] {
    const { text, ends } = this;
    let parts: string[];
    if (count === 0) parts = [text.slice(start, end)];
    else if (count === 1) parts = [text.slice(start, ends[0]), text.slice(ends[0]! + 1, end)];
    else if (count === 2)
      parts = [text.slice(start, ends[0]), text.slice(ends[0]! + 1, ends[1]), text.slice(ends[1]! + 1, end)];
    else {
      parts = [text.slice(start, ends[0])];
      for (let i = 0; i < count; i++) parts.push(text.slice(ends[i]! + 1, i + 1 < count ? ends[i + 1] : end));
    }
    return untidy ? parts.map((part) => this.tidy(part)) : parts;
  }

  /** Returns the offset of the character that a release character escapes. A line may be wrapped between the two. */
  private released(text: string, release: number): number {
    let at = release + 1;
    while (!this.lined && this.meanings.kinds[text.charCodeAt(at)] === BREAK) at++;
    return at;
  }

  /** Removes release characters, and line breaks added by wrapping in transit. */
  private tidy(raw: string): string {
    const release = this.characters.release === ' ' ? -1 : this.characters.release.charCodeAt(0);
    let out = '';
    for (let i = 0; i < raw.length; i++) {
      const code = raw.charCodeAt(i);
      if (code === release) {
        i = this.released(raw, i);
        out += raw[i] ?? '';
      } else if (code !== 10 && code !== 13) out += raw[i];
    }
    return out;
  }
}
