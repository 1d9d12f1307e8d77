/** Interchanges for hosts that take records of a fixed length. */
import { isUtf8 } from 'node:buffer';

/**
 * In lines of `length` bytes, wherever segments end. The last is not filled up, and one ends earlier where it would part a character of UTF-8.
 * What has line breaks of its own stays as it is: no reader could tell them from these.
 */
export function inLines(bytes: Buffer, length: number | undefined): Buffer {
  if (length === undefined || bytes.includes('\n') || bytes.includes('\r')) return bytes;
  const isWide = isUtf8(bytes);
  let text = '';
  for (let from = 0; from < bytes.length; ) {
    let to = from + length;
    while (isWide && to < bytes.length && (bytes[to]! & 0xc0) === 0x80) to--;
    text += `${bytes.toString('latin1', from, to)}\r\n`;
    from = to;
  }
  return Buffer.from(text, 'latin1');
}
