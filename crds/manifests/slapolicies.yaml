apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: slapolicies.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: SLAPolicy, listKind: SLAPolicyList, plural: slapolicies, singular: slapolicy, shortNames: [sla], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Process, type: string, jsonPath: .spec.businessProcessRef.name, description: BusinessProcess that the policy applies to}
    - {name: Open, type: integer, jsonPath: .status.open, description: 'Objectives whose deadline is ahead, rounded'}
    - {name: Warning, type: integer, jsonPath: .status.warning, description: 'Open objectives near their deadline, rounded'}
    - {name: Breached, type: integer, jsonPath: .status.breached, description: 'Objectives whose deadline passed and that are not met yet, rounded'}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: 'An SLAPolicy sets deadlines in a business process and defines who is notified when they are missed. A missing document is detected when its deadline passes, even if nothing else happens.'
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `SLAPolicy`.}
          metadata: {type: object}
          spec:
            type: object
            description: Process, partners, objectives and notifications.
            required: [businessProcessRef, objectives]
            properties:
              businessProcessRef:
                type: object
                description: BusinessProcess whose milestones the objectives refer to.
                required: [name]
                properties:
                  name: {type: string, minLength: 1, maxLength: 63, description: Name of the BusinessProcess.}
              partnerSelector:
                type: object
                description: 'Selects the partners whose transactions the policy applies to: the recipient of the order, or the sender of one of its documents. Default: every transaction.'
                required: [matchLabels]
                properties:
                  matchLabels:
                    type: object
                    maxProperties: 16
                    description: Labels that the Partner must have, all with these values.
                    additionalProperties: {type: string, maxLength: 63, description: Value of the label.}
              objectives:
                type: array
                minItems: 1
                maxItems: 16
                description: What must have happened by when.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One objective. It applies to a transaction once `from` is reached or the document in `before` has arrived.
                  required: [name, to]
                  x-kubernetes-validations:
                  - rule: has(self.within) != has(self.before)
                    message: 'an objective needs exactly one of within, before'
                  - rule: has(self.within) == has(self.from)
                    message: 'within is counted from a milestone: set from and within together, or only before'
                  - rule: '!has(self.from) || self.from != self.to'
                    message: 'from and to are the same milestone'
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Name in CamelCase: `ConfirmedInADay`.'}
                    from: {type: string, minLength: 1, maxLength: 63, description: Milestone at which the clock starts.}
                    to: {type: string, minLength: 1, maxLength: 63, description: Milestone that must be reached.}
                    within: {type: string, maxLength: 16, pattern: '^[1-9][0-9]{0,8}(ms|s|m|h|d)$', description: 'Time allowed between `from` and `to`, e.g. `24h`. With clock WorkingTime, both `24h` and `1d` mean 24 working hours.'}
                    before:
                      type: object
                      description: A deadline based on a date in a document. A corrected document moves the deadline.
                      required: [documentTypeRef, field]
                      properties:
                        documentTypeRef:
                          type: object
                          description: Type of the document.
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        field: {type: string, minLength: 1, maxLength: 256, pattern: '^(/([^~/]|~[01])*)+$', description: 'JSON pointer to a date or date-time. If lists yield several, the earliest applies. A date without a time means the start of that day in the calendar''s time zone, unless `day` says otherwise.'}
                        day: {type: string, enum: [Begins, Ends], description: 'Whether a date without a time means the start or the end of that day. With Ends, anything that happens on that day is on time, as for a delivery date. Default: Begins.'}
                        by: {type: string, maxLength: 16, pattern: '^[0-9]{1,9}(ms|s|m|h|d)$', description: 'How long before that date the deadline falls, e.g. `24h`. Default: `0s`.'}
                    clock:
                      type: string
                      enum: [Elapsed, WorkingTime]
                      description: 'Elapsed: every hour counts. WorkingTime: only the working hours of the calendar. Default: Elapsed.'
                    calendar:
                      type: string
                      enum: [Partner, Organization]
                      description: 'Calendar that provides the time zone and working hours. Partner: that of the transaction''s partner, falling back to the Organization''s. Without any calendar, UTC is used and every hour counts. Default: Partner.'
                    warnAt: {type: string, maxLength: 3, pattern: '^[1-9][0-9]?%$', description: 'Percentage of the allowed time after which a warning is raised, e.g. `75%`. Default: no warning.'}
                    severity: {type: string, enum: [Info, Warning, Critical], description: 'Severity of a breach. Default: Warning.'}
              notify:
                type: array
                maxItems: 8
                description: Recipients of notifications. Events within a few seconds are combined into one message. A message that cannot be delivered is retried with the same key.
                items:
                  type: object
                  description: One recipient.
                  required: [connectorRef]
                  x-kubernetes-validations:
                  - rule: '!(has(self.webhook) && has(self.alertmanager)) && !(has(self.webhook) && has(self.mail)) && !(has(self.alertmanager) && has(self.mail))'
                    message: 'a recipient has one channel: set at most one of webhook, alertmanager, mail'
                  properties:
                    connectorRef:
                      type: object
                      description: 'Connector that carries the message: http or mail.'
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the Connector.}
                    events:
                      type: array
                      minItems: 1
                      maxItems: 3
                      description: 'Events to notify about. Warning: a deadline is near. Breach: a deadline has passed. Recovery: a problem reported earlier is over. Default: Breach and Recovery.'
                      x-kubernetes-list-type: set
                      items: {type: string, enum: [Warning, Breach, Recovery], description: Event.}
                    repeatEvery: {type: string, maxLength: 16, pattern: '^[1-9][0-9]{0,8}(s|m|h|d)$', description: 'Interval at which one reminder about all ongoing breaches is sent, e.g. `24h`. Default: no reminders, or `5m` for an Alertmanager.'}
                    webhook:
                      type: object
                      description: 'Posts a JSON object, with the key in `Idempotency-Key`. This is the default for an http connector.'
                      properties:
                        path: {type: string, maxLength: 512, pattern: '^/[^\s?#]*$', description: 'Path appended to the URL of the connector. Default: none.'}
                    alertmanager:
                      type: object
                      description: 'Sends alerts to the Prometheus Alertmanager (API v2): one per objective and partner, firing while a breach (or a warning, if included in `events`) lasts.'
                      properties:
                        path: {type: string, maxLength: 512, pattern: '^/[^\s?#]*$', description: 'Path appended to the URL of the connector. Default: `/api/v2/alerts`.'}
                    mail:
                      type: object
                      description: Sends an email. Required with a mail connector, and not allowed with others.
                      required: [to]
                      properties:
                        to:
                          type: array
                          minItems: 1
                          maxItems: 16
                          description: Recipients of the email.
                          x-kubernetes-list-type: set
                          items: {type: string, minLength: 3, maxLength: 254, pattern: '^[^\s@,;<>]+@[^\s@,;<>]+$', description: 'Address, e.g. `operations@example.com`.'}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              open: {type: integer, format: int64, description: 'Number of objectives whose deadline is still ahead, including those near it. Rounded, and updated at most once a minute.'}
              warning: {type: integer, format: int64, description: 'Number of objectives near their deadline. Rounded, and updated at most once a minute.'}
              breached: {type: integer, format: int64, description: 'Number of unmet objectives whose deadline has passed. Rounded, and updated at most once a minute.'}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Programmed, Running, Degraded and their summary Ready.'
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
