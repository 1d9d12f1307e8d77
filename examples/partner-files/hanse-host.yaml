# Fixed width from a host: a record of the run for the whole file, then a head, its lines and a trailer for each warehouse.
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: hanse-mailbox}
spec: {directory: {inbound: mailboxes/hanse/in, outbound: mailboxes/hanse/out, pollInterval: 1s}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: stock-from-lines}
spec:
  from: {fixed: {}}
  to: {documentTypeRef: {name: stock-v1}}
  expression: |
    ($assert($number(foot.lines) = $count(lines), "the trailer counts " & foot.lines & " lines, there are " & $count(lines));
     {"day": head.day, "lines": lines.{"item": item, "quantity": $number(quantity)}})
  tests:
  - name: the day comes from the header
    input:
      head: {warehouse: "0001", day: "2026-11-24"}
      lines: [{item: "4711", quantity: "1234.50"}, {item: "4712", quantity: "2.00"}]
      foot: {lines: "2"}
    expect: {day: "2026-11-24", lines: [{item: "4711", quantity: 1234.5}, {item: "4712", quantity: 2}]}
    match: Exact
  - name: one line stays a list
    input: {head: {day: "2026-11-24"}, lines: [{item: "4713", quantity: "1.00"}], foot: {lines: "1"}}
    expect: {lines: [{item: "4713", quantity: 1}]}
  - name: a wrong count in the trailer is refused
    input: {head: {day: "2026-11-24"}, lines: [{item: "4713", quantity: "1.00"}], foot: {lines: "2"}}
    expectError: D3141      # a failed $assert
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: order-to-lines}
spec:
  from: {documentTypeRef: {name: order-out-v1}}
  to: {fixed: {}}
  expression: '{"rows": lines.{"order": %.number, "item": item, "quantity": $string(quantity)}}'
  tests:
  - name: every row repeats the order number
    input:
      number: PO-7
      supplier: "700200"
      orderedAt: "2026-12-01T09:30:00+01:00"
      lines:
      - {line: 1, item: "4711", quantity: 12.5, text: Bürste; groß}
      - {line: 2, item: "4712", quantity: 3, text: Eimer}
    expect: {rows: [{order: PO-7, item: "4711", quantity: "12.5"}, {order: PO-7, item: "4712", quantity: "3"}]}
    match: Exact
  - name: a single line
    input: {number: PO-8, supplier: "700200", orderedAt: "2026-12-02T08:00:00Z", lines: [{line: 1, item: "4713", quantity: 1200}]}
    expect: {rows: {order: PO-8, item: "4713", quantity: "1200"}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: hanse-host}
spec:
  identifiers: [{scheme: System, system: erp, value: "700200"}]
  channel: {connectorRef: {name: hanse-mailbox}}
  documents:
  - documentTypeRef: {name: stock-v1}
    fixed:
      encoding: ISO-8859-1
      tag: {start: 1, length: 2}
      records:
      - {name: run, tag: RU, scope: File, fields: [{name: number, start: 3, length: 6}]}
      - {name: head, tag: HE, fields: [{name: warehouse, start: 3, length: 4}, {name: day, start: 7, length: 8, type: Date, dateFormat: YYYYMMDD}]}
      - name: lines
        tag: LI
        occurs: Many
        fields:
        - {name: item, start: 3, length: 10, presence: Required}
        - {name: quantity, start: 13, length: 9, type: Number, impliedDecimals: 2, presence: Required}
      - {name: foot, tag: TR, fields: [{name: lines, start: 3, length: 6, type: Number}]}
    mappingRef: {name: stock-from-lines}
  - documentTypeRef: {name: order-out-v1}
    fixed:
      encoding: ISO-8859-1
      documentPer: File
      fields:
      - {name: order, start: 1, length: 12}
      - {name: item, start: 13, length: 10}
      - {name: quantity, start: 23, length: 9, type: Number, impliedDecimals: 2}
    mappingRef: {name: order-to-lines}
