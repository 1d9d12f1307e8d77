/**
 * Expressions with short arguments that make one call of a function do unbounded work. The budget here has no time
 * limit, so each must be stopped by what it is charged, or be refused.
 */
import { describe, expect, it } from 'vitest';
import { compileExpression, evaluatorOf } from '../compile.ts';
import { shapeBySchema } from '../shape.ts';
import { tableOf } from '../tables.ts';

const t = tableOf({ part: 'table', name: 't', key: ['id'], rows: [{ id: '1', a: 'x' }] });
/** `$d("x", 20)` is a million x. `$nested` has a million members, which JavaScript joins to convert it to a string. */
const PRELUDE = `
  $d := function($t, $n) { $n = 0 ? $t : $d($t & $t, $n - 1) };
  $twice := function($v, $n) { $n = 0 ? $v : $twice($map([1, 2], function($i) { $v }), $n - 1) };
  $nested := $twice(1, 20);`;
const list = Array.from({ length: 10_000 }, (_, i) => `k${i}`);
const input = { list, wide: Object.fromEntries(list.map((name) => [name, '1'])), long: 'x'.repeat(100_000) };

function errorOf(source: string): { code: string; message: string } | undefined {
  try {
    evaluatorOf(`(${PRELUDE} ${source})`, 'test')(input, { tables: { t } }, { steps: 200_000, milliseconds: Infinity });
    return undefined;
  } catch (error) {
    return error as { code: string; message: string };
  }
}

describe('work inside a function counts against the budget', () => {
  it.each([
    ['a field of many objects that share a list', '$lookup([1..100].{"a": $$.list}, "a")'],
    ['the same in a path', '{"x": [[[1..100].{"a": $$.list}]]}.x.a'],
    ['all values of a wide object', '[1..100].($$.wide.(*; 1))'],
    ['all values of a long list', '($l := [[1..10000]]; [1..100].($l.(*; 1)))'],
    ['many lists in $zip', `$zip(${Array(40).fill('list').join(', ')})`],
    ['long keys in $string', '($o := {long: 1}; $string([1..200].$o))'],
    ['many short strings in $string', '($s := $pad("", 1000); $string([1..20000].$s))'],
    ['indentation in $string', '$string($reduce([1..100], function($a, $b) { {"x": $a} }, [1..50000]), true)'],
    ['escapes in $string', '$string([$d("\\u0001", 22)])'],
    ['long strings in $distinct', '$distinct([1..100].$$.long)'],
    ['a long replacement', '$replace("aaaa", /(b)?a/, $d("$1", 16))'],
    ['a replacement that repeats a long match', '$replace($d("x", 14), /x+/, $d("$0", 16))'],
    ['a long filler', '($f := $d("x", 20); $pad("", 2, $f))'],
    ['a partial application', '($f := $length(?); [1..100].$f($$.long))'],
    ['many options of $formatNumber', '[1..100].$formatNumber(1, "0", $$.wide)'],
    ['a wide update in a transform', '([1..100].{}) ~> |$|$$.wide|'],
    ['many deletions in a transform', '([1..100].{}) ~> |$|{}, $$.list|'],
    ['many amounts', '$decimalSum([1..50000])'],
    ['amounts with many spaces', '($a := $d(" ", 16) & "1"; $decimalSum([1..100].$a))'],
    ['long values in a key', '[1..100].$reference("t", {"a": $$.long}, 0)'],
    ['compiling a pattern', '$eval("/" & $d("a{999}", 5) & "/")'],
    ['compiling wide ranges without case', '$eval("/" & $d("[\\\\u0100-\\\\uffff]", 4) & "/i")'],
    ['a signed width', '$fromMillis(0, "[D,+9999]")'],
    ['a hexadecimal width', '$fromMillis(0, "[D,0xffff]")'],
    ['a width with spaces', '$now("[D,9 9 9 9]")'],
  ])('%s', (_, source) => {
    const error = errorOf(source);
    expect(error?.code).toBe('budget.exceeded');
    expect(error?.message).not.toContain('Invalid string length');
  });

  it('long keys in the result', () => {
    const value = Array(1000).fill({ [input.long]: 1 });
    expect(() => shapeBySchema(value, undefined)).toThrow('too large');
  });
});

