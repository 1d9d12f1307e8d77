import { expect, it } from 'vitest';
import { compileExpression } from '../compile.ts';
import { tableOf } from '../tables.ts';

const t = tableOf({ part: 'table', name: 't', key: ['id'], rows: [{ id: 'row', a: '1', b: '2' }] });

it.each(['long', '[long]', '{"a": long}', '{long: 1}'])('refuses a key that is far too long: %s', (key) => {
  const expression = compileExpression(`$reference("t", ${key})`, 'test');
  expect(() => expression.evaluate({ long: 'x'.repeat(600_000) }, { tables: { t } })).toThrow(
    /a key of \d+ characters/,
  );
});

const KEY = '{"a": $$.a, "b": $$.b}';

it.each([
  `$reference("t", ${KEY})`,
  `$map([1], function($l) { $reference("t", ${KEY}) })`,
  `function() { a ? $referenceAt("t", ${KEY}, "2026-01-01") }()`,
  `"t" ~> $reference(${KEY})`,
  `"t" ~> $referenceAt(${KEY}, "2026-01-01")`,
  `$reference(?, ${KEY})("t")`,
  `$reference("t", ($x := 1; ${KEY}))`,
  `$reference("t", a ? ${KEY} : "other")`,
  `$reference("t", none ? "other" : ${KEY})`,
  `$reference("t", none ?? ${KEY})`,
  `$reference("t", a.${KEY})`,
  '$reference("t", {"a": a, $lowercase("B"): b})',
])('makes no lookup when a value of the key is missing: %s', (source) => {
  const evaluate = (input: object) => compileExpression(source, 'test').evaluate(input, { tables: { t } });
  expect(evaluate({ a: '1', b: '2' })).toMatchObject({ id: 'row' });
  expect(evaluate({ a: '1' })).toBeUndefined();
});

it('makes no lookup when a key in a variable has lost all its values', () => {
  const evaluate = (input: object) =>
    compileExpression(`($key := ${KEY}; $reference("t", $key))`, 'test').evaluate(input, { tables: { t } });
  expect(evaluate({ a: '1', b: '2' })).toMatchObject({ id: 'row' });
  expect(evaluate({})).toBeUndefined();
});

it.each([
  ['$reference("t", ?, {"id": "default"})("other").id', 'default'],
  ['$referenceAt("t", ?, "2026-01-01")("row").id', 'row'],
  ['$referenceAt("t", "other", ?, {"id": "default"})("2026-01-01").id', 'default'],
])('a partial application keeps all its arguments: %s', (source, id) => {
  expect(compileExpression(source, 'test').evaluate({}, { tables: { t } })).toBe(id);
});

it('a partial application without a default fails for a missing row', () => {
  const expression = compileExpression('$reference("t", ?)("other")', 'test');
  expect(() => expression.evaluate({}, { tables: { t } })).toThrow('has no row');
});
