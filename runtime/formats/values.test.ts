import { expect, it } from 'vitest';
import { plainNumber } from './values.ts';

it.each([
  [1.1 * 3, '3.3'],
  [-19.99 * 100, '-1999'],
  [1.1e-7 * 3, '0.00000033'],
  [1234567890123.45, '1234567890123.45'],
  [Number.MIN_SAFE_INTEGER, '-9007199254740991'],
])('%d is written as %s', (value, text) => expect(plainNumber(value)).toBe(text));
