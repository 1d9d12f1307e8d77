import { expect, test } from 'vitest';
import { unknownFields } from './known-fields.ts';

const text = (format: string) => ({ type: 'string', format });
const target = {
  type: 'object',
  $defs: { gtin: text('gtin') },
  properties: {
    gtin: { $ref: '#/$defs/gtin' },
    date: text('date'),
    mail: { type: ['string', 'null'], format: 'email' },
    small: { type: 'integer', format: 'int32' },
    code: { enum: ['A'] },
    dates: { type: 'array', items: text('date') },
    lines: { type: 'array', items: { properties: { gtin: text('gtin'), code: { enum: ['A'] } } } },
    tuple: { type: 'array', prefixItems: [{ type: 'string' }], items: text('date') },
    either: { anyOf: [text('date'), { const: 'never' }] },
    amount: text('decimal'),
  },
};
const said = (source: string) => unknownFields(source, { target }).map(({ message }) => message);

test.each([
  ['{"gtin": "4006381333932"}', 'gtin', '"4006381333932"'],
  ['{"date": "2026-02-30"}', 'date', '"2026-02-30"'],
  ['{"date": shipped ?? ""}', 'date', '""'],
  ['{"mail": known ? mail : "none"}', 'email', '"none"'],
  ['{"small": 3000000000}', 'int32', '3000000000'],
  ['{"dates": ["2026-11-24", "20261124"]}', 'date', '"20261124"'],
  ['{"dates": "20261124"}', 'date', '"20261124"'],
  ['{"lines": items[quantity > 0].{"gtin": "1"}}', 'gtin', '"1"'],
])('%s violates a format', (source, format, shown) =>
  expect(said(source)).toEqual([`the result type expects the format ${format} here, which ${shown} does not have`]),
);

test('the remedy describes the format', () =>
  expect(unknownFields('{"gtin": "1", "mail": "x"}', { target }).map(({ remedy }) => remedy)).toEqual([
    'write 8, 12, 13 or 14 digits that end with their check digit, or omit the value',
    'write a valid email, or omit the value',
  ]));

test.each([
  '{"gtin": "4006381333931", "date": "2028-02-29", "mail": null, "small": -1, "dates": "2026-11-24"}',
  '{"gtin": "400" & rest, "date": $readDate("20261124"), "mail": kind = "x" ? a : b}',
  '{"either": "never", "amount": "x", "tuple": ["first", "2026-11-24"]}',
  '{"dates": [first, second ?? ""][$ != ""]}',
  '{"date": (shipped ?? "")[$ != ""], "code": (code ?? "")[$ != ""]}',
  '{"lines": items.{"gtin": gtin ?? "", "code": code ?? ""}[gtin != "" and code != ""]}',
])('%s may be valid', (source) => expect(said(source)).toEqual([]));
