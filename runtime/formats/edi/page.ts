/**
 * Output buffer for an interchange. Writing characters into bytes is faster than concatenating strings. This is the
 * fast path: a valid segment is checked and written in one pass. Any other segment is refused, and the format's slow
 * path then writes it and reports the problems.
 */
import { type Characters, isValue, plainNumber, type Value } from '../values.ts';
import { type Condition, codesIn, type ElementDef, type SegmentDef, type Whole } from './schema.ts';
import type { Rules } from './shapes.ts';

/** The delimiters. Separators and the release character are also kept as character codes. */
export interface Signs {
  separator: string;
  element: number;
  component: number;
  /** Escapes special characters in data. If 0, there is no release character and such data is refused. */
  release: number;
  /** Characters that may not appear unescaped in data. */
  special: Characters;
  /** Segment terminator, including any line break. */
  end: string;
  endCodes: number[];
  /** Whether the delimiters are usable by the fast path. If not, it refuses every segment. */
  isRegular: boolean;
}
/** `areSound`: the delimiters are distinct single characters. */
export function signsOf(
  [element, component, release]: readonly [string, string, string],
  end: string,
  special: Characters,
  areSound: boolean,
): Signs {
  const codes = [element, component, release].map((char) => char.charCodeAt(0) || 0) as [number, number, number];
  return {
    separator: element,
    element: codes[0],
    component: codes[1],
    release: codes[2],
    special,
    end,
    endCodes: codesIn(end),
    isRegular: areSound && Math.max(...codes) < 256 && /^[\0-\xff][\r\n]{0,2}$/.test(end),
  };
}

/** One buffer is shared by all pages, because an interchange is written synchronously. */
const SIZE = 65_536;
const bytes = Buffer.alloc(SIZE);
/** Scratch arrays of values by position: the elements of a segment and the components of a composite. */
const elements: unknown[] = new Array(32).fill('');
const components: unknown[] = new Array(32).fill('');
const REFUSED = -1;
/** V8 optimizes this call away inside `for … in`, but only if it is a constant of the same module. */
const { hasOwnProperty: isOwn } = Object.prototype;

export class Page<E extends ElementDef> {
  /** Number of segments written. */
  count = 0;
  private readonly rules: Rules<E>;
  readonly signs: Signs;
  /** Output flushed from the byte buffer, plus text that the buffer cannot represent. */
  private text = '';
  /** Number of bytes in the buffer. */
  private length = 0;

  constructor(signs: Signs, rules: Rules<E>) {
    this.signs = signs;
    this.rules = rules;
  }

  /** Writes a segment (ID and elements) without checks, padding with spaces to `widths` if given. */
  put(parts: readonly string[], widths?: readonly number[]): void {
    const { isRegular, separator, end } = this.signs;
    this.count++;
    if (isRegular && this.copy(parts, widths)) return;
    this.flush();
    this.text += parts.map((part, i) => part.padEnd(widths?.[i] ?? 0)).join(separator) + end;
  }

  /** Copies the segment into the buffer. Returns false if it is too long or has multi-byte characters. */
  private copy(parts: readonly string[], widths: readonly number[] | undefined): boolean {
    if (this.length > SIZE / 2) this.flush();
    let at = this.length;
    for (let i = 0; i < parts.length; i++) {
      if (i > 0) bytes[at++] = this.signs.element;
      const text = parts[i]!;
      const { length } = text;
      if (at + length > SIZE - 1000) return false;
      for (let j = 0; j < length; j++) {
        const code = text.charCodeAt(j);
        if (code > 255) return false;
        bytes[at++] = code;
      }
      if (widths) for (let j = length; j < widths[i]!; j++) bytes[at++] = 32;
    }
    this.close(at);
    return true;
  }

  private close(at: number): void {
    const { endCodes } = this.signs;
    for (let i = 0; i < endCodes.length; i++) bytes[at + i] = endCodes[i]!;
    this.length = at + endCodes.length;
  }

