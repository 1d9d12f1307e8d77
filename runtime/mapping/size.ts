/**
 * Limits the size of a result. Only the result and the input count, never time, so a document is accepted or refused
 * regardless of the machine and its load.
 */
import { DocumentError } from '../errors.ts';

export interface Size {
  values: number;
  /** Bytes as JSON in UTF-8. */
  bytes: number;
}

/** The largest result of a small input: about the largest document that can be received. */
const LARGEST: Size = { values: 1_000_000, bytes: 16 * 2 ** 20 };
/** The limit rises by this multiple of the input's size, because formats such as UBL are wordier than their source. */
const GROWTH = 4;
export const MAX_DEPTH = 500;
/** The most that a thread with other work copies and writes as JSON, which takes up to about 10 ms. */
export const AT_ONCE: Size = { values: 100_000, bytes: 2 ** 20 };
export const TOO_MUCH: unique symbol = Symbol('too much');

const LONGEST_ESCAPE = '\\u0000'.length;
/** The most that a value takes besides the characters of its key and string. */
const LONGEST_VALUE = '"":-0.0000012345678901234567,'.length;

/** The size of a result while it is copied. A value that is referenced in several places counts each time. */
export class Tally {
  values = 0;
  /** A lower bound until `finish`: one for each character of keys and strings. */
  #bytes = 0;
  #limit: Size;
  readonly #input: unknown;

  /** With `hurried`, TOO_MUCH is thrown as soon as the result is larger than AT_ONCE. */
  constructor(input: unknown, hurried: boolean) {
    this.#input = input;
    this.#limit = hurried ? AT_ONCE : LARGEST;
  }

  addValue(): void {
    if (++this.values > this.#limit.values) this.#expectRoom();
  }

  addCharacters(count: number): void {
    this.#bytes += count;
    if (this.#bytes > this.#limit.bytes) this.#expectRoom();
  }

  /** Checks the exact size of the finished copy, if it can be near the limit. */
  finish(result: unknown): void {
    if (this.#bytes * LONGEST_ESCAPE + this.values * LONGEST_VALUE <= LARGEST.bytes) return;
    this.#bytes = sizeOf(result).bytes;
    if (this.#bytes > this.#limit.bytes) this.#expectRoom();
  }

  #expectRoom(): void {
    if (this.#limit === AT_ONCE) throw TOO_MUCH;
    // The input is measured only now, because few results need its share.
    if (this.#limit === LARGEST) {
      const input = sizeOf(this.#input);
      this.#limit = { values: LARGEST.values + GROWTH * input.values, bytes: LARGEST.bytes + GROWTH * input.bytes };
    }
    const { values, bytes } = this.#limit;
    if (this.values > values) throw overLimit(`${values} values`, `${LARGEST.values}`);
    if (this.#bytes > bytes) throw overLimit(`${bytes} bytes as JSON`, `${LARGEST.bytes / 2 ** 20} MiB`);
  }
}

const tooLarge = (why: string): DocumentError =>
  new DocumentError({ class: 'MappingFailed', code: 'budget.exceeded', message: `The result is too large: ${why}` });

const overLimit = (amount: string, base: string): DocumentError =>
  tooLarge(
    `it has more than ${amount} (the limit is ${base} plus ${GROWTH} times the size of the input); look for a large part that is repeated for every item, or split the document`,
  );

export const tooDeep = (): DocumentError =>
  tooLarge(`it has more than ${MAX_DEPTH} levels of nesting; look for a recursion that wraps its value at every step`);

function sizeOf(value: unknown, size: Size = { values: 0, bytes: 0 }, depth = 0): Size {
  size.values++;
  if (typeof value === 'string') size.bytes += bytesOf(value);
  else if (typeof value !== 'object' || value === null) size.bytes += String(value ?? null).length;
  else if (depth <= MAX_DEPTH) {
    const members = Array.isArray(value) ? value : Object.values(value);
    // Brackets and commas.
    size.bytes += 1 + Math.max(1, members.length);
    if (members !== value) for (const key of Object.keys(value)) size.bytes += bytesOf(key) + ':'.length;
    for (const member of members) sizeOf(member, size, depth + 1);
  }
  return size;
}

/** Anything but the ASCII characters that JSON writes as they are. */
const NOT_PLAIN = /[^ !#-[\]-~]/;

const bytesOf = (text: string): number =>
  NOT_PLAIN.test(text) ? Buffer.byteLength(JSON.stringify(text)) : text.length + '""'.length;
