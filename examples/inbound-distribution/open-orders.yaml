# What is still open of each order. Orders make rows, ship notices take from them; the rules of ship-notice-v1 ask the table while the
# sender waits. A supplier sees its own orders: GET /tables/open-orders and /tables/open-orders/PO-1001, with its API key.
apiVersion: crossdock.dev/v1alpha1
kind: ReferenceTable
metadata: {name: open-orders}
spec:
  key: [orderNumber]
  events:
  - documentTypeRef: {name: purchase-order-v1}
    keyExpression: orderNumber
    expression: |
      {
        "supplierCode": supplierCode,
        "expectedDelivery": expectedDelivery,
        "lines": [lines.{"orderLine": orderLine, "sku": sku, "unit": unit, "ordered": quantity, "open": quantity}]
      }
  - documentTypeRef: {name: ship-notice-v1}
    each: /orders
    keyExpression: orderNumber
    expression: |
      (
        $shipped := lines;
        $row ? $merge([$row, {
          "lines": [$row.lines.($n := orderLine; $merge([$, {"open": open - $sum([$shipped[orderLine = $n].quantity])}]))]
        }])
      )
    reserve: OnValidated            # of two notices for the last pieces, one is refused
  staleAfter: 1m                    # when orders of the last minute are not in it yet, senders come back later
  serve:
    owner: {column: supplierCode, identifier: {scheme: System, system: erp}}
    fields: [orderNumber, expectedDelivery, lines]
---
# Each Partner's supplier number in the ERP, as in partners.yaml. `serve.owner` only restricts what a supplier can read;
# the rules of ship-notice-v1 use this table to restrict what it can ship against.
apiVersion: crossdock.dev/v1alpha1
kind: ReferenceTable
metadata: {name: suppliers}
spec:
  key: [partner]
  inline:
    rows:
    - {partner: acme-supplies, code: "100345"}
    - {partner: nordic-parts, code: "100512"}
    - {partner: baltic-tools, code: "100678"}
    - {partner: sunrise-goods, code: "100701"}
