apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: documenttypes.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: DocumentType, listKind: DocumentTypeList, plural: documenttypes, singular: documenttype, shortNames: [doct], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Type, type: string, jsonPath: .status.type, description: Event type of its documents}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: 'A DocumentType defines one version of a canonical business document: its JSON Schema, business keys and rules.'
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `DocumentType`.}
          metadata: {type: object}
          spec:
            type: object
            description: Schema and rules of the document.
            required: [name, version, json]
            properties:
              name:
                type: string
                minLength: 1
                maxLength: 63
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                description: 'Name without version, e.g. `ship-notice`. Its documents are events of type `<name>.v<version>`. Immutable.'
                x-kubernetes-validations:
                - {rule: self == oldSelf, message: 'name is immutable: create a new DocumentType'}
              version:
                type: integer
                minimum: 1
                maximum: 9999
                description: Version. For a breaking change, create a new DocumentType with the next version. Immutable.
                x-kubernetes-validations:
                - {rule: self == oldSelf, message: 'version is immutable: create a new DocumentType with the next version'}
              compatibility:
                type: string
                enum: [None, Backward, Forward, Full]
                description: |-
                  Required compatibility with the previous version, the next lower one of the same name in this namespace. Backward: readers of this version
                  accept all documents of the previous one. Forward: readers of the previous version accept all documents of this one. Full: both. None: not
                  checked. Default: None.
              json:
                type: object
                description: The canonical form. Exactly one of schema and configMapKeyRef.
                x-kubernetes-validations:
                - rule: has(self.schema) != has(self.configMapKeyRef)
                  message: 'json needs exactly one of schema, configMapKeyRef'
                properties:
                  schema:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    description: 'JSON Schema (2020-12) of the document. In addition to the standard formats, `gtin`, `gln` and `sscc` verify length and check digit. The schema also shapes mapping results: a single-element list stays a list, and a decimal becomes a number where one is required.'
                  configMapKeyRef:
                    type: object
                    description: ConfigMap key that holds the JSON Schema as JSON.
                    required: [name, key]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253, description: Name of the ConfigMap in this namespace.}
                      key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key in the ConfigMap.}
              keys:
                type: array
                maxItems: 16
                description: Business keys by which documents are found, joined to processes and traced.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One business key; it may have several values in one document.
                  required: [name, expression]
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z][A-Za-z0-9]*$', description: 'Name of the key in camelCase, the same in all types that share it, e.g. `purchaseOrder`.'}
                    expression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the document; returns one value or many.'}
              revision:
                type: object
                description: |-
                  Treats documents with the same key as revisions of one another. A document with the same key and sequence is dropped as a duplicate, or
                  parked as a conflict if its content differs. One with an older sequence is superseded. Default: every document is independent.
                required: [keyExpression]
                properties:
                  keyExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata that returns the key shared by all revisions, e.g. `shipmentNumber`. A document for which it returns nothing is rejected.'}
                  sequenceExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata that returns the order of revisions: an integer, or a sortable string such as a timestamp. Default: all have the same sequence, so a repeat is a duplicate.'}
                  actionExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata that returns Create, Replace, Amend, Cancel or Reverse. Default: Create.'}
              rules:
                type: array
                maxItems: 64
                description: Business rules, checked after the schema and before any further mapping. A synchronous sender gets all violations in the response.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One rule.
                  required: [name, when, messageExpression]
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Name in CamelCase, used as the code of the rule''s violations, e.g. `OrderIsOpen`.'}
                    each: {type: string, maxLength: 512, pattern: '^(/([^~/]|~[01])*)*$', description: 'JSON pointer to a list. The rule is evaluated for each element, with `$document` as the whole document. Nested lists are traversed: `/orders/lines` means all lines of all orders. Default: evaluated once for the document.'}
                    when: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata condition. The rule is violated if the result is truthy, as in a JSONata `?` condition: `lines[quantity <= 0]` is truthy if there is such a line.'}
                    messageExpression: {type: string, minLength: 1, maxLength: 16384, description: JSONata that returns the message for the sender.}
                    field: {type: string, minLength: 1, maxLength: 512, pattern: '^[^\s]+$', description: 'Field that the violation is reported on: a JSON pointer, or a name within the element. Default: the element or document.'}
                    severity: {type: string, enum: [Reject, Warn], description: 'Reject: the document is refused. Warn: it passes with a warning. Default: Reject.'}
              sensitive:
                type: array
                maxItems: 64
                description: |-
                  Fields to redact in every view, as JSON pointers that traverse lists: `/orders/contact` is the contact of every order. In outbound payloads
                  of any format, the values of these fields are redacted wherever they occur. Values that a mapping derived from them, such as substrings, and
                  values shorter than three characters remain visible. Default: none.
                x-kubernetes-list-type: set
                items: {type: string, minLength: 2, maxLength: 512, pattern: '^(/([^~/]|~[01])+)+$', description: One JSON pointer.}
              retention:
                type: string
                maxLength: 16
                pattern: '^[0-9]{1,9}(ms|s|m|h|d)$'
                description: |-
                  How long documents are kept after arrival, with their payloads, journal and accounts, e.g. `400d`. Only finished documents are deleted.
                  Documents of a business transaction are kept while it is open, and for the longest retention among the types of its process. Data that never
                  got a type is kept for the longest retention set on any type. A file with several documents is deleted with the last of them, or with the
                  first whose type has `sensitive` fields. Default: forever.
              allowedNamespaces:
                type: object
                description: 'Namespaces whose resources may reference this type. Default: this namespace only.'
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
              type: {type: string, maxLength: 80, description: 'Event type of its documents, `<name>.v<version>`.'}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Conflicted and their summary Ready.'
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
