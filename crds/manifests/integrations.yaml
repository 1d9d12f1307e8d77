apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: integrations.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: Integration, listKind: IntegrationList, plural: integrations, singular: integration, shortNames: [intg], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: State, type: string, jsonPath: .status.summary.state, description: 'Running, Paused, Stopped, or Held'}
    - {name: Source, type: string, jsonPath: .status.summary.source, description: Where documents come from}
    - {name: Destinations, type: string, jsonPath: .status.summary.destinations, description: Names of the destinations}
    - {name: Impact, type: string, priority: 1, jsonPath: .status.impact, description: Documents that are waiting or have failed}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: 'An Integration routes documents from one source to one or more destinations.'
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `Integration`.}
          metadata: {type: object}
          spec:
            type: object
            description: Source, destinations, and how deliveries are retried.
            required: [source, destinations]
            properties:
              source:
                type: object
                description: 'Where documents come from. Exactly one of partners, http, connector, events and resolutions.'
                x-kubernetes-validations:
                - rule: '[has(self.partners), has(self.http), has(self.connector), has(self.events), has(self.resolutions)].filter(x, x).size() == 1'
                  message: 'source needs exactly one of partners, http, connector, events, resolutions'
                - rule: (has(self.http) || has(self.connector) || has(self.resolutions)) == has(self.documentTypeRef)
                  message: 'documentTypeRef is required with http, connector or resolutions; partners and events take documentTypeRefs instead'
                - rule: has(self.http) || has(self.connector) || has(self.resolutions) || !has(self.mappingRef)
                  message: 'mappingRef is only allowed with http, connector or resolutions, because documents from partners and events are already canonical'
                - rule: '!has(self.resolutions) || has(self.mappingRef)'
                  message: 'a source of resolutions needs a mappingRef that turns each one into a document'
                properties:
                  partners:
                    type: object
                    description: Canonical documents that partners send, whatever their channel and format.
                    required: [documentTypeRefs]
                    properties:
                      documentTypeRefs:
                        type: array
                        minItems: 1
                        maxItems: 32
                        description: Document types to receive.
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [name]
                        items:
                          type: object
                          description: One document type.
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                  http:
                    type: object
                    description: A Crossdock HTTP endpoint that one of our systems posts to.
                    required: [path]
                    x-kubernetes-validations:
                    - rule: "!self.path.matches('^/(as2|documents|healthz|metrics|readyz|state|tables)(/|$)')"
                      message: '/as2, /documents, /healthz, /metrics, /readyz, /state and /tables are taken: choose another path'
                    properties:
                      path: {type: string, maxLength: 512, pattern: '^/[A-Za-z0-9._~/-]*$', description: 'Path of the endpoint, starting with /, e.g. `/orders`. Must not be /as2, /documents, /healthz, /metrics, /readyz, /state or /tables, or a path below them.'}
                      auth:
                        type: object
                        description: 'How requests are authenticated. Exactly one of apiKey and hmac. Default: anyone who can reach the endpoint may post.'
                        x-kubernetes-validations:
                        - rule: has(self.apiKey) != has(self.hmac)
                          message: 'auth needs exactly one of apiKey, hmac'
                        properties:
                          apiKey:
                            type: object
                            description: A key in a header.
                            required: [secretKeyRef]
                            properties:
                              header: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9-]+$', description: 'Name of the header. Default: `X-API-Key`.'}
                              secretKeyRef:
                                type: object
                                description: Secret key that holds the value.
                                required: [name, key]
                                properties:
                                  name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret in this namespace.}
                                  key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key in the Secret.}
                          hmac:
                            type: object
                            description: 'A signature `t=<unix seconds>,v1=<hex>`, where v1 is HMAC-SHA-256 over `<t>.` and the raw body. A signature is valid for five minutes and can be used once.'
                            required: [secretKeyRef]
                            properties:
                              header: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9-]+$', description: 'Name of the header with the signature. Default: `X-Crossdock-Signature`.'}
                              secretKeyRef:
                                type: object
                                description: Secret key that holds the value.
                                required: [name, key]
                                properties:
                                  name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret in this namespace.}
                                  key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key in the Secret.}
                  connector:
                    type: object
                    description: 'A connector that is polled (directory, sftp, http) or subscribed to (amqp).'
                    required: [connectorRef]
                    properties:
                      connectorRef:
                        type: object
                        description: 'Connector with an inbound directory, a queue, or a list to poll.'
                        required: [name]
                        properties:
                          name: {type: string, minLength: 1, maxLength: 63, description: Name of the Connector.}
                  events:
                    type: object
                    description: Documents that our own systems published, through the http or connector source or the reply of other Integrations.
                    required: [documentTypeRefs]
                    properties:
                      documentTypeRefs:
                        type: array
                        minItems: 1
                        maxItems: 32
                        description: Document types to receive.
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [name]
                        items:
                          type: object
                          description: One document type.
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                  resolutions:
                    type: object
                    description: 'Decisions that users make on the exceptions of a BusinessProcess. Each resolution that references this Integration arrives as one document. Repeating a decision on the same figures yields the same document, so it takes effect once.'
                    required: [businessProcessRef]
                    properties:
                      businessProcessRef:
                        type: object
                        description: The process.
                        required: [name]
                        properties:
                          name: {type: string, minLength: 1, maxLength: 63, description: Name of the BusinessProcess.}
                  documentTypeRef:
                    type: object
                    description: 'Canonical type of incoming documents, after mapping. Only with http, connector or resolutions.'
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                  mappingRef:
                    type: object
                    description: 'Mapping from incoming data to the canonical type. Only with http, connector or resolutions; required with resolutions. Default: none, the data is already canonical.'
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 63, description: Name of the Mapping.}
              destinations:
                type: array
                minItems: 1
                maxItems: 32
                description: Where each document goes. Each destination has its own queue, retries and delivery record (account).
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One destination. Exactly one of system and partner.
                  required: [name]
                  x-kubernetes-validations:
                  - rule: has(self.system) != has(self.partner)
                    message: 'a destination needs exactly one of system, partner'
                  - rule: has(self.system) || !has(self.mappingRef)
                    message: 'mappingRef is only allowed with system; for a partner, set the mapping in its terms'
                  - rule: has(self.system) || !has(self.outcomes)
                    message: 'outcomes are only allowed with system; for a partner, set http.outcomes in its Connector'
                  - rule: has(self.system) || !has(self.reply)
                    message: 'reply is only allowed with system, because a partner replies with separate documents'
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', description: 'Name within the integration, a DNS label. It is part of the queue name, so renaming creates a new destination.'}
                    when: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata condition over the canonical document. The document goes to this destination if the result is truthy, as in a JSONata `?` condition. Default: always.'}
                    mappingRef:
                      type: object
                      description: 'Mapping from the canonical document to the JSON that the system expects. Default: the canonical document is sent unchanged.'
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the Mapping.}
                    system:
                      type: object
                      description: One of our systems.
                      required: [connectorRef]
                      x-kubernetes-validations:
                      - rule: '[has(self.http), has(self.directory), has(self.sftp), has(self.amqp)].filter(x, x).size() <= 1'
                        message: 'a system takes at most one of http, directory, sftp, amqp: use the one that matches its Connector'
                      properties:
                        connectorRef:
                          type: object
                          description: Connector of the system.
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the Connector.}
                        http:
                          type: object
                          description: The request, for a Connector with http.
                          x-kubernetes-validations:
                          - rule: '!has(self.path) || !has(self.pathExpression)'
                            message: 'set at most one of path, pathExpression'
                          properties:
                            method: {type: string, enum: [POST, PUT, PATCH], description: 'HTTP method. Default: POST.'}
                            path: {type: string, maxLength: 1024, pattern: '^/[^\s#]*$', description: 'Path appended to the URL of the Connector, starting with /. Default: the URL itself.'}
                            pathExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the canonical document that returns the path, beginning with /.'}
                        directory:
                          type: object
                          description: The file, for a Connector with directory.
                          properties:
                            fileNameExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the canonical document that returns the file name. Default: the Connector''s setting.'}
                        sftp:
                          type: object
                          description: The file, for a Connector with sftp.
                          properties:
                            fileNameExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the canonical document that returns the file name. Default: the Connector''s setting.'}
                        amqp:
                          type: object
                          description: The message, for a Connector with amqp.
                          x-kubernetes-validations:
                          - rule: '!has(self.routingKey) || !has(self.routingKeyExpression)'
                            message: 'set at most one of routingKey, routingKeyExpression'
                          properties:
                            routingKey: {type: string, maxLength: 255, description: 'Routing key. Default: the Connector''s routing key.'}
                            routingKeyExpression: {type: string, minLength: 1, maxLength: 16384, description: JSONata over the canonical document that returns the routing key.}
                    partner:
                      type: object
                      description: A partner, selected by the identifier that `expression` returns. The partner's terms determine format, mapping and channel.
                      required: [identifier, expression]
                      properties:
                        identifier:
                          type: object
                          description: Which kind of identifier the expression returns.
                          required: [scheme]
                          x-kubernetes-validations:
                          - rule: (self.scheme == 'System') == has(self.system)
                            message: 'system is required with scheme System, and not allowed otherwise'
                          - rule: self.scheme != 'X12' || (has(self.qualifier) && self.qualifier.size() == 2)
                            message: 'scheme X12 needs the ISA qualifier of two characters, e.g. ZZ'
                          - rule: self.scheme in ['X12', 'EDIFACT'] || !has(self.qualifier)
                            message: 'qualifier is only allowed with the schemes X12 and EDIFACT'
                          properties:
                            scheme:
                              type: string
                              enum: [GLN, X12, EDIFACT, DUNS, System]
                              description: 'Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems.'
                            qualifier: {type: string, minLength: 1, maxLength: 4, pattern: '^[A-Z0-9]+$', description: 'X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional.'}
                            system: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', description: 'Scheme System only: name of our own system whose number this is, e.g. `erp`.'}
                        expression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the canonical document that returns the value of the identifier, e.g. `supplierCode`.'}
                    outcomes:
                      type: array
                      maxItems: 32
                      description: |-
                        Rules that classify the response. The first whose `when` is true applies. Default, by status: 2xx Delivered; 401, 403, 407, 408, 409, 425,
                        429 and 5xx Retry; others DeadLetter.
                      items:
                        type: object
                        description: One outcome rule.
                        required: [when, result]
                        x-kubernetes-validations:
                        - rule: "!has(self.after) || self.result == 'Retry'"
                          message: 'after is only allowed with result: Retry'
                        - rule: "!has(self.owner) || self.result in ['Park', 'DeadLetter']"
                          message: 'owner is only allowed with result: Park or DeadLetter'
                        - rule: "!has(self.releaseWhen) || self.result == 'Park'"
                          message: 'releaseWhen is only allowed with result: Park'
                        properties:
                          when: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata condition over `status`, `headers` and `body` of the response.'}
                          result: {type: string, enum: [Delivered, Retry, Park, DeadLetter], description: 'Delivered: the delivery succeeded. Retry: try again later. Park: keep the document for manual attention. DeadLetter: give up and make it a dead letter.'}
                          after: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Time until the next attempt, rounded up to a step of the retry ladder, e.g. `24h`. Only with result Retry. Default: the backoff set in `delivery`.'}
                          owner: {type: string, minLength: 1, maxLength: 128, description: 'Who is responsible for the document, e.g. `master-data`. Only with result Park or DeadLetter. Default: no owner.'}
                          releaseWhen:
                            type: object
                            description: 'Releases the document automatically when a ReferenceTable has a given row. Only with result Park. Default: the document must be replayed manually.'
                            required: [tableRef, keyExpression]
                            properties:
                              tableRef:
                                type: object
                                description: The ReferenceTable.
                                required: [name]
                                properties:
                                  name: {type: string, minLength: 1, maxLength: 63, description: Name of the ReferenceTable.}
                              keyExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over `status`, `headers` and `body` of the response that returns the key of the row: a value, or a list of values for a multi-column key.'}
                    reply:
                      type: object
                      description: Publishes the body of the system's response as a new document (an event).
                      required: [documentTypeRef]
                      properties:
                        documentTypeRef:
                          type: object
                          description: Canonical type of the response, after mapping.
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        mappingRef:
                          type: object
                          description: 'Mapping from `{request, answer: {status, body}}` to the canonical type, where request is the delivered document. Default: none, the response body is already canonical.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the Mapping.}
              delivery:
                type: object
                description: Retry and timeout settings for all destinations.
                properties:
                  retry: {type: integer, minimum: 0, maximum: 1000, description: 'Number of retries before a document becomes a dead letter. With the other defaults, retries span about nine hours (five with `ordering`), to cover an overnight outage. Default: 60.'}
                  backoffPolicy: {type: string, enum: [Linear, Exponential], description: 'Exponential: each delay is twice the previous one. Linear: each delay grows by backoffDelay. Default: Exponential.'}
                  backoffDelay: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Delay before the first retry, e.g. `1s`. Rounded up to a step of the retry ladder (1s 5s 30s 2m 10m 1h 6h 24h); some documents use the next step, to spread the load. Not rounded with `ordering`. Default: `1s`.'}
                  backoffMax: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Longest delay between attempts, e.g. `5m`. Default: `5m`.'}
                  timeout: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Timeout of one attempt, at most 10m. If the Connector''s timeout is shorter, that applies. Default: `15s`.'}
              ordering:
                type: object
                description: |-
                  Delivers documents with the same key to each destination one at a time, in the order in which they were accepted. Different keys are
                  delivered in parallel. A failing document blocks later ones with its key until it is delivered or given up on. Default: no ordering.
                required: [keyExpression]
                properties:
                  keyExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the canonical document that returns its key, e.g. `shipmentNumber`. It must not look up a ReferenceTable. A document without a key becomes a dead letter.'}
              state:
                type: string
                enum: [Running, Paused, Stopped]
                description: |-
                  Running: receives and delivers. Paused: receives and queues, but does not deliver. Stopped: neither receives nor delivers; queued documents
                  are kept. To stop it manually, create a Hold, which GitOps tools do not revert. Default: Running.
              deletionPolicy:
                type: string
                enum: [Retain, Delete]
                description: |-
                  What happens to the queues when the Integration is deleted. Retain: they are kept until empty. Delete: they are deleted with their messages.
                  Default: Retain.
              brokerRef:
                type: object
                description: 'Broker that carries the documents. Default: the Broker named `default`.'
                required: [name]
                properties:
                  name: {type: string, minLength: 1, maxLength: 63, description: Name of the Broker.}
                  namespace: {type: string, minLength: 1, maxLength: 63, description: 'Namespace of the Broker, whose allowedNamespaces must admit this one. Default: this namespace.'}
              runtimePoolRef:
                type: object
                description: 'RuntimePool in this namespace whose pods route and deliver this Integration''s documents and read its source connector. Default: the default pool.'
                required: [name]
                properties:
                  name: {type: string, minLength: 1, maxLength: 40, description: Name of the RuntimePool.}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              secrets: {type: array, maxItems: 64, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 512, description: 'Name and version.'}, description: 'Referenced Secrets that runtimes have read, with the version in use, e.g. `erp (version 4711)`. After a rotation, the new version appears when the Secret is next used.'}
              impact: {type: string, maxLength: 512, description: 'Documents that are waiting or have failed, e.g. `12 purchase orders of 3 partners wait, oldest 40 min`. Absent if there are none. Rounded, and updated at most once a minute.'}
              summary:
                type: object
                description: What `kubectl get` shows. Changes with the spec and with Holds only.
                properties:
                  state: {type: string, maxLength: 32, description: 'State in effect: Running, Paused, Stopped, or Held where a Hold applies.'}
                  source: {type: string, maxLength: 256, description: 'Where documents come from, e.g. `http /orders` or `partners ship-notice-v1`.'}
                  destinations: {type: string, maxLength: 1024, description: 'Names of the destinations, e.g. `erp,wms`.'}
              plan:
                type: object
                description: The active plan. It may come from an earlier generation while the latest one is invalid.
                properties:
                  hash: {type: string, maxLength: 64, description: Content hash of the plan.}
                  generation: {type: integer, format: int64, description: Generation of the spec that the plan was made from.}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Conflicted, Programmed, Running, Degraded and their summary Ready.'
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
