import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { expectCpuBelow } from '../../test/support/cpu.ts';
import { shapeBySchema } from './shape.ts';

const MIB = 2 ** 20;
const shape = (value: unknown, input: unknown = 0) => shapeBySchema(value, undefined, { input });
const tooLarge = (message: string) =>
  expect.objectContaining({ code: 'budget.exceeded', message: expect.stringContaining(message) });

it('accepts a result however slow the machine is', () => {
  let seconds = 0;
  const clock = vi.spyOn(process, 'threadCpuUsage').mockImplementation(() => ({ user: ++seconds * 1e6, system: 0 }));
  onTestFinished(() => clock.mockRestore());
  expect(shape(Array(100_000).fill(1))).toHaveLength(100_000);
});

it('allows a million values, and four more for each of the input', () => {
  // The array itself is a value.
  expect(shape(Array(1_000_011).fill(1), [1, 2])).toHaveLength(1_000_011);
  expect(() => shape(Array(1_000_012).fill(1), [1, 2])).toThrow(
    tooLarge('more than 1000012 values (the limit is 1000000 plus 4 times the size of the input); look for'),
  );
});

it('allows 16 MiB of JSON, and four more bytes for each of the input', () => {
  const bytesOf = (value: unknown) => Buffer.byteLength(JSON.stringify(value));
  const value = fc.oneof(fc.jsonValue(), fc.dictionary(fc.string({ unit: 'binary' }), fc.string({ unit: 'binary' })));
  fc.assert(
    fc.property(value, value, (part, input) => {
      const limit = 16 * MIB + 4 * bytesOf(input);
      const filler = 'x'.repeat(limit - bytesOf([part, '']));
      expect(shape([part, filler], input)).toHaveLength(2);
      expect(() => shape([part, `${filler}x`], input)).toThrow(tooLarge(`more than ${limit} bytes as JSON`));
    }),
    { numRuns: 8 },
  );
});

it.each([
  ['escapes', '\u0000'.repeat(3 * MIB)],
  ['characters of several bytes', '€'.repeat(6 * MIB)],
  ['numbers', Array(900_000).fill(-1.2345678901234567e-100)],
  ['keys', Array(400_000).fill({ ['k'.repeat(40)]: 1 })],
])('counts the bytes of %s', (_, value) => {
  expect(() => shape(value)).toThrow(tooLarge('bytes as JSON'));
});

it('soon refuses a value that contains the same part a billion times', () => {
  let value: unknown = ['a'];
  for (let i = 0; i < 30; i++) value = [value, value];
  expectCpuBelow(500, () => expect(() => shape(value)).toThrow('too large'));
});
