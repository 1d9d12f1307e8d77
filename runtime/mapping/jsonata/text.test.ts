import fc from 'fast-check';
import { expect, it } from 'vitest';
import { numberText } from './text.ts';

it('writes amounts and other numbers as the library does', () => {
  const amount = fc.integer().map((cents) => cents / 100);
  const sum = fc.tuple(amount, amount).map(([a, b]) => a + b);
  const small = fc.integer({ min: -300, max: 300 }).map((cents) => cents / 100);
  fc.assert(
    fc.property(fc.oneof(small, amount, sum, fc.double({ noNaN: true, noDefaultInfinity: true })), (value) => {
      expect(numberText(value)).toBe(String(Number.isInteger(value) ? value : Number(value.toPrecision(15))));
    }),
    { numRuns: 20_000 },
  );
});
