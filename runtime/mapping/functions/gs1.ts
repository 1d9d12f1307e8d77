/** GS1 numbers: GTIN, GLN, SSCC and their check digit. */
import { describe } from '../jsonata/errors.ts';
import { type Definition, refused } from './definition.ts';

/** Digit that makes the weighted sum (3, 1, 3 … from the right) a multiple of ten. */
export function checkDigit(digits: string): number {
  let sum = 0;
  for (let i = 0; i < digits.length; i++) sum += Number(digits[digits.length - 1 - i]) * (i % 2 === 0 ? 3 : 1);
  return (10 - (sum % 10)) % 10;
}

const numberOf =
  (...lengths: number[]) =>
  (value: unknown): boolean =>
    typeof value === 'string' &&
    lengths.includes(value.length) &&
    /^\d+$/.test(value) &&
    checkDigit(value.slice(0, -1)) === Number(value.at(-1));

/** Validators, available under these names both as expression functions and as JSON Schema formats. */
export const GS1_FORMATS = { gtin: numberOf(8, 12, 13, 14), gln: numberOf(13), sscc: numberOf(18) };

/** A number is tested by the digits that it has: lost leading zeros are not guessed, and above 2^53 its last digits are unreliable. */
const asking = (test: (value: unknown) => boolean): Definition => ({
  parameters: ['number'],
  run: (value: unknown) =>
    value === undefined ? undefined : test(Number.isSafeInteger(value) ? String(value) : value),
});

export const GS1: Record<string, Definition> = {
  gtin: asking(GS1_FORMATS.gtin),
  gln: asking(GS1_FORMATS.gln),
  sscc: asking(GS1_FORMATS.sscc),
  withCheckDigit: {
    parameters: ['digits'],
    run: (value: unknown) => {
      if (value === undefined) return undefined;
      if (typeof value !== 'string' || !/^\d{1,30}$/.test(value))
        throw refused(
          'gs1.digits',
          `$withCheckDigit: expected a string of 1 to 30 digits without the check digit, got ${describe(value)}`,
        );
      return `${value}${checkDigit(value)}`;
    },
  },
};
