apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: runtimepools.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: RuntimePool, listKind: RuntimePoolList, plural: runtimepools, singular: runtimepool, shortNames: [rpool], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Pods, type: integer, jsonPath: .status.replicas, description: Current number of pods}
    - {name: Integrations, type: integer, jsonPath: .status.integrations, description: Integrations that run in the pool}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: |-
          A RuntimePool provides dedicated pods for the integrations that reference it (`spec.runtimePoolRef`), so that their routing and delivery
          neither wait for other integrations nor slow them down. The namespace's default pool needs no resource; it runs all other integrations and
          the partners' channels, and serves HTTP requests.
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 40 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label of at most 40 characters: the pods are named after it'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `RuntimePool`.}
          metadata: {type: object}
          spec:
            type: object
            description: Number, size and placement of the pods.
            x-kubernetes-validations:
            - rule: '!(has(self.replicas) && has(self.autoscaling))'
              message: 'set either replicas or autoscaling, because the autoscaler controls the number of replicas'
            properties:
              replicas: {type: integer, minimum: 0, maximum: 100, description: 'Number of pods; `kubectl scale runtimepool` sets it. Default: 2.'}
              autoscaling:
                type: object
                description: |-
                  Hands the number of pods over to an autoscaler. The operator no longer sets it, and the current number stays until the autoscaler changes
                  it.
                required: [maxReplicas]
                x-kubernetes-validations:
                - rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas'
                  message: minReplicas is greater than maxReplicas
                properties:
                  minReplicas: {type: integer, minimum: 1, maximum: 100, description: 'Minimum number of pods. Default: 1.'}
                  maxReplicas: {type: integer, minimum: 1, maximum: 100, description: Maximum number of pods.}
                  queueDepth:
                    type: object
                    description: |-
                      Scales on the number of messages in the queues of the pool's integrations, including those being processed. The operator creates a KEDA
                      ScaledObject, so KEDA must be installed. If unset, point your own autoscaler at the Deployment `crossdock-runtime-<name>`.
                    required: [messagesPerPod]
                    properties:
                      messagesPerPod: {type: integer, minimum: 1, maximum: 1000000, description: Target number of messages per pod.}
              resources:
                type: object
                description: 'Resource requests and limits of each pod, as Kubernetes quantities. Default: the chart''s values.'
                properties:
                  requests:
                    type: object
                    description: Resources reserved for each pod.
                    properties:
                      cpu: {type: string, minLength: 1, maxLength: 16, pattern: '^[0-9]+(\.[0-9]+)?m?$', description: 'CPU, e.g. `500m`.'}
                      memory: {type: string, minLength: 1, maxLength: 16, pattern: '^[0-9]+(\.[0-9]+)?(Ki|Mi|Gi|k|M|G)?$', description: 'Memory, e.g. `256Mi`.'}
                  limits:
                    type: object
                    description: Maximum resources of each pod. A pod that exceeds its memory limit is killed.
                    properties:
                      cpu: {type: string, minLength: 1, maxLength: 16, pattern: '^[0-9]+(\.[0-9]+)?m?$', description: 'CPU, e.g. `2`.'}
                      memory: {type: string, minLength: 1, maxLength: 16, pattern: '^[0-9]+(\.[0-9]+)?(Ki|Mi|Gi|k|M|G)?$', description: 'Memory, e.g. `1Gi`.'}
              maxUnavailable: {type: integer, minimum: 1, maximum: 100, description: 'Number of pods that may be unavailable at once while nodes are drained (PodDisruptionBudget). Default: 1.'}
              spreadOver:
                type: array
                maxItems: 4
                x-kubernetes-list-type: set
                description: 'Node labels (topology keys) across whose values the pods are spread as evenly as possible. Default: `kubernetes.io/hostname`.'
                items: {type: string, minLength: 1, maxLength: 253, pattern: '^[a-zA-Z0-9]([-._a-zA-Z0-9]*[a-zA-Z0-9])?(/[a-zA-Z0-9]([-._a-zA-Z0-9]*[a-zA-Z0-9])?)?$', description: 'A key, e.g. `topology.kubernetes.io/zone`.'}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              replicas: {type: integer, format: int32, description: Current number of pods.}
              selector: {type: string, maxLength: 256, description: 'Label selector of the pods, for autoscalers.'}
              integrations: {type: integer, format: int32, description: Integrations that run in the pool.}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Running and their summary Ready.'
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
