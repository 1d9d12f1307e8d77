apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mappings.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: Mapping, listKind: MappingList, plural: mappings, singular: mapping, shortNames: [map], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Tested, type: string, jsonPath: '.status.conditions[?(@.type=="Tested")].status', description: Whether its tests passed}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: A Mapping is a JSONata expression that transforms a document from one form to another, together with its tests.
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `Mapping`.}
          metadata: {type: object}
          spec:
            type: object
            description: Input, output, expression and tests.
            required: [from, to, expression]
            x-kubernetes-validations:
            - rule: has(self.from.documentTypeRef) || has(self.to.documentTypeRef)
              message: 'a Mapping needs a documentTypeRef on at least one side, because partners exchange documents through the canonical form'
            properties:
              from:
                type: object
                description: 'What the expression reads. Exactly one of documentTypeRef, x12, edifact, csv, fixed, xml and resolution.'
                x-kubernetes-validations:
                - rule: '[has(self.documentTypeRef), has(self.x12), has(self.edifact), has(self.csv), has(self.fixed), has(self.xml), has(self.resolution)].filter(x, x).size() == 1'
                  message: 'a side of a Mapping needs exactly one of documentTypeRef, x12, edifact, csv, fixed, xml; the input side may also be a resolution'
                properties:
                  documentTypeRef:
                    type: object
                    description: 'A document type: a canonical one, or the JSON of a system or partner.'
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                  x12:
                    type: object
                    description: An X12 transaction as the codec reads or writes it.
                    required: [transaction]
                    properties:
                      transaction: {type: string, pattern: '^[0-9]{3}$', maxLength: 3, description: 'Transaction set, three digits, quoted: `856`.'}
                      version: {type: string, pattern: '^00[3-8][0-9]{3}$', maxLength: 6, description: 'Version that the mapping reads, six digits, quoted. Informational: inbound documents are not checked against it. Default: any.'}
                  edifact:
                    type: object
                    description: An EDIFACT message as the codec reads or writes it.
                    required: [message]
                    properties:
                      message: {type: string, pattern: '^[A-Z]{6}$', maxLength: 6, description: 'Message type: `DESADV`.'}
                      directory: {type: string, pattern: '^D\.[0-9]{2}[A-Z]$', maxLength: 5, description: 'Directory that the mapping reads, which determines the numbers of segment groups, e.g. `D.96A`. Informational: inbound documents are not checked against it. Default: any.'}
                  csv: {type: object, description: 'Rows of a CSV file, as the terms of a partner declare them.'}
                  fixed: {type: object, description: 'Lines of fixed width, as the terms of a partner declare them.'}
                  xml:
                    type: object
                    description: An XML document as the codec reads or writes it.
                    properties:
                      root: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9._-]*$', description: 'Name of the root element without prefix: `Invoice`. Default: any.'}
                  resolution: {type: object, description: 'A user''s decision on an exception, with the documents that the match compared: `resolution`, `by`, `reason`, `at`, `key`, `partners`, `exception`, `line`, `documents.ordered` and so on.'}
              to:
                type: object
                description: What the expression produces. Exactly one of documentTypeRef, x12, edifact, csv, fixed and xml. With a document type, its schema ensures that a single-element list stays a list.
                x-kubernetes-validations:
                - rule: '[has(self.documentTypeRef), has(self.x12), has(self.edifact), has(self.csv), has(self.fixed), has(self.xml)].filter(x, x).size() == 1'
                  message: 'a side of a Mapping needs exactly one of documentTypeRef, x12, edifact, csv, fixed, xml'
                properties:
                  documentTypeRef:
                    type: object
                    description: 'A document type: a canonical one, or the JSON of a system or partner.'
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                  x12:
                    type: object
                    description: An X12 transaction as the codec reads or writes it.
                    required: [transaction]
                    properties:
                      transaction: {type: string, pattern: '^[0-9]{3}$', maxLength: 3, description: 'Transaction set, three digits, quoted: `856`.'}
                      version: {type: string, pattern: '^00[3-8][0-9]{3}$', maxLength: 6, description: 'Version that the mapping writes, six digits, quoted. A Partner that uses it with another version causes a warning. Default: any.'}
                  edifact:
                    type: object
                    description: An EDIFACT message as the codec reads or writes it.
                    required: [message]
                    properties:
                      message: {type: string, pattern: '^[A-Z]{6}$', maxLength: 6, description: 'Message type: `DESADV`.'}
                      directory: {type: string, pattern: '^D\.[0-9]{2}[A-Z]$', maxLength: 5, description: 'Directory that the mapping writes, which determines the numbers of segment groups, e.g. `D.96A`. A Partner that uses it with another directory causes a warning. Default: any.'}
                  csv: {type: object, description: 'Rows of a CSV file, as the terms of a partner declare them.'}
                  fixed: {type: object, description: 'Lines of fixed width, as the terms of a partner declare them.'}
                  xml:
                    type: object
                    description: An XML document as the codec reads or writes it.
                    properties:
                      root: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9._-]*$', description: 'Name of the root element without prefix: `Invoice`. Default: any.'}
              expression: {type: string, minLength: 1, maxLength: 131072, description: 'JSONata over the input. `$partner` is the name of the Partner that sent the document or, in a Partner''s terms, of that Partner. Additional functions: `$reference(table, key)` and those for decimals (`$decimalAdd` …), units (`$convertUnit`), GS1 numbers (`$gtin` …) and UUIDs.'}
              tests:
                type: array
                maxItems: 64
                description: Test cases, run before a plan with this mapping is activated. If one fails, the last good plan stays active.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One case. Exactly one of expect and expectError.
                  required: [name, input]
                  oneOf:
                  - required: [expect]
                  - required: [expectError]
                  properties:
                    name: {type: string, minLength: 1, maxLength: 128, description: What the case shows.}
                    input: {x-kubernetes-preserve-unknown-fields: true, description: 'What the expression reads: the document, or an X12 transaction or EDIFACT message as the codec reads it.'}
                    partner: {type: string, minLength: 1, maxLength: 63, description: 'Name of the Partner that `$partner` stands for. Default: none.'}
                    expect: {x-kubernetes-preserve-unknown-fields: true, description: Expected result. `match` determines whether additional fields are allowed.}
                    match: {type: string, enum: [Partial, Exact], description: '`Partial`: the result may have fields that are not in `expect`, but lists must have the same length. `Exact`: the result must equal `expect`. Default: Partial.'}
                    expectError: {type: string, minLength: 1, maxLength: 128, pattern: '^[A-Za-z0-9._-]+$', description: 'Class or code of the expected error, e.g. `ReferenceDataMissing`.'}
              allowedNamespaces:
                type: object
                description: 'Namespaces whose resources may reference this Mapping. Default: this namespace only.'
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
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Tested and their summary Ready.'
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
