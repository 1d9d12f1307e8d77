# XML: UBL 2.1 invoices in, cXML orders out. The prefixes of `namespaces` hold whatever prefixes the file has.
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: baltic-mailbox}
spec: {directory: {inbound: mailboxes/baltic/in, pollInterval: 1s}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: baltic-hub}
spec: {http: {url: "https://hub.baltic.example.com/cxml"}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: invoice-from-ubl}
spec:
  from: {xml: {root: Invoice}}
  to: {documentTypeRef: {name: invoice-v1}}
  expression: |
    Invoice.{
      "number": `cbc:ID`,
      "order": `cac:OrderReference`.`cbc:ID`,
      "currency": `cbc:DocumentCurrencyCode`,
      "lines": `cac:InvoiceLine`.{
        "item": `cac:Item`.`cac:SellersItemIdentification`.`cbc:ID`,
        "quantity": $number(`cbc:InvoicedQuantity`.(`#text` ?? $)),
        "price": $number(`cac:Price`.`cbc:PriceAmount`.`#text`)}}
  tests:
  - name: one line stays a list
    input:
      Invoice:
        cbc:ID: INV-9001
        cbc:DocumentCurrencyCode: EUR
        cac:OrderReference: {"cbc:ID": PO-7}
        cac:InvoiceLine:
          cbc:InvoicedQuantity: {"@unitCode": C62, "#text": "10"}
          cac:Item: {"cac:SellersItemIdentification": {"cbc:ID": "4711"}}
          cac:Price: {"cbc:PriceAmount": {"@currencyID": EUR, "#text": "4.75"}}
    expect: {number: INV-9001, order: PO-7, currency: EUR, lines: [{item: "4711", quantity: 10, price: 4.75}]}
    match: Exact
  - name: a quantity is read with or without its optional unit
    input:
      Invoice:
        cbc:ID: INV-9002
        cac:OrderReference: {"cbc:ID": PO-8}
        cac:InvoiceLine:
        - cbc:InvoicedQuantity: {"@unitCode": KGM, "#text": "12.5"}
        - cbc:InvoicedQuantity: "3"
    expect: {lines: [{quantity: 12.5}, {quantity: 3}]}
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: order-to-cxml}
spec:
  from: {documentTypeRef: {name: order-out-v1}}
  to: {xml: {root: cXML}}
  expression: |
    {"cXML": {"@payloadID": number & "@example.com", "@timestamp": orderedAt,
      "Header": {"From": {"Credential": {"@domain": "DUNS", "Identity": "123456789"}}},
      "Request": {"OrderRequest": {
        "OrderRequestHeader": {"@orderID": number, "@type": "new"},
        "ItemOut": lines.{"@quantity": quantity, "@lineNumber": line, "ItemID": {"SupplierPartID": item}}}}}}
  tests:
  - name: one ItemOut for each line
    input:
      number: PO-7
      supplier: "700300"
      orderedAt: "2026-12-01T09:30:00+01:00"
      lines:
      - {line: 1, item: "4711", quantity: 12.5, text: Bürste; groß}
      - {line: 2, item: "4712", quantity: 3, text: Eimer}
    expect:
      cXML:
        "@payloadID": PO-7@example.com
        "@timestamp": "2026-12-01T09:30:00+01:00"
        Request:
          OrderRequest:
            OrderRequestHeader: {"@orderID": PO-7, "@type": new}
            ItemOut:
            - {"@lineNumber": 1, "@quantity": 12.5, ItemID: {SupplierPartID: "4711"}}
            - {"@lineNumber": 2, "@quantity": 3, ItemID: {SupplierPartID: "4712"}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: baltic}
spec:
  identifiers: [{scheme: System, system: erp, value: "700300"}]
  channel: {inbound: {connectorRef: {name: baltic-mailbox}}, outbound: {connectorRef: {name: baltic-hub}}}
  documents:
  - documentTypeRef: {name: invoice-v1}
    xml:
      root: Invoice
      namespaces:
        '': urn:oasis:names:specification:ubl:schema:xsd:Invoice-2
        cac: urn:oasis:names:specification:ubl:schema:xsd:CommonAggregateComponents-2
        cbc: urn:oasis:names:specification:ubl:schema:xsd:CommonBasicComponents-2
    mappingRef: {name: invoice-from-ubl}
  - documentTypeRef: {name: order-out-v1}
    xml: {root: cXML, layout: Indented, doctype: 'cXML SYSTEM "http://xml.cxml.org/schemas/cXML/1.2.060/cXML.dtd"'}
    mappingRef: {name: order-to-cxml}
