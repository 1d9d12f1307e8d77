/** Syntax errors, extreme values, and the positions of errors. */
export const EDGES = String.raw`
  /* comment */ number
  number /* end
  1 +
  (1
  [1
  {"a"
  "abc
  $x :=
  1 := 2
  lines[
  ..
  /abc
  //
  "\q"
  ${'`a'}
  function(x) { 1 }
  lines.1
  lines{}{}
  lines{}[0]
  @
  lines@x
  lines#x
  $f(?
  ;
  1 2
  (1;;2)
  1; 2
  a.b.c.
  $.
  !
  lines^(
  |a|
  $formatNumber(1e25, "0")
  $string(1e25)
  $string(-0)
  -0
  [1,2,3] = [1..3]
  $sum([1..100])
  $count([1..1000])
  $max([1..1000])
  $join($map([1..5], $string), ",")
  [1..3].($ * $)
  [1..3].{"n": $}
  [1..3][$ % 2 = 1]
  $map([1..3], function($i) { {"k": $i} }).k
  $reduce([1..5], function($p, $n) { $p * $n })
  ($fib := function($n) { $n < 2 ? $n : $fib($n - 1) + $fib($n - 2) }; $fib(10))
  $map([1, 2], function($x) { $x + "a" })
  $map([1, 2], function($x) { $number("z") })
  $filter([1], function($x) { 1 + "a" })
  lines.(qty + sku)
  lines[qty + sku]
  {"a": 1 + "b"}
  [1, 1 + "b"]
  $uppercase($number("x"))
  $uppercase(1 + "x")
  ($f := function($x) { $g($x) + 1 }; $g := function($y) { $uppercase($y) }; $f(1))
  ($f := function($x) { $g($x) }; $g := function($y) { $uppercase($y) }; $f(1))
  ($f := function($x) { $number($x) }; $f("a"))
  $sort(lines, function($a, $b) { $a.sku + $b.sku })
  $reduce([1, 2], function($a, $b) { $a & missing + "x" })
`;
