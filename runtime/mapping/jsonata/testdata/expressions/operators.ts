/** Literals, constructors, grouping, operators and conditions. */
export const OPERATORS = String.raw`
  1
  -1
  0
  1.5
  1e3
  1e-7
  "text"
  'text'
  "é\"\\\n\u0041"
  true
  false
  null
  []
  [1]
  [1, 2]
  [[1]]
  [[1], [2, [3]]]
  [1, missing, 2]
  [missing]
  [lines.sku, 1]
  [lines.sku]
  [[lines.sku]]
  [none]
  [nested]
  [1..3]
  [1..3, 7..9]
  [3..1]
  [1..1]
  [-1..1]
  [0..missing]
  [1.5..2]
  [1.."2"]
  1..3
  {}
  {"a": 1}
  {"a": 1, "b": missing, "c": [missing]}
  {"a": {"b": {"c": number}}}
  {number: date}
  {"a": 1, "a": 2}
  {1: 2}
  {missing: 1, "b": 2}
  {"x": lines.sku}.x
  {"x": lines[0].sku}.x
  {"x": lines.sku[]}.x
  {"x": lines[0].sku[]}.x
  {"b": 1, "2": 2, "1": 3}
  {"_jsonata_lambda": true}
  {"_jsonata_function": true}
  lines.{"sku": sku, "total": qty * price}
  lines.{sku: qty}
  lines{sku: qty}
  lines{sku: $sum(qty)}
  lines{sku: no, "all": no}
  lines{sku: {"n": no, "t": tags}}
  lines{sku: $}
  lines{sku: $count($)}
  lines{sku: tags}
  missing{"a": 1}
  none{"a": 1}
  missing{"a": x}
  number{"a": $}
  lines{no: 1}
  lines{sku: 1, "A": 2}
  (lines){sku: no}
  lines[qty > 1]{sku: no}
  lines.[no, qty]
  lines.[no]
  lines.[tags]
  lines.[notes.t]
  lines.[no].{"a": $}
  lines.[[no]]
  lines.([no, qty])
  [lines.no, lines.qty].$
  [lines.no][0].x
  [{"a": 1}][0].a
  [{"a": 1}].a
  [{"a": 1}, {"a": 2}].a
  [1,2,3].($ * 2)
  [1,2,3][$ > 1]
  ([1,2,3])[$ > 1]
  [1,2,3][0]
  [[1,2],[3]][0]
  [[1,2],[3]][1]
  [1, 2].[$]
  1 + 2
  1 - 2
  2 * 3
  7 / 2
  7 % 4
  -7 % 4
  5.5 % 2
  0.1 + 0.2
  1 / 0
  -1 / 0
  0 / 0
  (1/0) + 1
  1 + (1/0)
  (0/0) + 1
  1e308 * 10
  (1e308 * 10) * 1
  1 + missing
  missing + 1
  missing * missing
  1 + "a"
  "a" + 1
  1 + null
  true + 1
  [1] + 1
  lines.qty + 1
  - qty
  -missing
  -"a"
  -lines[0].qty
  -(1)
  --1
  -(1/0)
  lines.(qty * price)
  $sum(lines.(qty * price))
  lines.(qty * price)[0]
  lines[0].(qty * price)
  1 < 2
  2 <= 2
  "a" < "b"
  "a" >= "b"
  1 < "a"
  "a" > 1
  1 < missing
  missing >= 1
  missing < missing
  null < 1
  1 < null
  true < false
  [1] < 2
  {} < 1
  1 = 1
  1 = "1"
  "a" = "a"
  null = null
  missing = missing
  1 = missing
  missing != 1
  1 != 2
  "a" != "a"
  [1,2] = [1,2]
  [1,2] = [2,1]
  {"a": 1, "b": 2} = {"b": 2, "a": 1}
  {"a": [1]} = {"a": [1]}
  {"a": 1} != {"a": 1}
  lines[0] = lines[0]
  lines.sku = ["A", "B", "A"]
  1 in [1, 2]
  "a" in "a"
  "z" in words
  "fig" in words
  missing in words
  1 in missing
  [1] in [[1]]
  null in [null]
  true and true
  true and false
  false and missing
  missing and true
  false or true
  missing or missing
  1 and "a"
  "" or 0
  [] or [0]
  [0, 1] and true
  [[0], [1]] and true
  {} or {"a": 1}
  null or false
  true and (1 + "a")
  false and (1 + "a")
  true or (1 + "a")
  (1 + "a") or true
  1/0 and true
  true and 1/0
  and
  or
  in
  $.and
  number & date
  number & missing
  missing & missing
  1 & 2
  0.1 + 0.2 & ""
  1e21 & ""
  1e-7 & ""
  true & null
  [1, 2] & {"a": 1}
  lines.sku & "x"
  "a" & (1/0)
  "a" & [1/0]
  $string & "f"
  true ? 1 : 2
  false ? 1 : 2
  false ? 1
  missing ? 1 : 2
  lines ? "y" : "n"
  none ? "y" : "n"
  "" ? 1 : 2
  0 ? 1 : 2
  [0] ? 1 : 2
  [0, 0] ? 1 : 2
  [[0, 1]] ? 1 : 2
  {} ? 1 : 2
  $sum ? 1 : 2
  function($x){$x} ? 1 : 2
  number ?: "d"
  missing ?: "d"
  empty ?: "d"
  number ?? "d"
  missing ?? "d"
  empty ?? "d"
  nil ?? "d"
  missing ?? missing ?? 3
  words[-1] ?? "d"
  words[-1] ?: "d"
  words[9] ?: "d"
  [0, 8][-1] ?: "d"
  -2.5 ?: "d"
  -lines[0].qty ?? "d"
  lines[sku = "Z"].no ?? "d"
  lines[sku = "B"].no ?: "d"
  lines@$l.one@$o[$l.no = 9]{$l.sku: $o.v}
  lines@$l.one@$o[$l.no = 9].{"sku": $l.sku}
`;
