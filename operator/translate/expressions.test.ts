import { describe, expect, test } from 'vitest';
import { expectCpuBelow } from '../../test/support/cpu.ts';
import { checkExpression } from './expressions.ts';

describe('checkExpression', () => {
  test('finds the tables that are asked, once each and sorted', () => {
    const text =
      '$reference("b", x).y & $map(lines, function($l) { $reference("a", [$partner, $l.sku]).z }) & $reference("b", q)';
    expect(checkExpression(text)).toMatchObject({ tables: ['a', 'b'], warnings: [] });
  });
  test.each([
    ['a +', 1, 4, 'Unexpected end'],
    ['{\n  "a": b c\n}', 2, 10, 'Expected'],
    ['"abc', 1, 5, 'terminated'],
    ['$reference(table, 1)', 1, 1, 'literal'],
    ['a;', 1, 2, 'Syntax error'],
    ['$f($reference)', 1, 4, 'without being called'],
    ['a[/(?<=x)y/]', 1, 3, 'regular expression'],
    ['(\n$match(a, /b\\1/i))', 2, 11, 'regular expression'],
    ['$match(a, /b\\1/) ?? b', 1, 11, 'regular expression'],
    [`${'('.repeat(30)}a${' ?? b)'.repeat(30)}`, 1, 87, 'in a left operand'],
    ['function($a)<n+n+:n>{ 1 }', 1, 10, 'signature'],
    [`${'('.repeat(100_000)}1${')'.repeat(100_000)}`, 1, 1, 'deeply'],
    [' '.repeat(300_000), 1, 1, 'characters'],
  ])('refuses expression %#', (text, line, column, message) => {
    expect(checkExpression(text).error).toMatchObject({ line, column, message: expect.stringContaining(message) });
  });
  test('warns of functions that are not there, not of those that the text makes', () => {
    const { warnings, error } = checkExpression(
      '($half := function($n){$n/2}; $f := $half; $half(1) + $f(2) + $sumn(x) + $λ(1))',
    );
    expect(error).toBeUndefined();
    expect(warnings.map(({ message, remedy }) => `${message}: ${remedy}`)).toEqual([
      'there is no function $sumn: did you mean $sum?',
      'there is no function $λ: see the functions of JSONata, and those of Crossdock in runtime/mapping/README.md',
    ]);
  });
  test.each([
    ['a == 1', 'use = instead of =='],
    ['a && b', 'use the operator "and", in lowercase'],
    ['a < 3 AND b', 'use the operator "and", in lowercase'],
    ['a || b', 'use the operator "or", in lowercase'],
    ['!a', 'use $not(…) instead of !'],
    ['a <> 1', 'use != instead of <>'],
    ['{"a": 1,\n}', 'remove the comma after the last item'],
    ['$a := 1; $a', 'put the statements in parentheses, as in ($a := 1; $a + 1)'],
    ['$replace(a, /-/g, "")', 'remove the flag g: all matches are found without it'],
    ['{\n  // the buyer\n  "a": 1}', 'write comments as /* … */'],
    ['a // the buyer', 'write comments as /* … */'],
    ['{"a": 1; "b": 2}', 'fix the syntax at this position'],
    ['{"a": 1', 'fix the syntax at this position'],
  ])('%s, as other languages have it: %s', (text, remedy) => {
    expect(checkExpression(text).error?.remedy).toBe(remedy);
  });
  test('warns of texts that are added', () => {
    expect(checkExpression('number + ".csv"').warnings).toEqual([
      { line: 1, column: 8, message: '+ only adds numbers', remedy: 'use & to join strings' },
    ]);
    expect(checkExpression('a + b + 1').warnings).toEqual([]);
  });
  test('warns of variables that nothing binds', () => {
    const said = (text: string) => checkExpression(text).warnings.map(({ column, message }) => `${column} ${message}`);
    expect(said('$reference("items", [$partnr, sku])')).toEqual(['22 there is no variable $partnr']);
    expect(said('($x := 1; function($y) { $x + $y + $z }(1))')).toEqual(['36 there is no variable $z']);
    for (const text of [
      '$map(a, $string)',
      'a.b@$l#$k[$l.x = 1].{"x": $k}',
      'a#$i.{"x": $i}',
      '$$.a & $row & $document',
    ])
      expect(said(text)).toEqual([]);
  });
  test('nothing is evaluated', () => {
    const text = '($go := function(){ $go() + $go() }; $go())';
    expectCpuBelow(1_000, () =>
      expect(checkExpression(text)).toEqual({ tables: [], warnings: [], calls: ['go', 'go', 'go'] }),
    );
  });
});

describe('what is assigned but never used', () => {
  const said = (text: string) => checkExpression(text).warnings.map(({ column, message }) => `${column} ${message}`);
  test.each([
    ['($x := 1; 2)', ['2 $x is assigned but never used']],
    ['($row := $reference("items", a); {"a": 1})', ['2 $row is assigned but never used']],
    ['($x := 1; ($y := $x; 2))', ['12 $y is assigned but never used']],
    ['($x := 1)', []],
    ['($x := 1; $x)', []],
    ['($x := 1; $eval("$x"))', []],
    ['($f := function($a) { $a }; $f(1))', []],
    ['($f := function($a) { 1 }; [1] ~> $map($f))', []],
    ['(a@$b.($b.c))', []],
  ])('%s: %j', (text, want) => expect(said(text)).toEqual(want));
});