describe('reading a concatenated string, which copies it, counts against the budget', () => {
  it.each([
    '$u < "y"',
    '"y" < $u',
    '$sort(["y", $u])',
    '["y", $u]^($)',
    '{$u: 1}',
    '/y/($u, 100000)',
    '{} ~> |$|{}, $u|',
    '$split("a", function($s) { {"match": "a", "start": $u, "end": 1, "next": function() { missing }} })',
  ])('%s', (use) => {
    expect(errorOf('[1..100].($u := $$.long & $; 1)')).toBeUndefined();
    expect(errorOf(`[1..100].($u := $$.long & $; ${use}; 1)`)?.code).toBe('budget.exceeded');
  });
});

describe('a nested list is never converted to a string', () => {
  const matcher = (fields: string) => `function($s) { $merge([{"match": "a", "start": 0, "end": 1}, {${fields}}]) }`;
  it.each([
    ['$abs(?)($nested)', 'T0410'],
    ['$lookup(?, ?)({}, $nested)', 'T0410'],
    ['$join(?)([$nested])', 'T0412'],
    ['$formatNumber(-1, "0", {"minus-sign": $nested})', 'format.options'],
    [`$split("a", ${matcher('"start": $nested')})`, 'T1010'],
    [`$replace("a", ${matcher('"groups": $nested')}, "$1")`, 'T1010'],
    ['$decimalRound(1, 2, $nested)', 'decimal.mode'],
    ['$convertUnit(1, $nested, "EA")', 'unit.unknown'],
    ['$reference($nested, 1)', 'reference.unknownTable'],
    ['$reference("t", $nested)', 'reference.keyParts'],
    ['$reference("t", {"a": $nested})', 'reference.keyParts'],
    ['$referenceAt("t", 1, $nested)', 'reference.date'],
  ])('%s', (source, code) => {
    const error = errorOf(source);
    expect(error?.code).toBe(code);
    expect(error?.message.length).toBeLessThan(300);
  });
});

// With the pictures "0e0" and "A", the library never returns.
it.each(['$formatNumber(1 / 0, "0.00")', '$formatNumber(0 / 0, "0.00")', '$formatInteger(-1 / 0, "0")'])(
  'a division by zero is not formatted: %s',
  (source) => expect(errorOf(source)?.code).toBe('D1001'),
);

it('counts the indentation of $string against the length of a string', () => {
  const evaluate = evaluatorOf('$string($reduce([1..3000], function($a, $b) { {"x": $a} }, 1), true)', 'test');
  const budget = { steps: 1_000_000, milliseconds: Infinity };
  expect(() => evaluate({}, { tables: {} }, budget)).toThrow(/a string of \d+ characters/);
});

it('refuses a pattern that its repeat counts make too large', () => {
  expect(() => compileExpression(`/${'(a{10}b){90}'.repeat(120)}/`, 'test')).toThrow('too large');
  expect(errorOf('$contains("a", /^\\S+@\\S+\\.[^\\s]{2,999}$/i)')).toBeUndefined();
});

it('does not take the literal text of a picture for a width', () => {
  expect(errorOf('$fromMillis(0, "[H01]:[m01]-0500", "-0500") & $now("[MNn] [D], 2026")')).toBeUndefined();
});

it('lists the keys of a very wide object in an array', () => {
  const wide = Object.fromEntries(Array.from({ length: 200_000 }, (_, i) => [i, 1]));
  const budget = { steps: 1_000_000, milliseconds: Infinity };
  expect(evaluatorOf('$count($keys([$]))', 'test')(wide, { tables: {} }, budget)).toBe(200_000);
});
