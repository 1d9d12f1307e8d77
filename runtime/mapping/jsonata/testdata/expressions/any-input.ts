/** Expressions whose outcome depends on the kind of input: an array, a single value or none. */
export const ANY_INPUT = `
  $
  $$
  a
  a.b
  b.c
  b.c[0]
  $[0]
  $[1]
  $[-1]
  $[a]
  $[a = 1]
  $.a
  $$.a
  *
  **
  $count($)
  $string($)
  $string()
  $type($)
  {"x": $}
  {"x": a}
  [$]
  [a]
  $[0].a
  $[]
  a[]
  $.$
  ($)
  ($)[0]
  $map($, function($v) { $v.a })
  $map($, function($v, $i) { $i })
  $filter($, function($v) { $v.a })
  $keys($)
  $keys()
  $spread($)
  $distinct($)
  $append($, 1)
  $reverse($)
  $sum($)
  $max($)
  $length()
  $uppercase()
  $boolean()
  $not()
  $exists($)
  $clone($)
  $lookup($, "a")
  a ? 1 : 2
  $ = $
  $ = 1
  $ < 6
  $ & "x"
  $ + 1
  -$
  $ in [5, "hello", null]
  $ and true
  $.{"v": $}
  $.[$]
  $^($)
  $^(a)
  ${'$'}{"k": $}
  ${'$'}{a: b}
  $@$x.($x)
  $#$i.($i)
  $#$i
  a.%
  $ ~> $string
  $ ~> |$|{"z": 1}|
  $each($, function($v, $k) { $k })
  $sift($, function($v) { true })
  $merge($)
  $zip($, $)
  $join($)
  $sort($)
  **.a
  *.a
  *[0]
  $.*
  $$.*
  [$.*]
  library.loans@$l.books@$b[$l.isbn in $b.isbns].{"t": $b.title, "c": $l.customer}
  library.loans@$l.books@$b[$l.isbn in $b.isbns].customers@$c[$l.customer = $c.id].{"c": $c.name, "b": $b.title, "d": $l.due}
  (library.customers@$c.loans@$l[$l.customer = $c.id]){$c.name: $count($l)}
  library.customers@$c.loans@$l[$l.customer = $c.id]{$c.name: $count($l)}
  library.books#$pos[copies > 0].{"p": $pos, "t": title}
  library.books^(title)#$i.($i & title)
  library.books[copies > 0]#$pos^(>$pos).title
  library.loans^(due)@$l#$i.{"i": $i, "isbn": $l.isbn}
  library.books.isbns.{"t": %.title, "i": $}
  library.books.isbns[%.copies > 1]
  library.books{title: isbns}
  library.loans{customer: $count(isbn)}
  library.loans{customer: {"isbns": isbn[], "n": $count($)}}
  $sum(library.books.copies)
  library.books[isbns = "i3"].title
  library.books["i3" in isbns].title
  library.books[%.customers.id].title
`;
