apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: replays.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: Replay, listKind: ReplayList, plural: replays, singular: replay, shortNames: [rpl], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: 'Whether the replay finished without failures'}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Mode, type: string, jsonPath: .status.mode, description: 'DryRun reports what would happen, Run sends'}
    - {name: Selected, type: integer, jsonPath: .status.selected, description: Number of selected documents}
    - {name: Done, type: integer, jsonPath: .status.done, description: 'Documents sent that have not failed'}
    - {name: Failed, type: integer, jsonPath: .status.failed, description: 'Could not be sent, or failed again'}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: 'A Replay sends documents again: dead letters to where they failed, and delivered documents from the archive through their integration. Like a Job, it runs once and its request is immutable. Idempotency keys are preserved, so a system that honors them sees no duplicate effect. Create it manually, not from Git.'
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `Replay`.}
          metadata: {type: object}
          spec:
            type: object
            description: Which documents to replay, why, how fast, and who requested it. Only state and approvals can change after creation.
            required: [reason, requestedBy, selector]
            x-kubernetes-validations:
            - rule: self.reason == oldSelf.reason && self.requestedBy == oldSelf.requestedBy && self.selector == oldSelf.selector && has(self.mode) == has(oldSelf.mode) && (!has(self.mode) || self.mode == oldSelf.mode) && has(self.ratePerSecond) == has(oldSelf.ratePerSecond) && (!has(self.ratePerSecond) || self.ratePerSecond == oldSelf.ratePerSecond) && has(self.limit) == has(oldSelf.limit) && (!has(self.limit) || self.limit == oldSelf.limit) && has(self.ttlAfterFinished) == has(oldSelf.ttlAfterFinished) && (!has(self.ttlAfterFinished) || self.ttlAfterFinished == oldSelf.ttlAfterFinished)
              message: 'only state and approvals can be changed: for anything else, create a new Replay'
            - rule: '!has(oldSelf.state) || oldSelf.state != "Cancelled" || (has(self.state) && self.state == "Cancelled")'
              message: 'a cancelled Replay cannot be resumed: create a new one'
            - rule: '!has(oldSelf.approvals) || oldSelf.approvals.all(x, has(self.approvals) && self.approvals.exists(y, y.by == x.by))'
              message: approvals can be added but not removed
            - rule: '!has(self.approvals) || self.approvals.all(x, x.by != self.requestedBy)'
              message: 'the requester cannot approve a Replay: another person must'
            properties:
              reason: {type: string, minLength: 1, maxLength: 512, description: 'Human-readable reason, e.g. `ERP outage of 20 November, INC-4711`. Recorded in the journal of every document that is sent, and in the audit log.'}
              requestedBy: {type: string, minLength: 1, maxLength: 128, description: 'The requester, as recorded in the audit log.'}
              mode: {type: string, enum: [DryRun, Run], description: 'DryRun: selects documents and reports what would happen to each. Run: sends them. Default: DryRun.'}
              selector:
                type: object
                description: Selects the documents. All specified criteria must match.
                x-kubernetes-validations:
                - rule: has(self.integration) || has(self.destination) || has(self.deadLetters) || has(self.partner) || has(self.documentType) || has(self.keys) || has(self.mappingVersion)
                  message: 'the selector is empty: name integration, deadLetters, partner, documentType, keys or mappingVersion'
                - rule: '!has(self.destination) || has(self.integration)'
                  message: 'destination needs an integration: add integration'
                - rule: '!has(self.since) || !has(self.until) || timestamp(self.since) < timestamp(self.until)'
                  message: since must be before until
                properties:
                  integration: {type: string, minLength: 1, maxLength: 63, description: 'Name of the Integration where documents failed, or that delivered them.'}
                  destination: {type: string, minLength: 1, maxLength: 63, description: 'Name of one destination of that Integration. Default: all.'}
                  deadLetters:
                    type: object
                    description: 'Selects dead or parked letters; `{}` selects all dead letters that match the other fields. If unset, delivered documents are selected from the archive.'
                    properties:
                      state: {type: string, enum: [DeadLettered, Parked], description: 'Whether to select dead letters or parked ones. Default: DeadLettered.'}
                      class: {type: string, minLength: 1, maxLength: 63, description: 'Error class, e.g. `DeliveryFailed`.'}
                      code: {type: string, minLength: 1, maxLength: 128, description: 'Code of the error, e.g. `http.503`.'}
                      fingerprint: {type: string, maxLength: 12, pattern: '^[0-9a-f]{12}$', description: 'Fingerprint of a group of letters with the same cause and location, as shown by `crossdock dlq groups`.'}
                  partner: {type: string, minLength: 1, maxLength: 63, description: 'Name of the Partner that sent the documents, or that they went to.'}
                  documentType: {type: string, minLength: 1, maxLength: 80, description: 'Event type, e.g. `ship-notice.v1`.'}
                  keys:
                    type: array
                    minItems: 1
                    maxItems: 500
                    description: 'Values of any business key, e.g. order numbers.'
                    x-kubernetes-list-type: set
                    items: {type: string, minLength: 1, maxLength: 200, description: 'A value, e.g. `PO-1001`.'}
                  mappingVersion:
                    type: object
                    description: 'Selects documents that a given version of a Mapping produced for a destination or a partner. `crossdock replay versions` lists the versions.'
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 63, description: Name of the Mapping.}
                      hash: {type: string, maxLength: 64, pattern: '^[0-9a-f]{8,64}$', description: 'Version of the Mapping, or a prefix of it. Default: every version.'}
                  since: {type: string, maxLength: 64, pattern: '^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$', description: 'Failed or delivered at this time (RFC 3339) or later.'}
                  until: {type: string, maxLength: 64, pattern: '^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$', description: Failed or delivered before this time (RFC 3339).}
              ratePerSecond: {type: integer, minimum: 1, maximum: 1000, description: 'Maximum number of documents sent per second. Default: 20.'}
              limit: {type: integer, minimum: 0, maximum: 1000, description: 'Maximum number of documents to replay without approval. If more are selected, another person must approve first. Default: 100.'}
              approvals:
                type: array
                maxItems: 8
                description: Approvals, required if more documents are selected than `limit`. The requester cannot approve.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [by]
                items:
                  type: object
                  description: One approval.
                  required: [by]
                  properties:
                    by: {type: string, minLength: 1, maxLength: 128, description: The approver.}
                    comment: {type: string, maxLength: 512, description: 'The approver''s comment.'}
              state: {type: string, enum: [Active, Cancelled], description: 'Cancelled: stops sending; documents already sent are not recalled. Deleting the Replay has the same effect. Default: Active.'}
              ttlAfterFinished: {type: string, maxLength: 16, pattern: '^[0-9]{1,9}(ms|s|m|h|d)$', description: 'Time after finishing at which the Replay is deleted, e.g. `7d`. Default: it is kept.'}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              mode: {type: string, maxLength: 16, description: 'Mode in effect: DryRun or Run.'}
              selected: {type: integer, format: int64, description: Number of selected documents.}
              done: {type: integer, format: int64, description: 'Number of documents that were sent and have not failed.'}
              failed: {type: integer, format: int64, description: 'Number of documents that could not be sent, or failed again.'}
              startedAt: {type: string, format: date-time, description: When sending started.}
              finishedAt: {type: string, format: date-time, description: When the Replay finished.}
              failures:
                type: array
                maxItems: 10
                description: Some of the documents that failed. `crossdock replay show` shows all.
                items:
                  type: object
                  description: One failed document.
                  required: [document, destination, message]
                  properties:
                    document: {type: string, maxLength: 512, description: Id of the document.}
                    destination: {type: string, maxLength: 640, description: 'Where the document failed: `<integration>/<destination>`, or empty for intake.'}
                    message: {type: string, maxLength: 1024, description: 'Human-readable cause of the failure.'}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Complete, Failed and their summary Ready.'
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
