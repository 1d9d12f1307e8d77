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
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether all is as the resource asks}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Type, type: string, jsonPath: .status.type, description: Event type of its documents}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: 'A canonical business document in one version: its JSON Schema, its business keys, and the rules it must keep.'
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
            description: Form and rules of the document.
            required: [name, version, json]
            properties:
              name:
                type: string
                minLength: 1
                maxLength: 63
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                description: 'Name without version, e.g. `ship-notice`. Its documents are events of type `<name>.v<version>`. Immutable.'
                x-kubernetes-validations:
                - {rule: self == oldSelf, message: 'name is immutable: make another DocumentType'}
              version:
                type: integer
                minimum: 1
                maximum: 9999
                description: Version; a change that breaks readers is a new DocumentType with the next version. Immutable.
                x-kubernetes-validations:
                - {rule: self == oldSelf, message: 'version is immutable: make another DocumentType with the next version'}
              compatibility:
                type: string
                enum: [None, Backward, Forward, Full]
                description: |-
                  What must hold between this version and the one before it, the next lower of the same name in this namespace. Backward: who reads this
                  version takes all documents of the one before. Forward: who reads the one before takes all documents of this one. Full: both. None: nothing. Default: None.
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
                    description: JSON Schema (2020-12) of the document. Beside the standard formats there are `gtin`, `gln` and `sscc`, by length and check digit. It also shapes the results of mappings, so that a list of one stays a list, and a decimal is a number where it must be one.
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
                    expression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the document; gives one value or many.'}
              revision:
                type: object
                description: |-
                  Declares that documents with one key are revisions of one another. Then the same key and sequence is a duplicate and is dropped, an older
                  sequence is superseded, and the same sequence with another content is parked as a conflict. Default: every document stands for itself.
                required: [keyExpression]
                properties:
                  keyExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata that gives what the revisions have in common, e.g. `shipmentNumber`. A document for which it gives nothing is refused.'}
                  sequenceExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata that gives the order of revisions: a whole number, or text that sorts, such as a time. Default: all have one sequence, so a repetition is a duplicate.'}
                  actionExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata that gives Create, Replace, Amend, Cancel or Reverse. Default: Create.'}
              rules:
                type: array
                maxItems: 64
                description: Business rules, checked after the schema and before mapping to anything else; a sender that waits gets all violations in the answer.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One rule.
                  required: [name, when, messageExpression]
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Name in CamelCase; the code of its violations, e.g. `OrderIsOpen`.'}
                    each: {type: string, maxLength: 512, pattern: '^(/([^~/]|~[01])*)*$', description: 'JSON pointer to a list; the rule is asked for each element (`$document` is the whole). Lists on the way are gone through: `/orders/lines` are all lines of all orders. Default: asked once for the document.'}
                    when: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata; the rule is violated where it holds, as a condition before `?` does: `lines[quantity <= 0]` holds if there is such a line.'}
                    messageExpression: {type: string, minLength: 1, maxLength: 16384, description: JSONata that gives the message for the sender.}
                    field: {type: string, minLength: 1, maxLength: 512, pattern: '^[^\s]+$', description: 'Field that is to blame: a JSON pointer, or a name within the element. Default: the element or document.'}
                    severity: {type: string, enum: [Reject, Warn], description: 'Reject: the document is refused. Warn: it passes with a warning. Default: Reject.'}
              sensitive:
                type: array
                maxItems: 64
                description: |-
                  Fields that no view shows, as JSON pointers that go through lists: `/orders/contact` is that of every order. In what was sent to others,
                  whatever its form, the values of these fields are replaced where they stand. What a mapping made of a value shows, such as a part of it, and so does one
                  of less than three characters. Default: none.
                x-kubernetes-list-type: set
                items: {type: string, minLength: 2, maxLength: 512, pattern: '^(/([^~/]|~[01])+)+$', description: One JSON pointer.}
              retention:
                type: string
                maxLength: 16
                pattern: '^[0-9]{1,9}(ms|s|m|h|d)$'
                description: |-
                  How long documents are kept after they came, with their payloads, journal and accounts, e.g. `400d`. Only what has come to its end is forgotten;
                  what belongs to a business transaction is kept as long as that is open, and as the longest retention of the types of its process;
                  what came and never got a type, as the longest of any type that has one. A file of several documents is kept until the last of them
                  is forgotten, or the first whose type has `sensitive` fields. Default: for ever.
              allowedNamespaces:
                type: object
                description: 'Namespaces whose resources may name this type. Default: this namespace only.'
                required: [from]
                x-kubernetes-validations:
                - rule: has(self.selector) == (self.from == 'Selector')
                  message: 'allowedNamespaces.selector belongs to from: Selector, and from: Selector needs it'
                properties:
                  from:
                    type: string
                    enum: [Same, All, Selector]
                    description: 'Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector.'
                  selector:
                    type: object
                    description: 'Labels that a namespace must have. Only with from: Selector.'
                    properties:
                      matchLabels:
                        type: object
                        maxProperties: 16
                        description: Labels, all of which must be equal on the namespace.
                        additionalProperties: {type: string, maxLength: 63, description: Value of the label.}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not looked at it yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status is about.}
              type: {type: string, maxLength: 80, description: 'Event type of its documents, `<name>.v<version>`.'}
              conditions:
                type: array
                maxItems: 16
                description: 'Verdicts by type: Accepted, ResolvedRefs, Conflicted and their summary Ready.'
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  description: One verdict.
                  required: [type, status, reason, message, lastTransitionTime]
                  properties:
                    type: {type: string, maxLength: 64, pattern: '^[A-Z][A-Za-z]*$', description: What the verdict is about.}
                    status: {type: string, enum: ['True', 'False', Unknown], description: Whether it holds.}
                    reason: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Z][A-Za-z0-9]*$', description: Cause in one stable word.}
                    message: {type: string, maxLength: 4096, description: 'Details for a person: what, where, how to mend.'}
                    observedGeneration: {type: integer, format: int64, description: Generation of the spec that the verdict is about.}
                    lastTransitionTime: {type: string, format: date-time, description: 'When status, reason or message changed last.'}
