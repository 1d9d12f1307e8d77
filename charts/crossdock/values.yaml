image:
  # Image for the operator, runtimes and trackers.
  repository: crossdock
  # Default: the chart's appVersion.
  tag: ""
  # Image digest (sha256:…). Takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
# Image pull Secrets, as plain names or in pod syntax (`name: registry`). Each must exist in the release namespace
# and in every namespace that runs runtimes; they are not copied.
imagePullSecrets: []

# PEM bundle of CAs that all pods trust in addition to the public ones, such as those of your PostgreSQL and of systems that connectors call.
# Set it with --set-file caBundle=ca.pem.
caBundle: ""

crds:
  # Set to false if the CustomResourceDefinitions are installed separately beforehand, for example by another release of this chart.
  install: true

# Namespaces that the operator watches. Empty: all.
watchNamespaces: []

operator:
  # One replica is the leader; the others are on standby.
  replicas: 2
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    # Enough for about 10,000 resources.
    limits: {memory: 1536Mi}
  service:
    # Annotations of the operator's metrics Service.
    annotations: {}
  # Additional pod labels.
  podLabels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""

# The runtime deployed in each namespace that has resources to run. Changing a value here rolls the pods in all namespaces.
runtime:
  # Set to null to let your own autoscaler scale each namespace's Deployment crossdock-runtime. The current count stays until the autoscaler changes it.
  replicas: 2
  # Pod image including its tag, such as registry.example.com/crossdock:1.0.0. Empty: the operator's image. Pin it to upgrade only the operator.
  image: ""
  # Seconds that a terminating pod has to finish in-flight work.
  graceSeconds: 20
  resources:
    requests: {cpu: 100m, memory: 192Mi}
    limits: {memory: 768Mi}
  service:
    # Type of the Service crossdock-http, which receives requests from partners and systems.
    type: ClusterIP
    port: 80
    # Service annotations, for example to configure a cloud load balancer.
    annotations: {}
  # Additional pod volumes, for directory connectors.
  volumes: []
  volumeMounts: []
  # Additional environment variables.
  env: []
  # Additional labels for runtime and tracker pods.
  podLabels: {}
  # Scheduling of runtime and tracker pods.
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""

# OpenTelemetry tracing of documents from the sender to the external system. See docs/guides/tracing.md.
tracing:
  # OTLP/HTTP endpoint, such as http://otel-collector.monitoring:4318. Empty: tracing is off and has no overhead.
  endpoint: ""
  # OTEL_TRACES_SAMPLER: parentbased_always_on, parentbased_traceidratio, traceidratio, always_on, always_off, etc.
  sampler: parentbased_traceidratio
  # OTEL_TRACES_SAMPLER_ARG: the fraction of documents to trace, from 0 to 1.
  samplerArgument: "0.1"

tracker:
  # The tracker records the outcome of each document from the journal. Without it, documents still flow but are not tracked.
  enabled: true
  console:
    # The Service crossdock-console, which serves the console and its API. Put an Ingress with TLS in front of it; logins are in the Secret crossdock-console.
    service:
      type: ClusterIP
      port: 80
      annotations: {}
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 512Mi}

database:
  # Secret in the release namespace with the URL of your PostgreSQL. Required unless trial.postgresql is enabled.
  secretName: ""
  # Key in the Secret that holds postgres://user:password@host:port/database, with ?sslmode=verify-full for TLS.
  secretKey: url
  # PerNamespace: each namespace gets its own role and schemas; the user in the URL needs CREATEROLE, and CREATE on the database.
  # Shared: all namespaces connect as that user, each with its own schemas.
  roles: PerNamespace

podDisruptionBudgets:
  enabled: true

networkPolicies:
  # Restricts the admin ports of runtimes and trackers to the operator and the namespaces in metricsNamespaceSelector. Their HTTP port is open to all.
  enabled: true
  # Label selector of namespaces that may scrape metrics.
  metricsNamespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}

serviceMonitors:
  # Creates a ServiceMonitor for the operator and a PodMonitor for the other pods. Requires the Prometheus Operator.
  enabled: false
  interval: 30s
  labels: {}

prometheusRules:
  # Creates alerting rules. Requires the Prometheus Operator.
  enabled: false
  labels: {}
  # URL of the runbook page. Alerts link to it with `#` and their name in lower case. Every console serves it at https://YOUR-CONSOLE/runbooks.html. Empty: alerts have no link.
  runbookUrl: ""

dashboards:
  # Creates dashboards as ConfigMaps for Grafana's sidecar.
  enabled: false
  labels: {grafana_dashboard: "1"}

# Single-node RabbitMQ and PostgreSQL for evaluation. Not for production: they are never upgraded, backed up or clustered.
trial:
  rabbitmq:
    enabled: false
    image: rabbitmq:4-management
    persistence:
      enabled: true
      size: 2Gi
      # Empty: the cluster's default.
      storageClassName: ""
    resources:
      requests: {cpu: 100m, memory: 256Mi}
      limits: {memory: 1Gi}
  postgresql:
    enabled: false
    image: postgres:18
    persistence:
      enabled: true
      size: 2Gi
      # Empty: the cluster's default.
      storageClassName: ""
    resources:
      requests: {cpu: 100m, memory: 128Mi}
      limits: {memory: 512Mi}
