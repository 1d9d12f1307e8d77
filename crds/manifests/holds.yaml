apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: holds.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: Hold, listKind: HoldList, plural: holds, singular: hold, shortNames: [hld], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Kind, type: string, jsonPath: .spec.targetRef.kind, description: Kind that is held}
    - {name: Target, type: string, jsonPath: .spec.targetRef.name, description: What is held}
    - {name: Direction, type: string, jsonPath: .status.direction, description: Direction that is held}
    - {name: Until, type: string, jsonPath: .spec.until, description: When the hold expires}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: A Hold stops its target until the Hold is deleted or expires. It is created from the console or the CLI rather than from Git, so GitOps tools do not revert it.
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `Hold`.}
          metadata: {type: object}
          spec:
            type: object
            description: What is held, why, and until when.
            required: [targetRef, reason]
            properties:
              targetRef:
                type: object
                description: What is held.
                required: [kind, name]
                properties:
                  kind: {type: string, enum: [Integration, Partner, Connector], description: Kind of the resource.}
                  name: {type: string, minLength: 1, maxLength: 63, pattern: '^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$', description: 'Name of the resource, or `*` for all of that kind.'}
              direction:
                type: string
                enum: [Inbound, Outbound, Both]
                description: 'Inbound: nothing is received. HTTP senders get 503 with Retry-After, and files stay where they are; if a Partner shares its channel with others, its files are picked up and wait. An Integration whose source is partners or events has no inbound side to hold. Outbound: nothing is delivered, and documents wait in their queue. Default: Both.'
              reason: {type: string, minLength: 1, maxLength: 512, description: 'Human-readable reason, e.g. `ERP down for maintenance, CHG-0815`.'}
              until: {type: string, maxLength: 64, pattern: '^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$', description: 'Time (RFC 3339) at which the Hold expires, e.g. `2026-11-24T06:00:00Z`. Default: it lasts until it is deleted.'}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              direction: {type: string, maxLength: 16, description: 'Direction in effect: Inbound, Outbound or Both.'}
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
