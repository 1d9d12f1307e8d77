apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: referencetables.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: ReferenceTable, listKind: ReferenceTableList, plural: referencetables, singular: referencetable, shortNames: [rtab], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Rows, type: integer, jsonPath: .status.rows, description: Number of rows of a static table; the rows of a live table are in PostgreSQL}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: |-
          A ReferenceTable holds rows that mappings and rules look up with `$reference("<name>", key)`. A static table takes its rows from exactly one
          of inline, configMap and file. A live table is stored in PostgreSQL and maintained by documents (events) and a list read from a system
          (seed).
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `ReferenceTable`.}
          metadata: {type: object}
          spec:
            type: object
            description: Key and rows.
            required: [key]
            x-kubernetes-validations:
            - rule: '[has(self.inline), has(self.configMap), has(self.file), has(self.events) || has(self.seed)].filter(x, x).size() == 1'
              message: 'a ReferenceTable needs exactly one of inline, configMap, file, or events and seed of a live table'
            - rule: '!has(self.validity) || !(has(self.events) || has(self.seed))'
              message: 'validity is not allowed in a live table'
            - rule: has(self.events) || has(self.seed) || !(has(self.reserveFor) || has(self.staleAfter) || has(self.whenStale) || has(self.serve))
              message: 'reserveFor, staleAfter, whenStale and serve are only allowed in a live table, which has events or seed'
            - rule: '!has(self.allowedNamespaces) || !(has(self.events) || has(self.seed))'
              message: 'a live table cannot be shared, because its rows belong to its own namespace'
            properties:
              key:
                type: array
                minItems: 1
                maxItems: 8
                description: Columns that identify a row, in the order in which their values are passed to `$reference`. Immutable.
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - {rule: self == oldSelf, message: 'key is immutable, because expressions give its values in that order: create a new ReferenceTable'}
                - {rule: 'self.all(x, self.exists_one(y, y == x))', message: 'a column may be named only once in key'}
                items: {type: string, minLength: 1, maxLength: 128, description: Name of a column.}
              validity:
                type: object
                description: 'Allows several rows per key, each valid for a period. `$referenceAt("<name>", key, date)` returns the row for that date, `$reference` the row for today (UTC). Static tables only.'
                x-kubernetes-validations:
                - {rule: has(self.from) || has(self.to), message: 'validity needs from, to, or both'}
                properties:
                  from: {type: string, minLength: 1, maxLength: 128, description: 'Column with the first day (or instant) on which a row is valid, in ISO 8601. If unset or empty, the period has no start.'}
                  to: {type: string, minLength: 1, maxLength: 128, description: 'Column with the last day (or instant) on which a row is valid, in ISO 8601. If unset or empty, the period has no end.'}
              inline:
                type: object
                description: Rows written here.
                required: [rows]
                properties:
                  rows:
                    type: array
                    maxItems: 5000
                    description: The rows. Each has a value in every key column.
                    items: {type: object, x-kubernetes-preserve-unknown-fields: true, description: 'One row, keyed by column name.'}
              configMap:
                type: object
                description: Rows from a ConfigMap.
                required: [name, key]
                properties:
                  name: {type: string, minLength: 1, maxLength: 253, description: Name of the ConfigMap in this namespace.}
                  key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key that holds CSV with a header line or a JSON array of objects.}
              file:
                type: object
                description: Rows from a file.
                required: [path]
                properties:
                  path: {type: string, minLength: 1, maxLength: 1024, description: 'Path, relative to the manifest, of a file with CSV (with a header line) or a JSON array of objects. Only for running or checking a folder; in a cluster, use `configMap`.'}
              events:
                type: array
                minItems: 1
                maxItems: 16
                description: |-
                  Documents that maintain the rows. A row is computed by applying these expressions in list order and, within one entry, in the order in which
                  the documents were accepted. The result therefore does not depend on the order in which documents arrive, or how often. A revision takes the
                  place of the document that it replaces, and a document with the action Cancel contributes nothing.
                items:
                  type: object
                  description: How documents of one type change rows.
                  required: [documentTypeRef, keyExpression, expression]
                  properties:
                    documentTypeRef:
                      type: object
                      description: Canonical type of the documents, from any sender.
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                    each: {type: string, maxLength: 256, pattern: '^(/([^~/]|~[01])*)+$', description: 'JSON pointer to an array whose elements are separate events, e.g. `/orders`, or `/orders/lines` for all lines of all orders. Default: the document is one event.'}
                    keyExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the event (`$document` is the whole document) that returns the key of the row: a value, or a list of values for a multi-column key. If it returns nothing, the event affects no row.'}
                    expression: {type: string, minLength: 1, maxLength: 65536, description: 'JSONata over the event that returns the row. `$row` is the current row (undefined if there is none), `$document` the whole document, `$partner` the name of the Partner that sent it. Key columns are added. If it returns nothing, the row is deleted.'}
                    reserve:
                      type: string
                      enum: [OnValidated]
                      description: |-
                        OnValidated: the event takes effect as soon as its document passes its rules, while the sender waits, and no other document can change the
                        rows that the rules read meanwhile. If two documents claim the last 40 pieces, one is rejected. Default: the event takes effect when the
                        document is accepted.
              seed:
                type: object
                description: Initial rows that predate the installation, from a system's list endpoint. Read once, and again on demand (`crossdock tables seed`).
                required: [connectorRef]
                properties:
                  connectorRef:
                    type: object
                    description: Connector with http.
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 63, description: Name of the Connector.}
                  http:
                    type: object
                    description: The GET request. The response is a JSON array of objects or NDJSON; further pages are found through its `Link` header with rel="next".
                    properties:
                      path: {type: string, maxLength: 1024, pattern: '^/[^\s#]*$', description: 'Path appended to the URL of the Connector, starting with /. Default: the URL itself.'}
                      rows: {type: string, maxLength: 256, pattern: '^(/([^~/]|~[01])*)+$', description: 'JSON pointer to the array of rows in the response, e.g. `/items`. Default: the response is the array.'}
              reserveFor: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'How long a reservation lasts if its document is never accepted, e.g. because the sender disconnected. Default: 15m.'}
              staleAfter: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'How far out of date the table may be before it becomes unavailable, because events are waiting to be applied or PostgreSQL is down. At least `10s`. Default: rows are used regardless of lag, but not while PostgreSQL is down.'}
              whenStale:
                type: string
                enum: [Refuse, AcceptProvisionally]
                description: |-
                  What happens to a document whose rules need the table while it is unavailable. Refuse: HTTP senders get 503 with Retry-After, and files
                  wait. AcceptProvisionally: it is accepted with a warning, and the rules are checked before it is routed. Default: Refuse.
              serve:
                type: object
                description: 'Lets partners query rows with `GET /tables/<name>` and `GET /tables/<name>/<key>`, using the same credentials as for posting documents.'
                required: [fields]
                x-kubernetes-validations:
                - rule: has(self.owner) != has(self.everyone)
                  message: 'serve needs exactly one of owner, everyone'
                properties:
                  owner:
                    type: object
                    description: Each partner sees only its own rows.
                    required: [column]
                    properties:
                      column: {type: string, minLength: 1, maxLength: 128, description: Column that identifies the owner of the row.}
                      identifier:
                        type: object
                        description: 'The column holds an identifier of the Partner. Default: it holds the name of the Partner.'
                        required: [scheme]
                        properties:
                          scheme: {type: string, enum: [GLN, X12, EDIFACT, DUNS, System], description: Scheme of the identifier.}
                          qualifier: {type: string, minLength: 1, maxLength: 4, description: 'Qualifier of the identifier. Default: any.'}
                          system: {type: string, minLength: 1, maxLength: 63, description: 'Name of the system, for scheme System. Default: any.'}
                  everyone:
                    type: object
                    description: Every partner sees every row.
                  fields:
                    type: array
                    minItems: 1
                    maxItems: 64
                    description: Columns to expose, including all nested content. No other columns are returned.
                    x-kubernetes-list-type: set
                    items: {type: string, minLength: 1, maxLength: 128, description: Name of a column.}
                  ratePerSecond: {type: integer, minimum: 1, maximum: 10000, description: 'Requests per second allowed per partner and pod. Further requests get 429. Default: 20.'}
              allowedNamespaces:
                type: object
                description: 'Namespaces whose resources may reference this table. Default: this namespace only.'
                required: [from]
                x-kubernetes-validations:
                - rule: has(self.selector) == (self.from == 'Selector')
                  message: 'allowedNamespaces.selector is required with from: Selector, and not allowed otherwise'
                properties:
                  from:
                    type: string
                    enum: [Same, All, Selector]
                    description: 'Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector.'
                  selector:
                    type: object
                    description: 'Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector.'
                    properties:
                      matchLabels:
                        type: object
                        maxProperties: 16
                        description: Labels that the namespace must have, all with these values.
                        additionalProperties: {type: string, maxLength: 63, description: Value of the label.}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              rows: {type: integer, format: int64, description: Number of rows in the active plan. Static tables only.}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, for a live table also Programmed, Running and Degraded, and their summary Ready.'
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
