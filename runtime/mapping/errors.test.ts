/** Errors name the real cause of the mistakes that newcomers make, and say how to fix them. */
import { expect, it } from 'vitest';
import { compileExpression, NO_CONTEXT } from './compile.ts';

const order = { number: 'PO-1', line: 7, price: '1.50', note: null, skus: ['A', 'B'], quantities: ['1', '2'] };
const evaluate = (source: string) => compileExpression(source, 'test').evaluate(order, NO_CONTEXT);

it.each([
  [
    '$formatNumber(price, "0.00")',
    'Function "formatNumber" needs a number as argument 1, but is given "1.50"; convert it with $number',
  ],
  ['$pad(line, -5, "0")', 'Function "pad" needs a string as argument 1, but is given 7; convert it with $string'],
  ['$substring(number, "3")', 'needs a number as argument 2, but is given "3"'],
  ['number.$pad(5, 0)', 'needs a string as argument 2, but is given 0'],
  ['$trim(skus)', 'but is given an array of length 2; select one item, or call the function for each item'],
  ['$abs("{{index}}")', 'but is given "{{index}}"'],
  ['$uppercase(note)', 'but is given null; test for null first'],
  ['$contains(number, 1)', 'needs a string or a function or regular expression as argument 2'],
  ['$map(skus, missing)', 'needs a function or regular expression as argument 2, but is given no value'],
  ['$uppercase(number, 1)', 'Function "uppercase" takes at most 1 argument, but is given 2'],
  ['$toZone(number)', 'Function "toZone" needs at least 2 arguments, but is given 1'],
  [
    '$fromMillis(number)',
    'needs a number as argument 1, but is given "PO-1"; convert it with $number. The context cannot take its place, because it is an object',
  ],
  ['$uppercase()', 'needs at least 1 argument, but is given 0. The context cannot take its place'],
  ['($f := function($a)<n+:n> { $a }; $f(1, "2"))', 'Function "f" does not accept "2" as argument 2'],
  ['$sum(quantities)', 'convert each item first'],
  ['{line: 1}', 'convert the key with $string'],
  ['$toMillis("20261124")', 'convert it with $readDate or $fromZone'],
  ['$replace("12", /^0*/, "")', 'use + instead of *'],
])('explains why %s fails', (source, message) => {
  expect(() => evaluate(source)).toThrow(message);
});

it('says how to write an operator of another language', () => {
  expect(() => evaluate('line == 7')).toThrow('at line 1, column 8; use = instead of ==');
});
