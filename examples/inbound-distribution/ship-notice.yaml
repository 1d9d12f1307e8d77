# 3. The supplier says what it shipped; the warehouse knows of it before the truck arrives.
apiVersion: crossdock.dev/v1alpha1
kind: Integration
metadata: {name: ship-notice}
spec:
  source: {partners: {documentTypeRefs: [{name: ship-notice-v1}]}}
  destinations:
  - name: wms
    when: warehouse = "BER1"
    mappingRef: {name: ship-notice-to-wms}
    system: {connectorRef: {name: wms}, http: {method: PUT, pathExpression: '"/asns/" & shipmentNumber'}}
  delivery: {retry: 8, backoffPolicy: Exponential, backoffDelay: 1s, backoffMax: 5s}
---
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: ship-notice-v1}
spec:
  name: ship-notice
  version: 1
  json:
    schema:
      type: object
      additionalProperties: false
      required: [shipmentNumber, purpose, issuedAt, supplier, warehouse, shippedOn, expectedDelivery, orders]
      properties:
        shipmentNumber: {type: string, minLength: 1}
        purpose: {enum: [Create, Replace, Cancel]}
        issuedAt: {type: string, format: date-time}
        supplier: {type: string}
        warehouse: {type: string, minLength: 1}
        shippedOn: {type: string, format: date}
        expectedDelivery: {type: string, format: date}
        orders:
          type: array
          minItems: 1
          items:
            type: object
            additionalProperties: false
            required: [orderNumber, orderDate, lines]
            properties:
              orderNumber: {type: string, minLength: 1}
              orderDate: {type: string, format: date}
              lines:
                type: array
                minItems: 1
                items:
                  type: object
                  additionalProperties: false
                  required: [orderLine, sku, gtin, quantity, unit, sscc]
                  properties:
                    orderLine: {type: integer, minimum: 1}
                    sku: {type: string}
                    gtin: {type: string, pattern: "^[0-9]{13}$"}
                    quantity: {type: integer}
                    unit: {enum: [EA, CA, PK]}
                    sscc: {type: string, pattern: "^[0-9]{18}$"}
  keys:
  - {name: purchaseOrder, expression: orders.orderNumber}
  - {name: shipment, expression: shipmentNumber}
  - {name: sscc, expression: orders.lines.sscc}
  # The same shipment again is a duplicate; a later notice of it is a revision; an earlier one that comes late is superseded.
  revision: {keyExpression: shipmentNumber, sequenceExpression: issuedAt, actionExpression: purpose}
  rules:
  - name: QuantityIsPositive
    each: /orders
    when: $exists(lines[quantity <= 0])
    messageExpression: '"Order " & orderNumber & ", line " & $string(lines[quantity <= 0][0].orderLine) & ": the shipped quantity must be above 0"'
    field: lines
    severity: Reject
  - name: ShippedNotBeforeOrdered
    each: /orders
    when: orderDate > $document.shippedOn
    messageExpression: '"Shipped on " & $document.shippedOn & ", before order " & orderNumber & " was placed on " & orderDate'
    field: orderDate
    severity: Reject
  # Only a warning: after an outage a notice can arrive before its order has reached the table.
  - name: OrderIsKnown
    each: /orders
    when: $reference("open-orders", orderNumber, null) = null
    messageExpression: '"Order " & orderNumber & " is not among the open orders"'
    field: orderNumber
    severity: Warn
  # The sender sees every violation, so each rule below that reads the order checks whose it is, too.
  - name: OrderIsOwn
    each: /orders
    when: |
      ($row := $reference("open-orders", orderNumber, null);
       $row != null and $not($row.supplierCode = $reference("suppliers", $partner).code))
    messageExpression: '"Order " & orderNumber & " is not among your open orders"'
    field: orderNumber
    severity: Reject
  - name: OrderIsOpen
    each: /orders
    when: |
      ($row := $reference("open-orders", orderNumber, null);
       $row.supplierCode = $reference("suppliers", $partner).code and $max($row.lines.open) <= 0)
    messageExpression: '"Order " & orderNumber & " is closed: everything has been shipped"'
    field: orderNumber
    severity: Reject
  # A substitute on an existing line passes: the process reports it as an exception (process.yaml).
  - name: ItemIsOnOrder
    each: /orders
    when: |
      ($row := $reference("open-orders", orderNumber, null);
       $row.supplierCode = $reference("suppliers", $partner).code and $exists(lines[$not(orderLine in $row.lines.orderLine)]))
    messageExpression: |
      ($row := $reference("open-orders", orderNumber); $line := lines[$not(orderLine in $row.lines.orderLine)][0];
       "Order " & orderNumber & ": item " & $line.sku & " is not on the order, which has no line " & $line.orderLine)
    field: lines
    severity: Reject
  - name: QuantityIsOpen
    each: /orders
    when: |
      ($row := $reference("open-orders", orderNumber, null);
       $order := orderNumber; $shipped := $document.orders[orderNumber = $order].lines;
       $row.supplierCode = $reference("suppliers", $partner).code and
       $max([lines.($n := orderLine; $sum($shipped[orderLine = $n].quantity) - $row.lines[orderLine = $n].open)]) > 0)
    messageExpression: |
      ($row := $reference("open-orders", orderNumber);
       $order := orderNumber; $shipped := $document.orders[orderNumber = $order].lines;
       "Order " & orderNumber & ": the quantity exceeds what is open by " &
       $max([lines.($n := orderLine; $sum($shipped[orderLine = $n].quantity) - $row.lines[orderLine = $n].open)]))
    field: lines
    severity: Reject
