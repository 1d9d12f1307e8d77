/**
 * Expressions that were written to keep the process busy. Each is over, or left to another thread, before anybody else notices: what counts is
 * the CPU of this thread, since the suite runs beside others.
 */
import { describe, expect, it } from 'vitest';
import { expectCpuBelow } from '../../../test/support/cpu.ts';
import { evaluatorOf, NO_CONTEXT } from '../compile.ts';
import { shapeBySchema } from '../shape.ts';
import { type Budget, SLICE } from './budget.ts';

/** `$d("x", 20)`: a million x. */
const doubled = '$d := function($t, $n) { $n = 0 ? $t : $d($t & $t, $n - 1) }; ';

const ATTACKS: [name: string, source: string][] = [
  ['compare big texts', `(${doubled}$t := $d("x", 23) & "a"; $u := $d("x", 23) & "b"; [1..10000].($t = $u))`],
  ['less big texts', `(${doubled}$t := $d("x", 23) & "a"; $u := $d("x", 23) & "b"; [1..10000].($t < $u))`],
  ['in big list', `($l := [1..1000000]; [1..10000].("x" in $l))`],
  ['sum big list', `($l := [1..1000000]; [1..10000].$sum($l))`],
  ['max big list', `($l := [1..1000000]; [1..10000].$max($l))`],
  ['reverse lots', `($l := [1..1000000]; [1..10000].$count($reverse($l)))`],
  ['shuffle lots', `($l := [1..1000000]; [1..10000].$count($shuffle($l)))`],
  ['contains big', `(${doubled}$t := $d("x", 23); [1..10000].$contains($t, "y"))`],
  [
    'search for what is nearly there',
    `($t := $pad("a", 90000, "a"); $s := $pad("a", 100, "a") & "b" & $pad("a", 45000, "a"); $contains($t & $t, $s))`,
  ],
  [
    'replace what is nearly there',
    `($t := $pad("a", 90000, "a"); $s := $pad("a", 100, "a") & "b" & $pad("a", 900, "a"); [1..1000].$replace($t, $s, ""))`,
  ],
  [
    'split at what is nearly there',
    `($t := $pad("a", 90000, "a"); $s := $pad("a", 100, "a") & "b" & $pad("a", 900, "a"); [1..1000].$split($t, $s))`,
  ],
  [
    'text after what is nearly there',
    `($t := $pad("a", 90000, "a"); $s := $pad("a", 100, "a") & "b" & $pad("a", 900, "a"); [1..1000].$substringAfter($t, $s))`,
  ],
  ['length big', `(${doubled}$t := $d("x", 24); [1..1000].$length($t))`],
  ['substring big', `(${doubled}$t := $d("x", 24); [1..1000].$substring($t, 5, 3))`],
  ['trim big', `(${doubled}$t := $d(" ", 24); [1..1000].$trim($t))`],
  ['upper big', `(${doubled}$t := $d("x", 24); [1..1000].$uppercase($t))`],
  ['lower unicode big', `(${doubled}$t := $d("İß", 23); [1..1000].$lowercase($t))`],
  ['pad big', `(${doubled}$t := $d("x", 24); [1..1000].$pad($t, 100000))`],
  ['pad often', `[1..100].$pad("", 100000)`],
  ['split empty', `(${doubled}$t := $d("x", 24); $count($split($t, "")))`],
  ['split x', `(${doubled}$t := $d("x", 24); $count($split($t, "x")))`],
  ['split regex', `(${doubled}$t := $d("x,", 20); $count($split($t, /,/)))`],
  ['replace regex fn', `(${doubled}$t := $d("x,", 18); $length($replace($t, /,/, function($m) { ";" })))`],
  ['match regex', `(${doubled}$t := $d("x,", 18); $count($match($t, /[a-z],/)))`],
  ['regex nest', `($t := $pad("a", 90000, "a"); [1..100].$match($t, /(a*)*b/))`],
  ['regex alt', `($t := $pad("a", 90000, "a"); [1..100].$contains($t, /(a|aa|aaa|aaaa)+b/))`],
  ['regex i', `(${doubled}$t := $d("ſK", 20); $contains($t, /(ſ|k|[a-z])+!/i))`],
  ['regex unicode class', `(${doubled}$t := $d("äöü", 18); $contains($t, /[^\\w\\s\\d]+!/))`],
  ['base64', `(${doubled}$t := $d("x", 24); [1..100].$length($base64encode($t)))`],
  ['base64d', `(${doubled}$t := $d("eHh4", 22); [1..100].$length($base64decode($t)))`],
  ['urlenc', `(${doubled}$t := $d("ä", 23); [1..100].$length($encodeUrlComponent($t)))`],
  ['urldec', `(${doubled}$t := $d("%41", 22); [1..100].$length($decodeUrlComponent($t)))`],
  ['number big', `(${doubled}$t := $d("1", 24); $number($t))`],
  ['formatNumber pic', `(${doubled}$t := $d("#", 20); $formatNumber(1, $t & "0"))`],
  ['formatNumber pic2', `(${doubled}$t := $d("0", 20); $formatNumber(1.5, $t & "." & $t))`],
  ['formatNumber many', `[1..100000].$formatNumber($, "#,##0.00")`],
  ['fromMillis pic', `(${doubled}$t := $d("[Y0001]", 16); $fromMillis(0, $t))`],
  ['fromMillis names', `(${doubled}$t := $d("[FNn]", 16); $fromMillis(0, $t))`],
  ['fromMillis width', `$fromMillis(0, "[Y9999999999999]")`],
  ['fromMillis width2', `$fromMillis(0, "[Y,9999999-9999999]")`],
  ['fromZone many', `[1..900000].$fromZone("2026-03-29T02:30", "Europe/Berlin")`],
  ['fromMillis many', `[1..100000].$fromMillis($)`],
  ['toMillis many', `[1..100000].$toMillis("2020-01-01T00:00:00Z")`],
  ['toMillis pic', `$toMillis("${'1'.repeat(900)}", "${'[D]'.repeat(300)}")`],
  ['toMillis names', `$toMillis("${'a'.repeat(900)}!", "${'[F]'.repeat(8)}")`],
  ['toMillis fractions', `$toMillis("${'1'.repeat(50)}x", "${'[f]'.repeat(6)}")`],
  ['toMillis digits between', `$toMillis("${'1'.repeat(50)}x", "${'[D]1'.repeat(6)}")`],
  ['toMillis text', `(${doubled}$t := $d("1", 24); $toMillis($t))`],
  ['formatInteger w', `$formatInteger(1e300, "w")`],
  ['formatInteger roman', `$formatInteger(1e15, "I")`],
  ['formatInteger pic', `(${doubled}$t := $d("#", 20); $formatInteger(1, $t & "0"))`],
  ['formatInteger A', `$formatInteger(1e308, "A")`],
  ['parseInteger', `$parseInteger("${'hundred '.repeat(40)}x", "w")`],
  ['parseInteger pic', `(${doubled}$t := $d("#", 20); $parseInteger("1", $t & "0"))`],
  ['formatBase', `[1..100000].$formatBase($power(2, 1000), 2)`],
  ['round', `[1..100000].$round(1.1e300, 300)`],
  ['clone big', `(${doubled}$l := [1..300000].{"a": $, "b": {"c": "x"}}; $l ~> |$|{"x": 1}|)`],
  ['clone dag', `($f := function($v, $n) { $n = 0 ? $v : $f({"a": $v, "b": $v}, $n - 1) }; $f(1, 60) ~> |$|{"x": 1}|)`],
  ['string big', `($l := [1..1000000]; [1..100].$length($string($l)))`],
  ['string 999', `($s := $pad("x", 999); $l := [1..1000000].$s; $length($string($l)))`],
  [
    'string 999b',
    `($s := $pad("x", 999); $l := $map([1..1000], function($i){$s}); $m := $map([1..1000], function($i){[$l]}); $length($string($m)))`,
  ],
  ['result distinct texts', `(${doubled}$t := $d("x", 22); [1..1000].($t & $string($)))`],
  ['sort big texts', `(${doubled}$t := $d("x", 22); $sort([1..1000].($t & $string($))))`],
  ['sort order-by big texts', `(${doubled}$t := $d("x", 22); [1..1000].{"k": $t & $string($)}^(k))`],
  ['group by big keys', `(${doubled}$t := $d("x", 22); [1..1000]{$t & $string($): $})`],
  ['distinct big texts', `(${doubled}$t := $d("x", 22); $count($distinct([1..1000].($t & $string($)))))`],
  ['distinct lists', `$count($distinct([1..5000].[$, 1]))`],
  ['sort comparator', `$sort([1..100000], function($a, $b) { $a < $b })`],
  ['sort plain 1M', `[1..10].$count($sort([1..1000000]))`],
  ['sort terms 1M', `[1..1000000]^(>$)`],
  ['range 10M', `[1..10000000]`],
  ['range 9M x', `[1..9000000][0]`],
  ['range filter', `[1..1000000][$ > 5][$ > 6][$ > 7]`],
  ['group 1M', `[1..1000000]{$string($): $}`],
  ['merge 1M', `$merge([1..300000].{$string($): $})`],
  ['spread', `$spread($merge([1..100000].{$string($): $}))`],
  ['each', `$each($merge([1..100000].{$string($): $}), function($v, $k) { $k })`],
  ['keys', `($m := $merge([1..50000].{$string($): $}); [1..1000].$count($keys($m)))`],
  ['lookup list', `($l := [1..1000000]; [1..1000].$lookup($l, "a"))`],
  ['path over list', `($l := [1..300000].{"a": $}; [1..1000].$count($l.a))`],
  ['wildcard', `($m := $merge([1..50000].{$string($): [$]}); $count($m.*))`],
  ['wildcard lists', `($l := [1..1000]; $m := $merge([1..1000].{$string($): $l}); $count($m.*))`],
  ['descend list', `($l := [1..300000].{"a": {"b": $}}; [1..10].$count($l.**))`],
  ['zip', `($l := [1..1000000]; [1..100].$count($zip($l, $l, $l)))`],
  ['append lots', `($l := [1..900000]; [1..1000].$count($append($l, $)))`],
  ['join many', `($l := $map([1..300000], $string); [1..100].$length($join($l, ",")))`],
  ['truth big', `($l := [1..1000000].0; [1..1000].$boolean($l))`],
  ['deep equal lists', `($l := [1..1000000]; $m := [1..1000000]; [1..1000].($l = $m))`],
  ['index list', `($l := [0..999999]; $count($l[$l]))`],
  ['filter by list', `($i := [0..999]; [0..100000][$i])`],
  ['tuples', `($l := [1..2000]; $l@$a.$l@$b[$a > $b].($a))`],
  ['parent', `([1..100000].{"a": [1..10]}).a.%.a`],
  ['transform big', `([1..100000].{"a": $}) ~> |$|{"b": a}|`],
  ['map of map', `$map([1..3000], function($a) { $map([1..3000], function($b) { $a * $b }) })`],
  ['eval many', `[1..100000].$eval("1 + " & $)`],
  ['eval regex', `[1..1000].$eval("/((a{1,30}){1,30}){1," & ($ % 30 + 1) & "}/")`],
  ['eval long', `$eval("[" & $join([1..4000].$string($), ",") & "]")`],
  ['eval nested blocks', `(${doubled}$eval($d("(", 12) & "1" & $d(")", 12)))`],
  ['eval same', `($t := "$count([1..1000])"; [1..100000].$eval($t))`],
  ['decimal', `(${doubled}$t := $d("9", 20); $decimalMultiply($t, $t))`],
  ['decimal2', `$decimalDivide("1", "3", 100000000)`],
  ['decimal3', `$decimalAdd("1e1000000", "1")`],
  ['decimal4', `$decimal("1e9000000")`],
  ['decimalSum', `($l := [1..300000]; [1..100].$decimalSum($l))`],
  ['decimalRound', `$decimalRound("1", 1000000000)`],
  ['uuid5', `(${doubled}$t := $d("x", 24); [1..100].$uuid5("dns", $t))`],
  ['gtin', `(${doubled}$t := $d("1", 24); [1..100].$gtin($t))`],
  ['checkdigit', `(${doubled}$t := $d("1", 24); $withCheckDigit($t))`],
  ['readDate', `(${doubled}$t := $d(" ", 24); [1..1000].$readDate($t))`],
  ['convertUnit', `(${doubled}$t := $d("1", 22); $convertUnit($t, "LB", "KG"))`],
  ['concat obj', `($l := [1..300000]; [1..100].("a" & $l))`],
];

