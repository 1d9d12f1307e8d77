/** Digit-level helpers for numbers, dates and times. */

const PLUS = 43;
const MINUS = 45;
const POINT = 46;
/** Normalizes a decimal so that expressions can parse it: `.35` becomes 0.35, `12.` becomes 12. */
export function decimalOf(raw: string): string {
  const text = raw.charCodeAt(raw.length - 1) === POINT ? raw.slice(0, -1) : raw;
  if (text.charCodeAt(0) === POINT) return `0${text}`;
  return text[0] === '-' && text.charCodeAt(1) === POINT ? `-0${text.slice(1)}` : text;
}

/** Normalizes mainframe number forms: `5-`, `+5` and leading spaces. Anything else is returned unchanged. */
export function numeralOf(raw: string): string {
  const first = raw.charCodeAt(0);
  if (first > PLUS && raw.charCodeAt(raw.length - 1) !== MINUS) return raw;
  const [, sign = '', number = '', behind = ''] = /^ *([-+]?)([\d.,]+)(-?)$/.exec(raw) ?? [];
  if (number === '' || (sign !== '' && behind !== '')) return raw;
  return (sign === '-' ? sign : behind) + number;
}

/** Compares control numbers, ignoring leading zeros: 101 equals 000000101. */
export const isSameNumber = (one: string, other: string): boolean =>
  one === other || (/^\d+$/.test(one) && one.replace(LEADING, '') === other.replace(LEADING, ''));
const LEADING = /^0+(?=\d)/;

/** Parses two digits at an offset. Returns 100 if they are not digits. */
export function pair(raw: string, at: number): number {
  const tens = raw.charCodeAt(at) - 48;
  const ones = raw.charCodeAt(at + 1) - 48;
  return tens >= 0 && tens <= 9 && ones >= 0 && ones <= 9 ? tens * 10 + ones : 100;
}

const DAYS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/**
 * Whether the date exists. `century` is undefined for a two-digit year, in which case year 00 is accepted as a leap
 * year.
 */
export function isDay(century: number | undefined, year: number, month: number, day: number): boolean {
  if (year > 99 || month < 1 || month > 12 || day < 1 || day > DAYS[month - 1]!) return false;
  if (month !== 2 || day !== 29) return true;
  return year % 4 === 0 && (century === undefined || year !== 0 || century % 4 === 0);
}

let minute = Number.NaN;
let stamp = '';
/**
 * Formats a time as CCYYMMDDHHMM in UTC. Caches the last result, because many documents share a minute and formatting a
 * Date is slow.
 */
export function stampOf(at: Date): string {
  const asked = Math.floor(at.getTime() / 60_000);
  if (asked !== minute) {
    const text = at.toISOString();
    stamp = text.slice(0, 4) + text.slice(5, 7) + text.slice(8, 10) + text.slice(11, 13) + text.slice(14, 16);
    minute = asked;
  }
  return stamp;
}