---
# An 856 nests shipment (S) > order (O) > pack (P, with its SSCC) > item (I).
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: ship-notice-from-856}
spec:
  from: {x12: {transaction: "856", version: "004010"}}
  to: {documentTypeRef: {name: ship-notice-v1}}
  expression: |
    (
      $time := function($t) { $replace($t, /^(..)(..)(..)$/, "$1:$2:$3") };
      $shipment := HLLoop[HL.HL03 = "S"];
      {
        "shipmentNumber": BSN.BSN02,
        "purpose": $lookup({"00": "Create", "05": "Replace", "01": "Cancel"}, BSN.BSN01),
        "issuedAt": $readDate(BSN.BSN03) & "T" & $time(BSN.BSN04) & "Z",
        "supplier": $partner,
        "warehouse": $shipment.N1Loop.N1[N101 = "ST"].N104,
        "shippedOn": $readDate($shipment.DTM[DTM01 = "011"].DTM02),
        "expectedDelivery": $readDate($shipment.DTM[DTM01 = "017"].DTM02),
        "orders": $shipment.HLLoop[HL.HL03 = "O"].{
          "orderNumber": PRF.PRF01,
          "orderDate": $readDate(PRF.PRF04),
          "lines": HLLoop[HL.HL03 = "P"].(
            $sscc := MAN[MAN01 = "GM"].MAN02;
            HLLoop[HL.HL03 = "I"].{
              "orderLine": $number(LIN.LIN01),
              "sku": LIN.LIN03,
              "gtin": $reference("items", [$partner, LIN.LIN03]).gtin,
              "quantity": $number(SN1.SN102),
              "unit": SN1.SN103,
              "sscc": $sscc
            }
          )
        }
      }
    )
  tests:
  - name: one order, one pack
    partner: acme-supplies
    input: &asn
      BSN: {BSN01: "00", BSN02: AC-S-1001, BSN03: "20260306", BSN04: "101500", BSN05: "0001"}
      HLLoop:
      - HL: {HL01: "1", HL03: S}
        DTM: [{DTM01: "011", DTM02: "20260306"}, {DTM01: "017", DTM02: "20260309"}]
        N1Loop: [{N1: {N101: ST, N103: "92", N104: BER1}}]
        HLLoop:
        - HL: {HL01: "2", HL02: "1", HL03: O}
          PRF: {PRF01: PO-1001, PRF04: "20260302"}
          HLLoop:
          - HL: {HL01: "3", HL02: "2", HL03: P}
            MAN: [{MAN01: GM, MAN02: "340123450000000017"}]
            HLLoop:
            - HL: {HL01: "4", HL02: "3", HL03: I}
              LIN: {LIN01: "1", LIN02: VP, LIN03: AC-1001}
              SN1: {SN102: "40", SN103: EA}
    expect:
      shipmentNumber: AC-S-1001
      purpose: Create
      issuedAt: "2026-03-06T10:15:00Z"
      supplier: acme-supplies
      warehouse: BER1
      shippedOn: "2026-03-06"
      expectedDelivery: "2026-03-09"
      orders:
      - orderNumber: PO-1001
        orderDate: "2026-03-02"
        lines: [{orderLine: 1, sku: AC-1001, gtin: "4056789010019", quantity: 40, unit: EA, sscc: "340123450000000017"}]
  - name: the same article number means nothing at another supplier
    partner: nordic-parts
    input: *asn
    expectError: ReferenceDataMissing
---
# What our warehouse system wants to read.
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: ship-notice-to-wms}
spec:
  from: {documentTypeRef: {name: ship-notice-v1}}
  to: {documentTypeRef: {name: wms-asn-v1}}
  expression: |
    {
      "asn": shipmentNumber,
      "action": purpose = "Cancel" ? "cancel" : "announce",
      "version": issuedAt,
      "vendor": supplier,
      "eta": expectedDelivery,
      "cartons": orders.($po := orderNumber; lines.{
        "label": sscc, "po": $po, "line": orderLine, "ean": gtin, "qty": quantity, "uom": unit
      })
    }
  tests:
  - name: one line stays a list
    input:
      shipmentNumber: AC-S-1001
      purpose: Create
      issuedAt: "2026-03-06T10:15:00Z"
      supplier: acme-supplies
      warehouse: BER1
      shippedOn: "2026-03-06"
      expectedDelivery: "2026-03-09"
      orders:
      - orderNumber: PO-1001
        orderDate: "2026-03-02"
        lines: [{orderLine: 1, sku: AC-1001, gtin: "4056789010019", quantity: 40, unit: EA, sscc: "340123450000000017"}]
    expect:
      asn: AC-S-1001
      action: announce
      version: "2026-03-06T10:15:00Z"
      vendor: acme-supplies
      eta: "2026-03-09"
      cartons: [{label: "340123450000000017", po: PO-1001, line: 1, ean: "4056789010019", qty: 40, uom: EA}]
---
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: wms-asn-v1}
spec:
  name: wms-asn
  version: 1
  json:
    schema:
      type: object
      required: [asn, action, version, cartons]
      properties:
        asn: {type: string}
        action: {enum: [announce, cancel]}
        version: {type: string}
        vendor: {type: string}
        eta: {type: string}
        cartons:
          type: array
          items:
            type: object
            required: [label, po, line, ean, qty, uom]
            properties: {label: {type: string}, po: {type: string}, line: {type: integer}, ean: {type: string}, qty: {type: integer}, uom: {type: string}}
