/** Fields, filters, wildcards, and the bindings `#`, `@` and `%`. */
export const PATHS = `
  number
  $
  $$
  $.number
  $$.number
  buyer.name
  buyer.missing
  missing.name
  nil
  nil.x
  nil.x.y
  lines.sku
  lines.qty
  lines.tags
  lines.tags[0]
  lines.tags[-1]
  lines.notes.t
  lines.notes
  lines.item.color
  lines[0]
  lines[-1]
  lines[1].sku
  lines[5]
  lines[0.9].no
  lines[-0.5].no
  lines[qty > 1]
  lines[qty > 1].sku
  lines[sku = "A"].no
  lines[sku = "A"][1].no
  (lines[sku = "A"])[1].no
  lines[sku = "Z"]
  lines[item]
  lines[tags].no
  lines[[0, 2]].no
  lines[[0..1]].no
  lines[[0, 0]].no
  lines[$].no
  lines[true].no
  lines["x"].no
  lines[""].no
  lines[null].no
  lines[missing].no
  lines[no].no
  lines.no[0]
  (lines.no)[0]
  lines.no[[0,2]]
  lines.(no)[0]
  lines[]
  lines[].sku
  lines.sku[]
  lines[0].sku[]
  lines[sku = "B"][].no
  lines[no = 2].sku[]
  one.v
  one.v[]
  one[].v
  one
  one[0]
  one[]
  none
  none.v
  none[]
  none[0]
  deep.a.b.c
  deep.a.b.c[0]
  deep.a.b.(c[0])
  deep.a.b[0].c
  deep.a.b[2].c
  deep.a.b.c.d
  deep.*.b.c
  deep.**.c
  nested
  nested[0]
  nested[1]
  nested.$
  nested.$[0]
  nested.($)
  nested[[0]]
  nested.[$]
  nested ~> $map(function($x) { $count($x) })
  mixed
  mixed.x
  mixed[0]
  mixed[4].x
  mixed.$string()
  *
  **
  $count(**)
  buyer.*
  buyer.*.city
  lines.*
  lines.**.t
  $uppercase.*
  [buyer, $trim, function($x) { $x }].*
  /[A-Z]+/.*
  "number"
  buyer."name"
  ${'`odd name`'}
  $.${'`odd name`'}
  "lit".x
  constructor
  buyer.constructor
  buyer.toString
  buyer.__proto__
  buyer.__proto__.constructor
  lines.constructor
  "".constructor
  number.constructor.constructor
  $lookup($, "constructor")
  $lookup(buyer, "constructor")
  $lookup(buyer, "__proto__")
  {"__proto__": {"x": 1}}
  {"__proto__": 1}.x
  $merge([{"__proto__": {"polluted": 1}}]).polluted
  $spread({"__proto__": 1})
  {"constructor": 1}.constructor
  buyer.hasOwnProperty("x")
  $each(buyer, function($v, $k) { $k })
  lines#$i.{"i": $i, "no": no}
  lines#$i[$i > 0].no
  lines[qty > 1]#$i.($i & sku)
  lines#$i[sku = "A"].($i)
  lines#$i.tags.{"i": $i, "t": $}
  lines.tags#$i.($i & $)
  lines@$l.{"n": $l.no, "po": number}
  lines@$l.number
  lines@$l.notes@$n[$n.t].($l.no & $n.t)
  lines@$l.buyer.(name & $l.sku)
  lines@$l#$i.($i & $l.sku)
  lines@$l[$l.no > 1].($l.no)
  lines@$l^($l.qty).($l.no)
  lines^(qty)#$i.($i & sku)
  lines#$i^(>$i).no
  lines@$l{$l.sku: $l.no}
  lines@$l{$l.sku: $sum($l.qty)}
  lines#$i{sku: $i}
  lines.notes.{"t": t, "no": %.no}
  lines.notes.(%.sku & t)
  lines.notes.%.%.number
  lines.tags.{"tag": $, "sku": %.sku}
  lines.item.%.sku
  lines[%.number = "PO-1"].no
  lines.notes[%.no = 1].t
  buyer.address.city.%.%.name
  buyer.address.(%.name)
  lines.notes^(%.no).t
  lines.(notes.%).no
  %
  %.a
  lines.%.%
  buyer.%.number
  $map(lines, function($l) { $l.notes.(%.no) })
  lines.notes.t.($ & %.%.no)
  deep.a.b.c.(%.c)
  lines.(sku & %.number)
  lines@$l.tags@$t.{"l": $l.no, "t": $t}
  lines@$l.{"x": $l.tags[0]}
  (lines@$l.notes)[0]
  (lines#$i)[0].no
  (lines@$l).no
  lines@$l[0].($l.no)
  lines[0]@$l.($l.no)
  $sum(lines#$i.($i * no))
  lines.no.$
  lines.sku.($ & "!")
  lines[no > 1 and qty < 5].sku
  lines[no > 1 or qty > 1].sku
  lines[$not(item)].sku
  lines[$exists(item)].sku
  lines[$contains(sku, "A")].no
  lines["x" in tags].no
  lines[tags = "z"].no
  lines[$count(tags) > 0].no
  lines[sku in ["A", "C"]].no
  lines[$.sku = "A"].no
  lines[$$.number = "PO-1"].no
  lines.($$.number & sku)
  lines[0].tags[0]
  lines[0].tags[[0, 1]]
  lines[0]["x"]
  $.lines.no
  $$.lines[0].no
  $.*[0]
  buyer[name = "acme"].gln
  buyer[0].name
  buyer[1].name
  buyer[-1].name
  number[0]
  number[1]
  number[$ = "PO-1"]
  5[0]
  "a"["b"]
  (5)[0]
  (missing)[0]
  missing[0].x
  lines.missing[0]
  lines.notes[0].t
  lines.notes[t = "a"].t
  lines.item[true]
  lines.item[0].color
  lines.{"n": notes.t}
  lines.{"n": notes.t[]}
  lines.{"n": [notes.t]}
  lines.{"c": item.color}
  {"l": lines.{"s": sku}}
  {"l": lines[0].{"s": sku}}
  {"l": lines[0].{"s": sku}[]}
  {"l": [lines[0].{"s": sku}]}
  {"l": [lines.{"s": sku}]}
  $string({"l": [lines.{"s": sku}]})
  ($o := {"a": {"b": [1, {"c": 2}]}}; $o.a.b.c)
  ($a := [1, 2, 3]; $a[1])
  ($a := [1, 2, 3]; $a[$ > 1])
  ($a := lines; $a.sku ~> $count())
  ($l := lines[0]; $l.{"x": sku, "y": $l.no})
  $count(lines[0])
  $count(lines.tags)
  $map(lines, function($l) { $l.tags })
  $map(lines, function($l) { $l.tags[0] })
  lines.$map(tags, $uppercase)
  lines.tags ~> $map($uppercase)
`;