  /** Writes the segment if it is valid and not empty, and returns whether it did. */
  write(definition: SegmentDef<E>, value: Value): boolean {
    const { idCodes, elements: parts } = definition;
    const standing = place(parts, value, elements);
    if (!this.signs.isRegular || standing <= 0 || !isWhole(definition, standing)) return false;
    if (this.length > SIZE / 2) this.flush();
    let at = this.length;
    for (let i = 0; i < idCodes.length; i++) bytes[at++] = idCodes[i]!;
    for (let i = 0, rest = standing; rest !== 0; i++, rest >>>= 1) {
      bytes[at++] = this.signs.element;
      if ((rest & 1) === 0) continue;
      const item = elements[i];
      at = typeof item === 'string' ? this.data(parts[i]!, item, at) : this.composite(parts[i]!, item, at);
      if (at === REFUSED) return false;
    }
    this.close(at);
    this.count++;
    return true;
  }

  /** Returns all output. */
  end(): string {
    this.flush();
    return this.text;
  }

  private flush(): void {
    this.text += bytes.toString('latin1', 0, this.length);
    this.length = 0;
  }

  /** Writes a composite and returns its end offset, or REFUSED if it is invalid or empty. */
  private composite(element: E, value: unknown, from: number): number {
    if (!isValue(value)) return REFUSED;
    const parts = element.components as E[];
    const isRight = this.rules.checkOf?.(element);
    if (isRight) for (let i = 0; i < parts.length; i++) components[i] = '';
    const standing = place(parts, value, components);
    if (standing <= 0 || !isWhole(element, standing)) return REFUSED;
    let at = from;
    for (let i = 0, rest = standing; rest !== 0; i++, rest >>>= 1) {
      if (i > 0) bytes[at++] = this.signs.component;
      if ((rest & 1) === 0) continue;
      at = this.data(parts[i]!, components[i], at);
      if (at === REFUSED) return REFUSED;
    }
    return isRight === undefined || isRight(components as string[]) ? at : REFUSED;
  }

  private data(element: E, text: unknown, from: number): number {
    if (typeof text !== 'string') return REFUSED;
    const { length } = text;
    if (from + 2 * length > SIZE - 1000) return REFUSED;
    const { release, special } = this.signs;
    const { table } = special;
    let at = from;
    let code = 0;
    for (let i = 0; i < length; i++) {
      code = text.charCodeAt(i);
      // Codes above 255 are not in the table, so they also take this branch.
      if (table[code] !== 0) {
        if (release === 0 || code > 255) return REFUSED;
        bytes[at++] = release;
      }
      bytes[at++] = code;
    }
    // Trailing spaces must not be written.
    if (code === 32) return REFUSED;
    const isRight = element.isText
      ? length >= element.min && length <= element.max
      : this.rules.valueOf(element, text) !== undefined;
    return isRight ? at : REFUSED;
  }
}

/** Stores the values in `places` by position. Returns a bit mask of those present, or REFUSED if a key is unknown. */
function place(parts: readonly ElementDef[], value: Value, places: unknown[]): number {
  const { length } = parts;
  let standing = 0;
  let at = 0;
  for (const key in value) {
    if (!isOwn.call(value, key)) continue;
    const item = value[key];
    while (at < length && parts[at]!.key !== key) at++;
    // Keys are usually in order; search only if this one is not.
    if (at === length) {
      at = find(parts, key);
      if (at === REFUSED) return REFUSED;
    }
    const isText = typeof item === 'string';
    if (isText ? item.length > 0 : item !== undefined && item !== null) {
      places[at] = typeof item === 'number' && Number.isFinite(item) ? plainNumber(item) : item;
      standing |= 1 << at;
    } else if (isText && parts[at]!.components.length > 0) return REFUSED;
    at++;
  }
  return standing;
}

/** A separate function, because a closure inside the loop would cost more than the loop itself. */
const find = (parts: readonly ElementDef[], key: string): number => parts.findIndex((part) => part.key === key);

/** Whether all mandatory parts are present and the relational conditions hold. */
function isWhole(whole: Whole, standing: number): boolean {
  if (standing === whole.whole) return true;
  if ((standing & whole.needed) !== whole.needed) return false;
  for (const condition of whole.conditions) if (isBroken(condition, standing)) return false;
  whole.whole = standing;
  return true;
}

function isBroken({ kind, all, first }: Condition, standing: number): boolean {
  const some = standing & all;
  switch (kind) {
    case 'P':
      return some !== 0 && some !== all;
    case 'R':
      return some === 0;
    case 'E':
      return (some & (some - 1)) !== 0;
    case 'C':
      return (some & first) !== 0 && some !== all;
    default:
      return some === first;
  }
}
