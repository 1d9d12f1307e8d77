apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: businessprocesses.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: BusinessProcess, listKind: BusinessProcessList, plural: businessprocesses, singular: businessprocess, shortNames: [bproc], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Open, type: integer, jsonPath: .status.open, description: 'Transactions that are not complete, rounded'}
    - {name: Late, type: integer, jsonPath: .status.late, description: 'Transactions with an overdue exception or a missed deadline, rounded'}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: 'A BusinessProcess describes a business transaction, such as a purchase order: which documents belong to it, which milestones they reach, and what must agree between them. Exceptions close automatically when their cause is gone.'
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `BusinessProcess`.}
          metadata: {type: object}
          spec:
            type: object
            description: Key, documents, milestones and matches.
            required: [keyName, documents, milestones]
            x-kubernetes-validations:
            - rule: 'self.documents.filter(x, has(x.role) && x.role == "Order").size() <= 1'
              message: 'only one document type may have role Order'
            - rule: '!self.milestones.exists(x, has(x.scope) && x.scope == "Line") || self.documents.exists(x, has(x.role) && x.role == "Order")'
              message: 'milestones by line need a document type of role Order, whose lines they count'
            - rule: '!has(self.matches) || self.documents.exists(x, has(x.role) && x.role == "Order")'
              message: 'matches need a document type of role Order'
            properties:
              keyName: {type: string, minLength: 1, maxLength: 63, description: 'Business key (see `spec.keys` of DocumentType) that identifies the transaction, e.g. `purchaseOrder`. Each value is one transaction; a document may belong to several.'}
              documents:
                type: array
                minItems: 1
                maxItems: 16
                description: 'The document types that belong to a transaction and how their lines are read. Field names are looked up in the line, then in its enclosing objects, up to the whole document.'
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - rule: self.all(x, self.exists_one(y, y.documentTypeRef.name == x.documentTypeRef.name))
                  message: a document type may be given only once
                items:
                  type: object
                  description: One document type.
                  required: [documentTypeRef]
                  x-kubernetes-validations:
                  - rule: has(self.lines) == has(self.key) && has(self.lines) == has(self.quantity)
                    message: 'lines, key and quantity must be set together: they locate the lines, identify a line and give its quantity'
                  - rule: 'has(self.lines) || !(has(self.damaged) || has(self.unit) || has(self.item) || has(self.price) || has(self.currency) || has(self.date) || has(self.shipTo))'
                    message: 'damaged, unit, item, price, currency, date and shipTo are read from each line: add lines'
                  - rule: '!has(self.role) || self.role == "Fact" || has(self.lines)'
                    message: 'roles Order, Change, Confirmation and Return need lines: add lines'
                  - rule: (has(self.role) && self.role == "Return") == has(self.against)
                    message: 'against is required with role Return, and not allowed otherwise'
                  properties:
                    documentTypeRef:
                      type: object
                      description: The document type.
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                    role:
                      type: string
                      enum: [Order, Change, Confirmation, Fact, Return]
                      description: 'Order: states what is ordered, by line. Change: replaces lines of the order, with later sequences taking precedence; a quantity of 0 removes the line. An Order or Change whose `revision` has the action Replace replaces the whole order and discards changes with earlier sequences, so both types need comparable sequences, such as timestamps. Confirmation: states what is promised, by line; the last one for a line applies. Fact: quantities are summed. Return: subtracts from the quantities of the document type in `against`. Default: Fact.'
                    withoutKey:
                      type: string
                      enum: [Park, Pass]
                      description: 'What happens to a document that has no value for `keyName`, nor for the key of any other process that uses its type. Park: it waits for manual attention, and a synchronous sender gets 422. Pass: it is delivered without a transaction, like an invoice without an order; this applies if any process that uses the type sets it. Cancellations, reversals and replies of destinations always pass. Default: Park.'
                    against:
                      type: object
                      description: Document type from whose quantities returns are subtracted. Only with role Return.
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                    lines: {type: string, maxLength: 256, pattern: '^(/([^~]|~[01])*)*$', description: 'JSON pointer to the lines. Nested lists are traversed: `/orders/lines` means all lines of all orders.'}
                    key:
                      type: array
                      minItems: 1
                      maxItems: 5
                      description: 'Fields that identify a line: first the transaction''s key, then the line''s own, e.g. `[orderNumber, orderLine]`. A line without its own key is matched by item. If no line has one, list only the transaction''s key.'
                      x-kubernetes-list-type: atomic
                      items: {type: string, minLength: 1, maxLength: 128, description: 'Name of a field.'}
                    quantity: {type: string, minLength: 1, maxLength: 128, description: 'Field that holds the quantity. If `damaged` is set, this is the undamaged quantity.'}
                    damaged: {type: string, minLength: 1, maxLength: 128, description: 'Field that holds the quantity that arrived damaged.'}
                    unit: {type: string, minLength: 1, maxLength: 128, description: 'Field that holds the unit.'}
                    item: {type: string, minLength: 1, maxLength: 128, description: 'Field that holds the item number.'}
                    price: {type: string, minLength: 1, maxLength: 128, description: 'Field that holds the unit price.'}
                    currency: {type: string, minLength: 1, maxLength: 128, description: 'Field that holds the currency of prices.'}
                    date: {type: string, minLength: 1, maxLength: 128, description: 'Field that holds a date or time, for matches with a date tolerance. For an Order, the requested delivery date.'}
                    shipTo: {type: string, minLength: 1, maxLength: 128, description: 'Field that holds the delivery location of an Order, such as a warehouse.'}
              milestones:
                type: array
                minItems: 1
                maxItems: 32
                description: 'Milestones of a transaction. The transaction is complete when all are reached.'
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One milestone.
                  required: [name]
                  x-kubernetes-validations:
                  - rule: '[has(self.documentTypeRef), has(self.delivered), has(self.match)].filter(x, x).size() == 1'
                    message: 'a milestone needs exactly one of documentTypeRef, delivered, match'
                  - rule: '!has(self.completeBy) || self.completeBy != "Quantity" || (has(self.scope) && self.scope == "Line")'
                    message: 'completeBy: Quantity needs scope: Line, because quantities are counted by line'
                  - rule: '!has(self.match) || !(has(self.scope) || has(self.completeBy))'
                    message: 'a match always covers all lines: remove scope and completeBy'
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Name, a participle in CamelCase: `Shipped`.'}
                    documentTypeRef:
                      type: object
                      description: Reached by accepted documents of this type.
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                    delivered:
                      type: object
                      description: 'Reached when an integration has delivered all of the transaction''s documents for a destination, and there is at least one.'
                      required: [integrationRef, destination]
                      properties:
                        integrationRef:
                          type: object
                          description: The integration.
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the Integration.}
                        destination: {type: string, minLength: 1, maxLength: 63, description: Name of its destination.}
                    match: {type: string, minLength: 1, maxLength: 63, description: 'Name of a match of this process. Reached when all lines agree.'}
                    scope:
                      type: string
                      enum: [Order, Line]
                      description: 'Order: the first document reaches the milestone. Line: every ordered line must be complete. Default: Order.'
                    completeBy:
                      type: string
                      enum: [Document, Quantity]
                      description: 'When a line is complete. Document: a document mentions it. Quantity: the documents add up to the ordered quantity, including damaged goods and less returns. Default: Document.'
                    after:
                      type: array
                      maxItems: 8
                      description: Milestones that must also be reached before this one counts as reached.
                      x-kubernetes-list-type: set
                      items: {type: string, minLength: 1, maxLength: 63, description: Name of a milestone.}
              matches:
                type: array
                maxItems: 8
                description: What must agree between documents, line by line.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One match.
                  required: [name, compare]
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', description: 'Name, e.g. `three-way`.'}
                    compare:
                      type: object
                      description: 'The documents to compare. Shipped and received quantities must not exceed the ordered quantity. Received must equal shipped. Invoiced must equal received (or, if that side is not set, shipped or else ordered), at the ordered price and currency.'
                      required: [ordered]
                      x-kubernetes-validations:
                      - rule: has(self.shipped) || has(self.received) || has(self.invoiced)
                        message: 'a match needs something to compare the order with: add shipped, received or invoiced'
                      properties:
                        ordered:
                          type: object
                          description: What was ordered. Its document type has role Order.
                          required: [documentTypeRef]
                          properties:
                            documentTypeRef:
                              type: object
                              description: A document type listed in `documents`.
                              required: [name]
                              properties:
                                name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        shipped:
                          type: object
                          description: What was reported as shipped.
                          required: [documentTypeRef]
                          properties:
                            documentTypeRef:
                              type: object
                              description: A document type listed in `documents`.
                              required: [name]
                              properties:
                                name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        received:
                          type: object
                          description: What was received. Damaged goods raise a separate exception.
                          required: [documentTypeRef]
                          properties:
                            documentTypeRef:
                              type: object
                              description: A document type listed in `documents`.
                              required: [name]
                              properties:
                                name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        invoiced:
                          type: object
                          description: What was invoiced.
                          required: [documentTypeRef]
                          properties:
                            documentTypeRef:
                              type: object
                              description: A document type listed in `documents`.
                              required: [name]
                              properties:
                                name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                    per: {type: string, minLength: 1, maxLength: 128, description: 'Field by which shipped and received quantities are paired, in addition to the line, e.g. `shipmentNumber`. Pairs with one side missing are not checked.'}
                    tolerance:
                      type: object
                      description: 'Allowed deviations. Allowed excesses do not add up: an invoice for more than was received must also be within the tolerance of the ordered quantity. Default: no excess is allowed, and shortfalls are not checked.'
                      properties:
                        quantity:
                          type: object
                          description: 'Tolerance for quantities.'
                          properties:
                            over: {type: string, maxLength: 32, pattern: '^([0-9]{1,12}([.][0-9]{1,6})?|[0-9]{1,3}([.][0-9]{1,6})?%)$', description: 'Allowed excess, as a decimal (`2`) or a percentage of the expected value (`5%`). Default: none.'}
                            under: {type: string, maxLength: 32, pattern: '^([0-9]{1,12}([.][0-9]{1,6})?|[0-9]{1,3}([.][0-9]{1,6})?%)$', description: 'Allowed shortfall, in the same format as `over`; `0%` allows none. Default: shortfalls are not checked.'}
                        price:
                          type: object
                          description: 'Tolerance for the unit price.'
                          properties:
                            over: {type: string, maxLength: 32, pattern: '^([0-9]{1,12}([.][0-9]{1,6})?|[0-9]{1,3}([.][0-9]{1,6})?%)$', description: 'Allowed excess, as a decimal (`0.05`) or a percentage of the expected value (`1%`). Default: none.'}
                            under: {type: string, maxLength: 32, pattern: '^([0-9]{1,12}([.][0-9]{1,6})?|[0-9]{1,3}([.][0-9]{1,6})?%)$', description: 'Allowed shortfall, in the same format as `over`; `0%` allows none. Default: shortfalls are not checked.'}
                        date:
                          type: object
                          description: 'Tolerance for dates. Default: dates are not checked.'
                          properties:
                            over: {type: string, maxLength: 16, pattern: '^[0-9]{1,9}(ms|s|m|h|d)$', description: 'How much later a date may be, e.g. `2d`. Default: later dates are not checked.'}
                            under: {type: string, maxLength: 16, pattern: '^[0-9]{1,9}(ms|s|m|h|d)$', description: 'How much earlier a date may be. Default: earlier dates are not checked.'}
                    exception:
                      type: object
                      description: The exception that a mismatch raises.
                      x-kubernetes-validations:
                      - rule: has(self.due) || !has(self.calendar)
                        message: 'a calendar applies only to a due date: add due'
                      properties:
                        severity: {type: string, enum: [Info, Warning, Critical], description: 'Severity of the exception. Default: Warning.'}
                        owner: {type: string, minLength: 1, maxLength: 63, description: 'Who is responsible for fixing it, e.g. `procurement`.'}
                        due: {type: string, maxLength: 16, pattern: '^[0-9]{1,9}(ms|s|m|h|d)$', description: 'Time after opening at which the exception becomes overdue, e.g. `8h`. Default: it is never overdue.'}
                        calendar: {type: string, enum: [Partner, Organization], description: 'Calendar in whose working hours `due` is counted. Partner: that of the transaction''s partner, falling back to the Organization''s. If this field is unset or there is no calendar, every hour counts.'}
                        resolutions:
                          type: array
                          minItems: 1
                          maxItems: 16
                          description: 'Decisions that a user can make on the exception, offered by the console and the CLI. Default: `Accept` (Settled) and `Dispute` (Disputed), which notify no system.'
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            type: object
                            description: One decision.
                            required: [name]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 63, pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Name in CamelCase: `ReleaseInvoice`.'}
                              result: {type: string, enum: [Settled, Disputed], description: 'Settled: the match counts as agreed. Disputed: the exception leaves the work list, but the match still disagrees. Both apply to the figures that the user saw; different figures reopen the exception. Default: Settled.'}
                              integrationRef:
                                type: object
                                description: 'Integration with `source.resolutions` that notifies a system of the decision. Default: no system is notified.'
                                required: [name]
                                properties:
                                  name: {type: string, minLength: 1, maxLength: 63, description: Name of the Integration.}
              unitsRef:
                type: object
                description: Table of unit conversions with the columns `from`, `to`, `factor` (one `from` equals `factor` times `to`) and, for item-specific rows, `item`. Quantities are compared in the unit of the order. Pieces, weights, lengths and the like need no row if they use UN/ECE Rec 20, X12 or EDIFACT codes.
                required: [name]
                properties:
                  name: {type: string, minLength: 1, maxLength: 63, description: Name of the ReferenceTable.}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              open: {type: integer, format: int64, description: 'Number of incomplete transactions. Rounded, and updated at most once a minute.'}
              late: {type: integer, format: int64, description: 'Number of transactions with an overdue exception or a missed deadline. Rounded, and updated at most once a minute.'}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs and their summary Ready.'
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  description: One condition.
                  required: [type, status, reason, message, lastTransitionTime]
                  properties:
                    type: {type: string, maxLength: 64, pattern: '^[A-Z][A-Za-z]*$', description: Type of the condition.}
                    status: {type: string, enum: ['True', 'False', Unknown], description: Status of the condition.}
                    reason: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Stable, machine-readable reason for the status.'}
                    message: {type: string, maxLength: 4096, description: 'Human-readable details: what is wrong, where, and how to fix it.'}
                    observedGeneration: {type: integer, format: int64, description: Generation of the spec that the condition reflects.}
                    lastTransitionTime: {type: string, format: date-time, description: 'When status, reason or message changed last.'}
