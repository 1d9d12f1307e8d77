{{- /* The objects that the operator creates in each namespace. They must have no namespace, and no names that depend on one. */}}
{{- define "crossdock.poolLabels" -}}
app.kubernetes.io/name: crossdock
app.kubernetes.io/component: {{ . }}
{{- end }}

{{- define "crossdock.pool" -}}
{{- $image := .Values.runtime.image | default (include "crossdock.image" .) -}}
apiVersion: v1
kind: ServiceAccount
metadata: {name: crossdock-runtime}
{{- include "crossdock.pullSecrets" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
# Named after the release: a roleRef cannot be changed, and a namespace may pass from one release to another.
metadata: {name: {{ include "crossdock.fullname" . }}-runtime}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ include "crossdock.fullname" . }}-runtime}
subjects:
- {kind: ServiceAccount, name: crossdock-runtime}
---
apiVersion: v1
kind: Service
metadata:
  name: crossdock-http
  {{- with .Values.runtime.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.runtime.service.type }}
  {{- if ne .Values.runtime.service.type "ClusterIP" }}
  # Keeps the client's address. Otherwise clients appear to come from a node, whose X-Forwarded-For is trusted.
  externalTrafficPolicy: Local
  {{- end }}
  selector:
    {{- include "crossdock.poolLabels" "runtime" | nindent 4 }}
  ports:
  - {name: http, port: {{ .Values.runtime.service.port }}, targetPort: http, protocol: TCP}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: crossdock-runtime
  labels:
    {{- include "crossdock.poolLabels" "runtime" | nindent 4 }}