describe('a lookup key in a variable', () => {
  const said = (text: string) => checkExpression(text).warnings.map(({ column, remedy }) => `${column} ${remedy}`);
  test.each([
    ['($k := {"a": a, "b": b}; $reference("t", $k))', ['42 write the object inside the call to $reference']],
    ['($k := {"a": a, "b": "x"}; $referenceAt("t", $k, d))', ['46 write the object inside the call to $referenceAt']],
    ['($k := {"a": a}; $reference("t", $k))', []],
    ['($k := {"a": 1, "b": "x"}; $reference("t", $k))', []],
    ['($k := [a, b]; $reference("t", $k))', []],
    ['($k := {"a": a, "b": b}; $reference("t", $k.a, $k))', []],
  ])('%s: %j', (text, want) => {
    expect(said(text)).toEqual(want);
    expect(checkExpression(text).tables).toEqual(['t']);
  });
});

describe('what JSONata reads in another way than it is written', () => {
  const said = (text: string) => checkExpression(text).warnings.map(({ column, remedy }) => `${column} ${remedy}`);
  test.each([
    ['rows{sku: $sum(n)}.*', ['5 put the grouping in parentheses: (rows{sku: …}).*']],
    ['rows{sku: n}[0]', ['5 put the grouping in parentheses: (rows{sku: …}).*']],
    ['(rows{sku: n}).*', []],
    ['a.rows[x = 1].b{sku: n.c}', []],
    ['$each(rows{sku: $}, function($r) { $r.n })', []],
    ['$lookup(code, {"AP": "Accepted"})', ['1 write $lookup({…}, code)']],
    ['$lookup({"AP": "Accepted"}, code)', []],
  ])('%s: %j', (text, want) => expect(said(text)).toEqual(want));
});

test.each([
  ['$fromMillis(at, "[H01]", "Europe/Berlin")', 'wrong time'],
  ['at ~> $fromMillis("[H01]", "-0330")', 'wrong time'],
  ['$now("[H01]", "+01:00")', 'wrong time'],
  ['$toZone(at, "Europe/Bonn")', 'unknown time zone'],
  ['at ~> $fromZone("CET")', 'unknown time zone'],
])('warns of the zone in %s', (text, message) => {
  expect(checkExpression(text).warnings).toMatchObject([{ message: expect.stringContaining(message) }]);
});

test.each([
  ['$writeDate(at, "HHmm")', 'not a valid date format'],
  ['at ~> $readDate("yyyyMMdd")', 'not a valid date format'],
  ['$convertUnit(weight, unit, "kg")', 'unknown unit "kg"'],
  ['$convertUnit(weight, "KG", "LT")', 'cannot convert'],
  ['$decimalDivide(TDS01, 100)', 'number of decimal places'],
  ['total ~> $decimalRound()', 'number of decimal places'],
  ['$decimalRound(total, 2, "HALF_UP")', 'unknown rounding mode'],
  ['$decimalMultiply(quantity, price, rate)', '$decimalMultiply takes 2 arguments, but is given 3'],
  ['net ~> $decimalSum(tax)', '$decimalSum takes 1 argument, but is given 2'],
  ['dates.$readDate()', '$readDate takes 1 or 2 arguments, but is given 0'],
  ['$convertUnit(weight, "KG")', '$convertUnit takes 3 arguments, but is given 2'],
])('warns of the arguments in %s', (text, message) => {
  expect(checkExpression(text).warnings).toMatchObject([{ message: expect.stringContaining(message) }]);
});

test.each(['$now("YYYY-MM-DD")', '$fromMillis(at, "yyyyMMdd", "+0100")', 'at ~> $toMillis("DD.MM.YYYY")'])(
  'warns of a picture without components in %s',
  (text) =>
    expect(checkExpression(text).warnings).toMatchObject([{ remedy: expect.stringContaining('[Y0001]-[M01]-[D01]') }]),
);

test('says nothing of arguments that may be right', () => {
  const text = `[$readDate(at), $readDate(at, format), at ~> $writeDate("DD.MM.YY"), $convertUnit(1, unit, "KG"),
    $convertUnit(1, "LT", unit), $convertUnit(1, from, to), a ~> $decimalDivide(b, 2), $decimalRound(a, places, mode),
    $decimalRound(?, 2), $decimalDivide(a, b, 2, "down"), $readDate(at, 102)]`;
  expect(checkExpression(text).warnings).toEqual([]);
  expect(checkExpression('($readDate := function($a, $b) { $a & $b }; $readDate(at, "102"))').warnings).toEqual([]);
});

test('says nothing of zones that are understood, nor of pictures', () => {
  const text = `[$fromMillis(at, "[H01]"), $now("[H01]"), $now("[H01]", "-0500"), $fromMillis(at, "[H01]", "+0530"),
    $now("[H01]", zone), $toZone(at, "Europe/Berlin"), $fromZone("2026-01-01", zone)]`;
  expect(checkExpression(text).warnings).toEqual([]);
});

test.each(['$map([$abs], function($f) { $f(1) })', '[$abs].$(1)', 'a@$f.$f(1)', '(a ? $f := $abs; $f(1))'])(
  'says nothing of a call that may find a function: %s',
  (text) => expect(checkExpression(text).warnings).toEqual([]),
);

test.each([
  [String.raw`$match(a, /(?<x>a)\k<x>/)`, ['backreferences']],
  [String.raw`$match(a, /[\uD800-\uDFFF]/)`, ['whole characters']],
  [String.raw`$match(a, /\\k<x>\ud7ff/)`, []],
])('warns of escapes that do not match as in JavaScript: %s', (text, messages) => {
  expect(checkExpression(text).warnings).toMatchObject(
    messages.map((message) => ({ column: 11, message: expect.stringContaining(message) })),
  );
});
