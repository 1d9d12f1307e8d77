/** Limits on the arguments of the library's functions that format or parse with a picture string. */
import { exhausted, LIMITS, spend } from '../budget.ts';
import { JsonataError } from '../errors.ts';
import { isStructure } from '../values.ts';

/** Matches picture components of variable width: all except numbers that are not followed by a digit. */
const LOOSE = /\[(?![YMDdWwXxHhms](?:#*\d+)?o?(?:,[\d*-]+)?\](?!\d))[^\]]*\]/g;
/**
 * The library may try every way to split a string among the variable-width components and a following number, at about
 * 5 ns each. These are the limit and the ways per step.
 */
const WAYS = { most: 3_000_000, step: 500 };

function expectReadable(value: unknown, picture: unknown): void {
  if (typeof picture !== 'string' || typeof value !== 'string') return;
  expectPicture(picture);
  const { length } = value;
  const loose = picture.match(LOOSE)?.length ?? 0;
  let ways = 1;
  for (let i = 0; i <= loose && i < length / 2; i++) ways *= (length - i) / (i + 1);
  if (length > LIMITS.picture || ways > WAYS.most)
    throw exhausted(
      `parsing ${length} characters with a picture that has ${loose} variable-width components; use fixed widths such as [D01]`,
    );
  spend(Math.ceil(ways / WAYS.step));
}

function expectPicture(picture: unknown): void {
  if (typeof picture === 'string' && picture.length > LIMITS.picture)
    throw exhausted(`a picture string of ${picture.length} characters; the limit is ${LIMITS.picture}`);
}

/** Also limits the widths in a date or time picture (`[Y,4-9]`), because they determine the padding. */
export function expectDatePicture(picture: unknown): void {
  expectPicture(picture);
  if (typeof picture !== 'string') return;
  // The library ignores spaces in a component, and reads widths with parseInt, which accepts `+9` and `0x9`.
  const widths = picture.replace(/\s/g, '').match(/,[^\],]*(?=\])/g) ?? [];
  if (widths.some((width) => /[,-]\+?(?:0x|\d{4})/i.test(width)))
    throw exhausted('a width in the picture string has more than three digits; the limit is 999');
}

/** The library never returns for an infinite number and some pictures, and writes `NaN.00` for others. */
function expectFormattable([value, picture, options]: unknown[]): void {
  if (typeof value === 'number' && !Number.isFinite(value)) throw new JsonataError('D1001', { value });
  expectPicture(picture);
  if (!isStructure(options)) return;
  const given = Object.values(options);
  spend(given.length * 4);
  if (given.some((one) => isStructure(one) || (typeof one === 'string' && one.length > LIMITS.picture)))
    throw new JsonataError('format.options', {
      message: 'The options of $formatNumber must be short strings, as in {"decimal-separator": ","}',
    });
}

/** Steps charged for parsing or formatting with a picture. */
export const PICTURED = 100;

export const BEFORE: Record<string, (args: unknown[]) => void> = {
  formatNumber: expectFormattable,
  formatInteger: expectFormattable,
  fromMillis: ([, picture]) => expectDatePicture(picture),
  toMillis: ([value, picture]) => expectReadable(value, picture),
  parseInteger: ([value, picture]) => expectReadable(value, picture),
};
