import { expect, it } from 'vitest';
import { expectCpuBelow } from '../../../test/support/cpu.ts';
import { schemaValidator } from './schema.ts';

const unique = schemaValidator({ type: 'array', uniqueItems: true });

it.each([
  [[], true],
  [[1, '1', true, 'true', null, [1], { a: 1 }], true],
  [
    [
      { a: 1, b: [2] },
      { b: [2], a: 1 },
    ],
    false,
  ],
  [[0, -0], false],
])('finds what is there twice: %j', (items, isUnique) => {
  expect(unique(items)).toBe(isUnique);
  if (!isUnique)
    expect(unique.errors).toMatchObject([{ keyword: 'uniqueItems', message: 'must NOT have duplicate items' }]);
});

it('does so in large lists without comparing each with each', () => {
  const lines = Array.from({ length: 20_000 }, (_, line) => ({ sku: 'A-1', quantity: 1, line }));
  expectCpuBelow(500, () => expect(unique(lines)).toBe(true));
});

const line = {
  type: 'object',
  required: ['sku', 'quantity', 'unit'],
  properties: { parts: { type: 'array', items: { $ref: '#/$defs/line' } } },
};
it.each([
  ['written there', { $defs: { line: {} }, properties: { lines: { items: { required: line.required } } } }],
  ['by reference', { $defs: { line }, properties: { lines: { items: { $ref: '#/$defs/line' } } } }],
])('finds all errors of a list, but of thousands the first: %s', (_, schema) => {
  const validate = schemaValidator(schema);
  const of = (length: number) => ({ lines: Array.from({ length }, () => ({})) });
  expect(validate(of(200))).toBe(false);
  expect(validate.errors).toHaveLength(600);
  expectCpuBelow(500, () => expect(validate(of(300_000))).toBe(false));
  expect(validate.errors).toMatchObject([{ instancePath: '/lines/0', keyword: 'required' }]);
  expect(validate({ lines: [] })).toBe(true);
});

it('a document is valid however many errors one of several choices has', () => {
  const validate = schemaValidator({ anyOf: [{ items: { type: 'string' } }, { items: { type: 'number' } }] });
  expect(validate(Array.from({ length: 10_000 }, (_, i) => i))).toBe(true);
  expect(validate.errors).toBe(null);
});

const isUrl = schemaValidator({ format: 'url' });
it.each([
  ['https://user:word@www.example.com:8443/a?b=c@d#e', true],
  ['ftp://1.2.3.4/', true],
  ['http://ümlaut.example', true],
  ['http://10.0.0.1/', false],
  ['http://example', false],
  ['http://www.example.com/a b', false],
  ['mailto:a@example.com', false],
])('%s is a URL: %s', (text, is) => expect(isUrl(text)).toBe(is));

it.each([':', 'a@a.aa/', 'a.'])('many %s in a URL hold up nobody', (part) =>
  expectCpuBelow(100, () => expect(isUrl(`http://a${part.repeat(30_000)} `)).toBe(false)),
);

it.each([
  [0.01, [19.99, 0.07, -4.35, 0, 1e21], [19.999, 0.1 + 0.2, 1e-9]],
  [6, [12, 0], [13, 6.5]],
])('tells multiples of %d by their decimal digits', (multipleOf, good, bad) => {
  const validate = schemaValidator({ multipleOf });
  expect([...good, ...bad].filter((value) => validate(value))).toEqual(good);
  expect(validate.errors).toMatchObject([{ keyword: 'multipleOf', message: `must be multiple of ${multipleOf}` }]);
});

it.each([
  ['gtin', ['4056789010019', '04056789010019', '036000291452', '96385074'], ['4056789010018', '36000291452', '']],
  ['gln', ['4012345000009'], ['4012345000008', '96385074']],
  ['sscc', ['106141411234567897'], ['106141411234567890', '00106141411234567897']],
])('knows the format %s, by length and check digit', (format, good, bad) => {
  const validate = schemaValidator({ format });
  expect([...good, ...bad].filter((value) => validate(value))).toEqual(good);
});
