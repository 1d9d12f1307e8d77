import fc from 'fast-check';
import { expect, it } from 'vitest';
import { schemaValidator } from '../pipeline/plan/schema.ts';
import { shapeBySchema } from './shape.ts';

it.each([1 / 0, -1 / 0, 0 / 0])('refuses %d, which passes for a number but is written as null', (price) => {
  expect(() => shapeBySchema({ 'a/b': [{ price: 1 }, { price }] }, undefined)).toThrow(
    expect.objectContaining({
      class: 'MappingFailed',
      code: 'D1001',
      message: expect.stringContaining('/a~1b/1/price'),
    }),
  );
});

const lines = { type: 'array', items: { type: 'object', properties: { notes: { type: ['array', 'null'] } } } };
it.each([
  ['type with null', { properties: { lines: { ...lines, type: ['array', 'null'] } } }],
  ['allOf', { allOf: [{ properties: { lines } }], properties: { number: {} } }],
  [
    '$ref beside properties',
    { $defs: { base: { properties: { number: {} } } }, $ref: '#/$defs/base', properties: { lines } },
  ],
  [
    'properties beside $ref',
    { $defs: { base: { properties: { lines } } }, $ref: '#/$defs/base', properties: { number: {} } },
  ],
  ['anyOf with null', { properties: { lines: { anyOf: [lines, { type: 'null' }] } } }],
  [
    'oneOf with null',
    { $defs: { lines }, properties: { lines: { oneOf: [{ type: 'null' }, { $ref: '#/$defs/lines' }] } } },
  ],
  ['additionalProperties', { properties: { number: {} }, additionalProperties: lines }],
  ['patternProperties', { patternProperties: { '^l': lines }, additionalProperties: { type: 'string' } }],
  [
    '$ref by $id',
    {
      $id: 'https://x.example/a',
      $defs: { lines },
      properties: { lines: { $ref: 'https://x.example/a#/$defs/lines' } },
    },
  ],
  ['$ref to an $id', { $defs: { lines: { $id: 'lines', ...lines } }, properties: { lines: { $ref: 'lines' } } }],
  [
    'a name in two parts',
    { allOf: [{ properties: { lines: { type: 'array' } } }, { properties: { lines: { items: lines.items } } }] },
  ],
])('a list of one stays one by %s', (_, schema) => {
  const shaped = (value: unknown) => shapeBySchema({ number: '1', lines: value }, schema);
  expect(shaped({ notes: 'x' })).toEqual({ number: '1', lines: [{ notes: ['x'] }] });
  expect(shaped([{ notes: null }, {}])).toEqual({ number: '1', lines: [{ notes: null }, {}] });
  expect(schemaValidator(schema)(shaped({ notes: 'x' }))).toBe(true);
});

it('a schema that leaves the choice leaves the value', () => {
  const schema = {
    properties: { a: { anyOf: [{ type: 'array' }, { type: 'object' }] }, b: { type: ['array', 'string'] } },
  };
  expect(shapeBySchema({ a: {}, b: 'x' }, schema)).toEqual({ a: {}, b: 'x' });
});

it.each([
  [{ type: 'number' }, ['59.97', '-12.50', '0', 1 / 3], [59.97, -12.5, 0, 1 / 3]],
  [{ anyOf: [{ type: 'integer' }, { type: 'null' }] }, ['12', null], [12, null]],
  [{ type: 'number' }, ['007', '106141411234567897', '1,5', '', ' 1', '1e3'], undefined],
  [{ type: 'number' }, ['1234567.5000000000', '1.00000000000000001'], [1234567.5, '1.00000000000000001']],
  [{ type: ['number', 'string'] }, ['12.50'], undefined],
  [{ type: 'number', multipleOf: 0.01 }, [1.1 * 3, 3.305, 2 ** 53], [3.3, 3.305, 2 ** 53]],
  [{ type: 'integer' }, [19.99 * 100, 1998.5, 2 ** 53], [1999, 1998.5, 2 ** 53]],
  [{ type: ['integer', 'number'] }, [19.99 * 100], undefined],
])('makes numbers as %j wants them, where nothing is lost: %j', (items, given, made) => {
  expect(shapeBySchema(given, { type: 'array', items })).toEqual(made ?? given);
});

it('the thousandth object of a layout is written as the first, whatever its keys are', () => {
  const odd = [
    '__proto__',
    'constructor',
    'toJSON',
    '0',
    '7',
    '"+process.exit()+"',
    '\\',
    '\u2028',
    '',
    'lines',
    'price',
  ];
  const record = fc.array(
    fc.tuple(fc.oneof(fc.constantFrom(...odd), fc.string()), fc.oneof(fc.jsonValue(), fc.constant('1.5'))),
  );
  fc.assert(
    fc.property(record, fc.boolean(), (members, sorted) => {
      const schema = { type: 'object', properties: { lines: { type: 'array' }, price: { type: 'number' } } };
      const value = Object.fromEntries(members);
      const written = Array.from({ length: 1_000 }, () => shapeBySchema(value, schema, { sorted }));
      expect(JSON.stringify(written.at(-1))).toBe(JSON.stringify(written[0]));
      expect(Object.getPrototypeOf(written.at(-1))).toBe(Object.prototype);
    }),
    { numRuns: 40, examples: [[odd.map((key): [string, string] => [key, '1.5']), true]] },
  );
});
