apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: brokers.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: Broker, listKind: BrokerList, plural: brokers, singular: broker, shortNames: [brk], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Version, type: string, jsonPath: .status.version, description: Version reported by RabbitMQ}
    - {name: Vhost, type: string, jsonPath: .status.virtualHost, description: Virtual host in use for this namespace}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: A RabbitMQ that carries the documents of a namespace. The Broker named `default` is used where an Integration names none.
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `Broker`.}
          metadata: {type: object}
          spec:
            type: object
            description: How to reach the broker, and what happens to its data on deletion.
            required: [connection]
            x-kubernetes-validations:
            - rule: has(self.virtualHost) == has(oldSelf.virtualHost) && (!has(self.virtualHost) || self.virtualHost == oldSelf.virtualHost)
              message: 'virtualHost is immutable, because queues cannot move: create another Broker and drain this one'
            - rule: "!has(self.virtualHost) || !has(self.allowedNamespaces) || self.allowedNamespaces.from == 'Same'"
              message: 'a Broker with a fixed virtualHost serves its own namespace only: remove allowedNamespaces or virtualHost'
            properties:
              connection:
                type: object
                description: How to reach the broker. Exactly one of secretRef and rabbitmqClusterRef.
                x-kubernetes-validations:
                - rule: has(self.secretRef) != has(self.rabbitmqClusterRef)
                  message: 'connection needs exactly one of secretRef, rabbitmqClusterRef'
                properties:
                  secretRef:
                    type: object
                    description: |-
                      Secret with the keys `uri` (`amqp://user:password@host:port` or `amqps://…`), `managementUri` (`http://user:password@host:port` or
                      `https://…`) and, for a private CA, `ca.crt` (PEM). The user needs the administrator tag to create virtual hosts and users.
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret in this namespace.}
                  rabbitmqClusterRef:
                    type: object
                    description: |-
                      RabbitmqCluster of the RabbitMQ cluster operator. Its status names the Secret of the default user. With TLS, the CA in `ca.crt` of the
                      Secret `spec.tls.secretName` is trusted.
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253, description: Name of the RabbitmqCluster.}
                      namespace: {type: string, minLength: 1, maxLength: 63, description: 'Namespace of the RabbitmqCluster. One in another namespace must allow this one in its annotation `rabbitmq.com/topology-allowed-namespaces`. Default: this namespace.'}
              virtualHost:
                type: string
                minLength: 1
                maxLength: 127
                pattern: ^[A-Za-z0-9._/-]+$
                description: |-
                  Fixed virtual host. If set, this Broker serves only its own namespace, and no other namespace may use the virtual host. Immutable. Default:
                  one virtual host per namespace, `crossdock.<namespace>`.
              deletionPolicy:
                type: string
                enum: [Retain, Delete]
                description: |-
                  What happens to the virtual host and queues when the Broker is deleted. Retain: they are kept. Delete: they are deleted, except for queues
                  that still hold messages, which are listed in an event. Default: Retain.
              allowedNamespaces:
                type: object
                description: 'Namespaces that may use this Broker; each gets its own virtual host and user. A namespace already served by another shared Broker stays there until its Integrations reference this one. Default: this namespace only.'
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
              version: {type: string, maxLength: 64, description: 'Version last reported by RabbitMQ, e.g. `4.0.5`.'}
              virtualHost: {type: string, maxLength: 255, description: Virtual host in use for this namespace.}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Programmed, Conflicted and their summary Ready.'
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
