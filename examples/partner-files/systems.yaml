# What partners' files become, and our systems.
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: stock-v1}
spec:
  name: stock
  version: 1
  json:
    schema:
      type: object
      required: [day, lines]
      properties:
        day: {type: string, format: date}
        lines:
          type: array
          minItems: 1
          items:
            type: object
            required: [item, quantity]
            properties: {item: {type: string}, quantity: {type: number}, name: {type: string}}
  keys: [{name: day, expression: day}]
---
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: invoice-v1}
spec:
  name: invoice
  version: 1
  json:
    schema:
      type: object
      required: [number, order, lines]
      properties:
        number: {type: string}
        order: {type: string}
        currency: {type: string}
        lines: {type: array, items: {type: object, properties: {item: {type: string}, quantity: {type: number}, price: {type: number}}}}
  keys: [{name: invoice, expression: number}, {name: order, expression: order}]
  revision: {keyExpression: number}
---
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: order-out-v1}
spec:
  name: order-out
  version: 1
  json:
    schema:
      type: object
      required: [number, supplier, orderedAt, lines]
      properties:
        number: {type: string}
        supplier: {type: string}
        orderedAt: {type: string, format: date-time}      # from the order, not from $now(), so that a retry sends the same file
        lines: {type: array, minItems: 1}
  keys: [{name: order, expression: number}]
  revision: {keyExpression: supplier & " " & number}
---
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: erp}
spec: {http: {url: "https://erp.example.com"}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Integration
metadata: {name: stock}
spec:
  source: {partners: {documentTypeRefs: [{name: stock-v1}]}}
  destinations: [{name: erp, system: {connectorRef: {name: erp}, http: {method: PUT, path: /stock}}}]
---
apiVersion: crossdock.dev/v1alpha1
kind: Integration
metadata: {name: invoices}
spec:
  source: {partners: {documentTypeRefs: [{name: invoice-v1}]}}
  destinations: [{name: erp, system: {connectorRef: {name: erp}, http: {path: /invoices}}}]
---
apiVersion: crossdock.dev/v1alpha1
kind: Integration
metadata: {name: orders-out}
spec:
  source: {http: {path: /orders-out}, documentTypeRef: {name: order-out-v1}}
  destinations: [{name: supplier, partner: {identifier: {scheme: System, system: erp}, expression: supplier}}]
