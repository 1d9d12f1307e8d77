# CSV as a spreadsheet of the north writes it: semicolons, decimal comma, Windows-1252.
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: nordwind-mailbox}
spec: {directory: {inbound: mailboxes/nordwind/in, outbound: mailboxes/nordwind/out, pollInterval: 1s}}
---
apiVersion: v1
kind: Secret
metadata: {name: nordwind, labels: {crossdock.dev/use: "true"}}
stringData: {apiKey: nordwind-posts-here}
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: stock-from-csv}
spec:
  from: {csv: {}}
  to: {documentTypeRef: {name: stock-v1}}
  expression: |
    {"day": rows[0].day, "lines": rows.{"item": item, "name": name, "quantity": $number(quantity)}}
  tests:
  - name: one line stays a list
    input: {rows: [{day: "2026-11-24", item: "4711", name: Bürste, quantity: "1234.50"}]}
    expect: {day: "2026-11-24", lines: [{item: "4711", name: Bürste, quantity: 1234.5}]}
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: order-to-csv}
spec:
  from: {documentTypeRef: {name: order-out-v1}}
  to: {csv: {}}
  expression: |
    {"head": {"order": number, "day": $substringBefore(orderedAt, "T")},
     "line": lines.{"item": item, "quantity": $string(quantity), "text": text},
     "foot": {"lines": $string($count(lines))}}
  tests:
  - name: a header, one record for each line, and a trailer that counts them
    input:
      number: PO-7
      supplier: "700100"
      orderedAt: "2026-12-01T09:30:00+01:00"
      lines:
      - {line: 1, item: "4711", quantity: 12.5, text: Bürste; groß}
      - {line: 2, item: "4712", quantity: 3, text: Eimer}
    expect:
      head: {order: PO-7, day: "2026-12-01"}
      line: [{item: "4711", quantity: "12.5", text: Bürste; groß}, {item: "4712", quantity: "3", text: Eimer}]
      foot: {lines: "2"}
  - name: a single line without a text
    input: {number: PO-8, supplier: "700100", orderedAt: "2026-12-02T08:00:00Z", lines: [{line: 1, item: "4713", quantity: 1200}]}
    expect: {line: {item: "4713", quantity: "1200"}, foot: {lines: "1"}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: nordwind}
spec:
  displayName: Nordwind Großhandel
  identifiers: [{scheme: System, system: erp, value: "700100"}]
  channel: {connectorRef: {name: nordwind-mailbox}}
  credentials: [{apiKey: {secretKeyRef: {name: nordwind, key: apiKey}}}]
  documents:
  - documentTypeRef: {name: stock-v1}
    csv:
      delimiter: ';'
      encoding: Windows-1252
      documentPer: Key
      key: [day]
      fields:
      - {name: item, header: Artikel, presence: Required}
      - {name: name, header: Bezeichnung}
      - {name: quantity, header: Menge, type: Number, decimalMark: Comma, presence: Required}
      - {name: day, header: Stand, type: Date, dateFormat: DD.MM.YYYY, presence: Required}
    mappingRef: {name: stock-from-csv}
  - documentTypeRef: {name: order-out-v1}
    csv:
      delimiter: ';'
      encoding: Windows-1252
      records:
      - {name: head, tag: K, fields: [{name: order}, {name: day, type: Date, dateFormat: DD.MM.YYYY}]}
      - {name: line, tag: P, occurs: Many, fields: [{name: item}, {name: quantity, type: Number, decimalMark: Comma}, {name: text}]}
      - {name: foot, tag: E, fields: [{name: lines, type: Number}]}
    mappingRef: {name: order-to-csv}