spec:
  {{- if not (kindIs "invalid" .Values.runtime.replicas) }}
  replicas: {{ .Values.runtime.replicas }}
  {{- end }}
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector:
    matchLabels:
      {{- include "crossdock.poolLabels" "runtime" | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "crossdock.poolLabels" "runtime" | nindent 8 }}
        {{- with .Values.runtime.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.caBundle }}
      annotations: {crossdock.dev/ca-bundle: {{ . | quote }}}
      {{- end }}
    spec:
      serviceAccountName: crossdock-runtime
      terminationGracePeriodSeconds: {{ add .Values.runtime.graceSeconds 15 }}
      securityContext:
        {{- include "crossdock.podSecurity" . | nindent 8 }}
      containers:
      - name: runtime
        image: {{ $image }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args: [runtime, --grace, {{ .Values.runtime.graceSeconds | quote }}]
        # Puts the last log lines of a failed container in the pod's status, from where they reach the Integration's status.
        terminationMessagePolicy: FallbackToLogsOnError
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: CROSSDOCK_DATABASE, valueFrom: {secretKeyRef: {name: crossdock-database, key: url}}}
        {{- with .Values.tracing }}
        {{- if .endpoint }}
        - {name: OTEL_EXPORTER_OTLP_ENDPOINT, value: {{ .endpoint | quote }}}
        - {name: OTEL_TRACES_SAMPLER, value: {{ .sampler }}}
        - {name: OTEL_TRACES_SAMPLER_ARG, value: {{ .samplerArgument | quote }}}
        {{- end }}
        {{- end }}
        {{- include "crossdock.caEnv" . | nindent 8 }}
        {{- $names := list }}
        {{- range .Values.runtime.env }}{{ $names = append $names .name }}{{ end }}
        {{- if not (has "NODE_OPTIONS" $names) }}
        # Node would size its young generation by the memory limit: too small at 512 Mi, and wastefully large from 2 Gi.
        - {name: NODE_OPTIONS, value: --max-semi-space-size=32}
        {{- end }}
        {{- with .Values.runtime.env }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        ports:
        - {name: http, containerPort: 8080}
        - {name: admin, containerPort: 8081}
        livenessProbe: {httpGet: {path: /healthz, port: admin}, periodSeconds: 10, failureThreshold: 6, timeoutSeconds: 5}
        readinessProbe: {httpGet: {path: /readyz, port: admin}, periodSeconds: 2, failureThreshold: 3, timeoutSeconds: 2}
        resources:
          {{- toYaml .Values.runtime.resources | nindent 10 }}
        securityContext:
          {{- include "crossdock.containerSecurity" . | nindent 10 }}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- include "crossdock.caMount" . | nindent 8 }}
        {{- with .Values.runtime.volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
      - {name: tmp, emptyDir: {}}
      {{- include "crossdock.caVolume" . | nindent 6 }}
      {{- with .Values.runtime.volumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            {{- include "crossdock.poolLabels" "runtime" | nindent 12 }}
      {{- include "crossdock.placement" .Values.runtime | nindent 6 }}
{{- if .Values.podDisruptionBudgets.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: crossdock-runtime}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "crossdock.poolLabels" "runtime" | nindent 6 }}
{{- end }}
{{- if .Values.tracker.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: crossdock-console
  {{- with .Values.tracker.console.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.tracker.console.service.type }}
  {{- if ne .Values.tracker.console.service.type "ClusterIP" }}
  # Keeps the client's address. Otherwise clients appear to come from a node, whose X-Forwarded-For is trusted.
  externalTrafficPolicy: Local
  {{- end }}
  # A tracker is not ready while its broker or database is down, but its console still reports the outage and serves the runbooks.
  publishNotReadyAddresses: true
  selector:
    {{- include "crossdock.poolLabels" "tracker" | nindent 4 }}
  ports:
  - {name: http, port: {{ .Values.tracker.console.service.port }}, targetPort: console, protocol: TCP}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: crossdock-tracker
  labels:
    {{- include "crossdock.poolLabels" "tracker" | nindent 4 }}
spec:
  # Only the tracker that holds the stream position writes. A second one would wait, or fold by the rules of another version.
  replicas: 1
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector:
    matchLabels:
      {{- include "crossdock.poolLabels" "tracker" | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "crossdock.poolLabels" "tracker" | nindent 8 }}
        {{- with .Values.runtime.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.caBundle }}
      annotations: {crossdock.dev/ca-bundle: {{ . | quote }}}
      {{- end }}
    spec:
      serviceAccountName: crossdock-runtime
      securityContext:
        {{- include "crossdock.podSecurity" . | nindent 8 }}
      containers:
      - name: tracker
        image: {{ $image }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args: [tracker]
        env:
        - {name: CROSSDOCK_NAMESPACES, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: CROSSDOCK_DATABASE, valueFrom: {secretKeyRef: {name: crossdock-database, key: url}}}
        - {name: CROSSDOCK_TRACKER_SCHEMA, valueFrom: {secretKeyRef: {name: crossdock-database, key: trackerSchema, optional: true}}}
        # Under a memory limit of 512 Mi, Node shrinks its young generation to 1 MB, and folding takes 50% more CPU.
        - {name: NODE_OPTIONS, value: --max-semi-space-size=16}
        {{- include "crossdock.caEnv" . | nindent 8 }}
        ports:
        - {name: admin, containerPort: 8083}
        - {name: console, containerPort: 8084}
        livenessProbe: {httpGet: {path: /healthz, port: admin}, periodSeconds: 10, failureThreshold: 6, timeoutSeconds: 5}
        readinessProbe: {httpGet: {path: /readyz, port: admin}, periodSeconds: 5, timeoutSeconds: 2}
        resources:
          {{- toYaml .Values.tracker.resources | nindent 10 }}
        securityContext:
          {{- include "crossdock.containerSecurity" . | nindent 10 }}
        {{- if .Values.caBundle }}
        volumeMounts:
        {{- include "crossdock.caMount" . | nindent 8 }}
        {{- end }}
      {{- if .Values.caBundle }}
      volumes:
      {{- include "crossdock.caVolume" . | nindent 6 }}
      {{- end }}
      {{- include "crossdock.placement" .Values.runtime | nindent 6 }}
{{- end }}
{{- if .Values.networkPolicies.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: crossdock}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: crossdock}, matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [runtime, runtime-pool, tracker]}]}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: 8080}, {port: 8084}]
  - ports: [{port: 8081}, {port: 8083}]
    from:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ .Release.Namespace }}}}
    - namespaceSelector:
        {{- toYaml .Values.networkPolicies.metricsNamespaceSelector | nindent 8 }}
{{- end }}
{{- end }}
