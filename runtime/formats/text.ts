/** Decodes bytes and converts offsets to places, for formats that are scanned as text. */
import { isAscii, isUtf8 } from 'node:buffer';
import { dosIn, type Encoding, latinOf } from './bytes.ts';

/** Decodes as UTF-8 if valid, otherwise as Windows-1252 or IBM850 (see `charset`), so that no byte is lost. */
export function textOf(bytes: Buffer): { text: string; encoding: 'ascii' | 'utf8' | 'latin1'; charset?: Encoding } {
  if (isAscii(bytes)) return { text: bytes.toString('latin1'), encoding: 'ascii' };
  if (isUtf8(bytes)) return { text: bytes.toString('utf8'), encoding: 'utf8' };
  const dos = dosIn(bytes);
  return { text: dos ?? latinOf(bytes), encoding: 'latin1', charset: dos === undefined ? 'Windows-1252' : 'IBM850' };
}

/**
 * Returns one byte per character, with a letter standing in for characters beyond ISO 8859-1. `bytes` is the source of
 * `text`.
 */
export function codesOf(text: string, bytes: Buffer): Buffer {
  if (text.length === bytes.length) return bytes;
  const codes = Buffer.from(text, 'latin1');
  for (const { index } of text.matchAll(/[^\0-\xff]/g)) codes[index] = 120;
  return codes;
}

/** A faster `text.trim()`: checks the first and last character, since most values need no trimming. */
export const trimmed = (text: string): string =>
  text.length === 0 || (isPrinted(text.charCodeAt(0)) && isPrinted(text.charCodeAt(text.length - 1)))
    ? text
    : text.trim();
const isPrinted = (code: number): boolean => code > 32 && code < 127;

/** Removes trailing spaces, which are only padding in X12 and EDIFACT. */
export function unpadded(text: string): string {
  let { length } = text;
  // One read outside a string makes V8 use a slower charCodeAt here from then on.
  if (length === 0 || text.charCodeAt(length - 1) !== 32) return text;
  while (length > 0 && text.charCodeAt(length - 1) === 32) length--;
  return text.slice(0, length);
}

/** The same for output, keeping the spaces needed for the minimum length. */
export const tidied = (text: string, min: number): string => text.slice(0, Math.max(unpadded(text).length, min));

/** Identifies binary files that people send instead of text, and suggests a fix. */
export function binaryOf(bytes: Buffer): string | undefined {
  const head = bytes.toString('latin1', 0, 64);
  const workbook = 'an Excel workbook: ask the sender to save it as CSV';
  if (head.startsWith('\xd0\xcf\x11\xe0')) return workbook;
  // Newer workbooks are ZIP archives too, recognizable by their first entry's name.
  if (head.startsWith('PK\x03\x04'))
    return /^(?:\[Content_Types\]|_rels|docProps|xl)/.test(head.slice(30))
      ? workbook
      : 'a ZIP archive: unpack it first';
  if (head.startsWith('\x1f\x8b')) return 'gzip: unpack it first';
  return head.startsWith('%PDF') ? 'a PDF: ask its sender for the data itself' : undefined;
}

/**
 * Converts UTF-16, as some editors save it, to UTF-8. Without a byte order mark, UTF-16 is detected by its zero bytes.
 */
export function withoutUtf16(bytes: Buffer): { bytes: Buffer; wide: boolean } {
  // Array destructuring would create an iterator.
  const { 0: a, 1: b, 2: c, 3: d } = bytes;
  const little = (a === 0xff && b === 0xfe) || (b === 0 && d === 0 && a !== 0 && c !== 0);
  const big = (a === 0xfe && b === 0xff) || (a === 0 && c === 0 && b !== 0 && d !== 0);
  if (!little && !big) return { bytes, wide: false };
  return { bytes: Buffer.from(new TextDecoder(little ? 'utf-16le' : 'utf-16be').decode(bytes)), wide: true };
}
export const UTF16 = 'the file is UTF-16: places count its bytes as UTF-8';

/** Characters allowed around segments: spaces, line breaks, NUL, the legacy end-of-file mark and a byte order mark. */
export const isBlank = (code: number): boolean => code <= 32 || code === 0xfeff;

/** The text's line terminator: LF, or CR (old systems) if there is no LF. */
export const lineEndOf = (text: string): '\n' | '\r' => (text.includes('\n') ? '\n' : '\r');

/** The line, from 1, that contains an offset. */
export function lineAt(text: string, offset: number): number {
  let line = 1;
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) line++;
  return line;
}

/** Converts offsets to a 1-based line and 0-based byte. Fast for ascending offsets. */
export class Places {
  private readonly text: string;
  private readonly wide: boolean;
  private offset = 0;
  private line = 1;
  private byte = 0;
  /** Offset of the first line break at or after `offset`. */
  private nextBreak = -1;
  private lineEnd: string | undefined;

  constructor(text: string, encoding: 'ascii' | 'utf8' | 'latin1') {
    this.text = text;
    this.wide = encoding === 'utf8';
  }

  of(offset: number): { line: number; byte: number } {
    if (offset < this.offset) {
      this.offset = 0;
      this.line = 1;
      this.byte = 0;
      this.nextBreak = -1;
    }
    const { text } = this;
    if (this.nextBreak < this.offset) this.nextBreak = this.findBreak(this.offset);
    while (this.nextBreak < offset) {
      this.line++;
      this.nextBreak = this.findBreak(this.nextBreak + 1);
    }
    this.byte += this.wide ? Buffer.byteLength(text.slice(this.offset, offset)) : offset - this.offset;
    this.offset = offset;
    return { line: this.line, byte: this.byte };
  }

  private findBreak(from: number): number {
    this.lineEnd ??= lineEndOf(this.text);
    const at = this.text.indexOf(this.lineEnd, from);
    return at < 0 ? Number.POSITIVE_INFINITY : at;
  }
}

/** A length for use in messages: `1 character`, `2 characters`. */
export const characterCount = (length: number): string => `${length} character${length === 1 ? '' : 's'}`;
