/** Blocks, variables, functions and their signatures, `$eval`, chains, transforms and partial application. */
export const FUNCTIONS = String.raw`
  ()
  (1)
  (1; 2)
  (1; missing)
  ($x := 1; $x)
  ($x := 1; $y := $x + 1; $x & $y)
  ($x := $y := 2; $x + $y)
  $x := 5
  ($x := 1; ($x := 2); $x)
  ($x := 1; ($y := $x; $x := 2; $y))
  ($x := 1; lines.($x := no); $x)
  ($x; $x := 1)
  (true ? $x := 5 : 6; $x)
  (false ? $x := 5 : 6; $x)
  ($x := 1; false ? $x := 5 : 6; $x)
  (($z := 3); $z)
  lines.($n := no; $n * 2)
  ($lines := lines; $lines.no)
  ($lines := lines; $lines[0].no)
  ($lines := lines; $lines[sku = "A"].no)
  ($lines := lines[0]; $lines[0].no)
  ($sum := 5; $sum)
  ($sum := function($x) { 7 }; $sum(1))
  ($count := 3; lines[$count - 1].no)
  $undefined
  $undefined.x
  $undefined(1)
  undefined(1)
  sum(lines.qty)
  count(1)
  "a"(1)
  number(1)
  (1)(2)
  ($f := function($x) { $x * 2 }; $f(3))
  ($f := function($x, $y) { $x & $y }; $f(3))
  ($f := function() { 1 }; $f(3))
  ($f := function($x) { $x }; $f(missing))
  ($f := function($x) { $x }; $f(lines.sku))
  ($f := function($x) { $x[0] }; $f(lines.sku))
  λ($x) { $x + 1 }(2)
  function($x) { $x + 1 }(2)
  function($x) { $x + 1 }("a")
  ($f := function($x) { $x + 1 }; $f("a"))
  ($f := function($x) { $g($x) }; $g := function($y) { $y * 3 }; $f(2))
  ($f := function($n) { $n <= 1 ? 1 : $n * $f($n - 1) }; $f(10))
  ($f := function($n, $acc) { $n <= 1 ? $acc : $f($n - 1, $n * $acc) }; $f(100, 1))
  ($f := function($n) { $n = 0 ? "done" : $f($n - 1) }; $f(5000))
  ($even := function($n) { $n = 0 ? true : $odd($n - 1) }; $odd := function($n) { $n = 0 ? false : $even($n - 1) }; $even(501))
  ($f := function($x) { function($y) { $x + $y } }; $f(1)(2))
  ($add := function($x) { function($y) { $x + $y } }; $map([1,2], $add(10)))
  ($x := 10; $f := function($y) { $x + $y }; $x := 20; $f(1))
  ($f := function($x)<n:n> { $x + 1 }; $f(1))
  ($f := function($x)<n:n> { $x + 1 }; $f("a"))
  ($f := function($x)<s-:s> { $x }; number.$f())
  ($f := function($x)<s-:s> { $x }; lines[0].no.$f())
  ($f := function($x)<a<n>:n> { $x }; $f([1, 2]))
  ($f := function($x)<a<n>:n> { $x }; $f(1))
  ($f := function($x)<a<n>:n> { $x }; $f(["a"]))
  ($f := function($x)<(ns)?:s> { $type($x) }; [$f(1), $f("a"), $f()])
  ($f := function($x)<(ns)?:s> { $type($x) }; $f(true))
  ($f := function($x, $y)<nn?:n> { $x + $y }; $f(1))
  ($f := function($x)<f:n> { $x(1) }; $f(function($y) { $y + 1 }))
  ($f := function($x)<f:n> { $x(1) }; $f(1))
  ($f := function($x)<o:o> { $x }; $f({"a": 1}))
  ($f := function($x)<o:o> { $x }; $f([1]))
  ($f := function($x)<x+:n> { $x }; $f(1, 2, 3))
  ($f := function($x)<a<s>a<n>> { $x }; $f("a", 1))
  ($f := function($a, $b)<ss> { $a & $b }; $f("a", 1))
  ($f := function($g) { $g(2) }; $f(function($x) { $x * $x }))
  ($f := function($g) { $g() }; "abc".$f($uppercase))
  ($f := function() { $uppercase() }; "abc".$f())
  ($f := function() { $uppercase() & "!" }; "abc".$f())
  ($f := function() { $nope() }; $type($f))
  function($x) { $x }
  $sum
  [$sum]
  {"f": $sum}
  {"f": function($x) { $x }}.f(3)
  lines.(function($x) { $x & sku })("p")
  (function($x) { $x })
  $eval("1 + 1")
  $eval("number")
  $eval("lines.no")
  $eval("$$.number")
  $eval("a", {"a": 1})
  $eval("$", [1, 2])
  $eval("$[0]", [1, 2])
  $eval("[1,2]")
  $eval("1 +")
  $eval("1 + \"a\"")
  $eval("$number(\"x\")")
  $eval(missing)
  $eval(5)
  $eval("missing")
  ($x := 2; $eval("$x * 3"))
  ($x := 2; $f := function($y) { $eval("$x * $y") * 1 }; $f(5))
  lines.$eval("no + qty")
  lines[$eval("no = 2")].sku
  lines#$i.$eval("$i & no")
  lines@$l.$eval("$l.no")
  $map(["1", "2 * 3"], $eval)
  $map(["1", "2 * 3"], function($e) { $eval($e) })
  ("1 + 2") ~> $eval
  ($eval := function($x) { "own" }; $eval("1"))
  $eval("$eval(\"1 + 3\")")
  $eval("function($x) { $x * 2 }")(4)
  $eval("$sum([1,2])")
  ($sum := function($l) { "own" }; $eval("$sum([1,2])"))
  $type($eval)
  $clone(buyer)
  $clone(lines).no
  $clone(missing)
  $clone(5)
  buyer.$clone()
  number ~> $uppercase
  number ~> $uppercase()
  number ~> $substring(1) ~> $lowercase
  number ~> 5
  number ~> missing
  lines.sku ~> $join
  lines.sku ~> $distinct ~> $count
  ($f := $uppercase ~> $substring(?, 1); $f("abc"))
  ($f := $trim ~> $uppercase ~> $length; $f("  a b "))
  ($f := $uppercase ~> $sum; $f("a"))
  ($twice := function($f) { function($x) { $f($f($x)) } }; $twice(function($n) { $n * 3 })(2))
  [1, 2, 3] ~> $sum
  [1, 2, 3] ~> $map(function($x) { $x * 2 }) ~> $sum
  missing ~> $uppercase
  5 ~> $uppercase
  lines ~> $filter(function($l) { $l.no > 1 }) ~> $map(function($l) { $l.sku })
  buyer ~> |$|{"name": "x"}|
  buyer ~> |$|{"new": name}, "gln"|
  buyer ~> |$|{}, ["gln", "name"]|
  buyer ~> |address|{"city": "Bonn"}|
  $ ~> |lines|{"total": qty * price}, "tags"|
  ($ ~> |lines[no = 1]|{"sku": "changed"}|).lines.sku
  ($ ~> |lines.notes|{"t": t & "!"}|).lines.notes
  buyer ~> |missing|{"a": 1}|
  buyer ~> |$|5|
  buyer ~> |$|{}, 5|
  buyer ~> |$|missing|
  buyer ~> |$|{"a": 1}, missing|
  number ~> |$|{"a": 1}|
  missing ~> |$|{"a": 1}|
  lines ~> |$|{"k": 1}|
  ($t := |$|{"z": 1}|; $t(buyer).z)
  ($clone := 5; buyer ~> |$|{"a": 1}|)
  $map(lines, |$|{"n": no}|).n
  ($sub := $substring(?, 0, 2); $sub("hello"))
  ($f := function($a, $b, $c) { $a & $b & $c }; $g := $f(?, "x", ?); $g(1, 2))
  ($f := function($a, $b) { $a & $b }; $g := $f(1, ?); $h := $g(?); $h(2))
  $nope(?)
  sum(?)
  nope(?)
  ($add := function($x, $y) { $x + $y }; $map([1, 2], $add(?, 10)))
  ($firstUpper := $uppercase(?); $firstUpper("a"))
  $filter(words, $contains(?, "p"))
`;
