/**
 * Exact decimal arithmetic, so that money and quantities never become binary fractions. Arguments are strings
 * (`"12.50"`) or numbers; results are strings without an exponent. An undefined argument gives an undefined result.
 */
import { Decimal as Arbitrary } from 'decimal.js';
import { spend } from '../jsonata/budget.ts';
import { describe } from '../jsonata/errors.ts';
import { type Definition, refused } from './definition.ts';

/** Maximum length of an argument. Sums and products of two stay well within the precision, and so are exact. */
const MAX_DIGITS = 60;
const Decimal = Arbitrary.clone({ precision: 200, toExpNeg: -1000, toExpPos: 1000 });
type Decimal = Arbitrary;
type Input = string | number | undefined;

/** Budget steps charged for each amount of a sum. */
const ADDING = 10;

const MODES: Record<string, Arbitrary.Rounding> = {
  'half-up': Arbitrary.ROUND_HALF_UP,
  'half-even': Arbitrary.ROUND_HALF_EVEN,
  up: Arbitrary.ROUND_UP,
  down: Arbitrary.ROUND_DOWN,
  ceiling: Arbitrary.ROUND_CEIL,
  floor: Arbitrary.ROUND_FLOOR,
};

/** Throws `decimal.invalid`. Fractional numbers are rounded to 15 significant digits, as `$string` does. */
export function decimalOf(value: unknown, asked: string): Decimal {
  if (typeof value === 'number' && Number.isFinite(value) && Math.abs(value) < 1e60)
    return new Decimal(Number.isInteger(value) ? value : value.toPrecision(15));
  if (typeof value === 'string') {
    const text = value.trim();
    if (/^[-+]?(?:\d+(?:\.\d*)?|\.\d+)$/.test(text) && text.length <= MAX_DIGITS) return new Decimal(text);
  }
  const shown = typeof value === 'string' ? JSON.stringify(value.slice(0, 40)) : describe(value);
  throw refused('decimal.invalid', `${asked}: ${shown} is not a decimal number such as 1234.50`);
}

const modeOf = (mode: unknown, asked: string): Arbitrary.Rounding => {
  if (mode === undefined) return Arbitrary.ROUND_HALF_UP;
  if (typeof mode === 'string' && Object.hasOwn(MODES, mode)) return MODES[mode]!;
  throw refused(
    'decimal.mode',
    `${asked}: unknown rounding mode ${describe(mode)}; use one of ${Object.keys(MODES).join(', ')}`,
  );
};

function scaleOf(scale: unknown, asked: string): number {
  if (Number.isInteger(scale) && (scale as number) >= 0 && (scale as number) <= 30) return scale as number;
  throw refused(
    'decimal.scale',
    `${asked}: the number of decimal places must be an integer from 0 to 30; pass it as in ${asked}(…, 2)`,
  );
}

/** A value rounded to zero has no sign. */
const rounded = (value: Decimal, scale: unknown, mode: string | undefined, asked: string): string => {
  const places = scaleOf(scale, asked);
  return value.toDecimalPlaces(places, modeOf(mode, asked)).toFixed(places);
};

const two =
  (asked: string, join: (a: Decimal, b: Decimal) => Decimal | number): Definition['run'] =>
  (left: Input, right: Input) => {
    if (left === undefined || right === undefined) return undefined;
    const result = join(decimalOf(left, asked), decimalOf(right, asked));
    return typeof result === 'number' ? result : result.toFixed();
  };

export const DECIMAL: Record<string, Definition> = {
  decimal: {
    parameters: ['amount'],
    run: (value: Input) => (value === undefined ? undefined : decimalOf(value, '$decimal').toFixed()),
  },
  decimalAdd: { parameters: ['a', 'b'], run: two('$decimalAdd', (a, b) => a.plus(b)) },
  decimalSubtract: { parameters: ['a', 'b'], run: two('$decimalSubtract', (a, b) => a.minus(b)) },
  decimalMultiply: { parameters: ['a', 'b'], run: two('$decimalMultiply', (a, b) => a.times(b)) },
  decimalCompare: { parameters: ['a', 'b'], run: two('$decimalCompare', (a, b) => a.comparedTo(b)) },
  decimalDivide: {
    parameters: ['a', 'b', 'places', 'mode?'],
    run: (left: Input, right: Input, scale: unknown, mode?: string) => {
      const asked = '$decimalDivide';
      if (left === undefined || right === undefined) return undefined;
      const divisor = decimalOf(right, asked);
      if (divisor.isZero()) throw refused('decimal.zero', `${asked}: division by zero`);
      return rounded(decimalOf(left, asked).dividedBy(divisor), scale, mode, asked);
    },
  },
  decimalRound: {
    parameters: ['amount', 'places', 'mode?'],
    run: (value: Input, scale: unknown, mode?: string) => {
      const asked = '$decimalRound';
      return value === undefined ? undefined : rounded(decimalOf(value, asked), scale, mode, asked);
    },
  },
  decimalSum: {
    parameters: ['array'],
    run: (values: unknown) => {
      if (values === undefined) return undefined;
      const list = Array.isArray(values) ? values : [values];
      let sum = new Decimal(0);
      for (const value of list) {
        spend(ADDING + (typeof value === 'string' ? value.length >> 4 : 0));
        sum = sum.plus(decimalOf(value, '$decimalSum'));
      }
      return sum.toFixed();
    },
  },
};
