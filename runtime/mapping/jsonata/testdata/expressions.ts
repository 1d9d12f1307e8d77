/** Expressions that the compiler and the library must agree on, value or error, over every input that is named. */
import { ANY_INPUT } from './expressions/any-input.ts';
import { COLLECTIONS } from './expressions/collections.ts';
import { CONVERSIONS } from './expressions/conversions.ts';
import { EDGES } from './expressions/edges.ts';
import { FUNCTIONS } from './expressions/functions.ts';
import { OPERATORS } from './expressions/operators.ts';
import { PATHS } from './expressions/paths.ts';
import { STRINGS } from './expressions/strings.ts';

export const INPUTS: Record<string, unknown> = {
  order: {
    number: 'PO-1',
    date: '2026-03-01',
    buyer: { gln: '4000001000005', name: 'acme', address: [{ city: 'Ulm' }] },
    lines: [
      { no: 1, sku: 'A', qty: 2, price: 10.5, tags: ['x', 'y'], notes: [{ t: 'a' }, { t: 'b' }] },
      { no: 2, sku: 'B', qty: 0.1, price: 0.2, tags: [], notes: { t: 'c' } },
      { no: 3, sku: 'A', qty: 7, price: 3, tags: ['z'], item: { color: 'red' } },
    ],
    one: [{ v: 1 }],
    none: [],
    nil: null,
    deep: { a: { b: [{ c: [1, 2] }, { c: [3] }, { c: [[4, 5]] }] } },
    nested: [[1, 2], [3], []],
    words: ['pear', 'fig', 'apple', 'fig'],
    flags: [true, false],
    mixed: [1, 'a', null, true, { x: 1 }, [2]],
    text: 'The quick brown fox, 12 jumps over 7 dogs',
    big: 12345678.9,
    'odd name': 'ok',
    constructor: 'own',
    zero: 0,
    empty: '',
  },
  list: [{ a: 1, b: { c: [1] } }, { a: [2, 3] }, { b: 'x', a: null }, [{ a: 9 }]],
  matrix: [
    [1, 2],
    [3, 4],
  ],
  number: 5,
  text: 'hello',
  nothing: undefined,
  nil: null,
  empty: [],
  library: {
    library: {
      books: [
        { title: 'Structure', isbns: ['i1', 'i2'], copies: 2 },
        { title: 'The C', isbns: ['i3'], copies: 1 },
        { title: 'AWK', isbns: ['i4'], copies: 0 },
      ],
      loans: [
        { customer: '1', isbn: 'i1', due: '2016-12-05' },
        { customer: '2', isbn: 'i3', due: '2016-10-22' },
        { customer: '1', isbn: 'i4', due: '2016-11-01' },
      ],
      customers: [
        { id: '1', name: 'Joe' },
        { id: '2', name: 'Ann' },
      ],
    },
  },
};

/** Each line is one expression. */
const lines = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);

export const ON_ORDER = [PATHS, OPERATORS, FUNCTIONS, COLLECTIONS, STRINGS, CONVERSIONS, EDGES].flatMap(lines);
export const ON_ALL = lines(ANY_INPUT);