/** ms: a slice, and what runs between two looks at the clock. */
const TOLERATED = 100;

const outcomeOf = (source: string, budget?: Budget): unknown => {
  try {
    return evaluatorOf(source, 'test')({}, NO_CONTEXT, budget);
  } catch (error) {
    return (error as { code: string }).code;
  }
};

describe('whatever it does, an expression holds up nobody', () => {
  it.each(ATTACKS)('%s', (_, source) => {
    expectCpuBelow(TOLERATED, () => outcomeOf(source, SLICE));
  });
});

describe('an object with many fields counts against the budget', () => {
  const wide = () => Object.fromEntries(Array.from({ length: 20_000 }, (_, i) => [`k${i}`, i]));
  const input = { a: wide(), b: wide() };
  it.each(['$$.a ? 1 : 0', '$$.a = $$.b', '$$.a = {}', '{} = $$.a'])('%s', (each) => {
    const evaluate = evaluatorOf(`[1..100].(${each})`, 'test');
    expect(() => evaluate(input, NO_CONTEXT, { steps: 100_000, milliseconds: 60_000 })).toThrow(/budget/);
  });
});

it('the copy that brackets make of a long list counts against the budget', () => {
  const input = { a: Array.from({ length: 100_000 }, (_, i) => i) };
  const evaluate = evaluatorOf('[1..100].([$$.a]; 1)', 'test');
  expect(() => evaluate(input, NO_CONTEXT, { steps: 100_000, milliseconds: 60_000 })).toThrow(/budget/);
});

describe('nor does writing out what it made', () => {
  it.each([
    [
      'a value that holds itself twice',
      '($f := function($v, $n) { $n = 0 ? $v : $f({"a": $v, "b": $v}, $n - 1) }; $f(1, 60))',
    ],
    ['the same without a function', `{"v": 1}${'.{"a": $, "b": $}'.repeat(60)}`],
    ['a deep record', '$reduce([1..100000], function($a, $b) { {"x": $a} }, 1)'],
    ['a deep list', '$reduce([1..100000], function($a, $b) { [[$a]] }, 1)'],
    ['the same text a thousand times', `(${doubled}$t := $d("x", 24); [1..1000].{"a": $t})`],
  ])('%s', (_, source) => {
    const value = outcomeOf(source);
    const write = () =>
      expect(() => shapeBySchema(value, undefined)).toThrow(expect.objectContaining({ code: 'budget.exceeded' }));
    expectCpuBelow(150, write);
  });
});
