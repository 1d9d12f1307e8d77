{{- include "crossdock.checks" . }}
{{- $name := printf "%s-operator" (include "crossdock.fullname" .) }}
{{- $who := dict "root" . "component" "operator" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "crossdock.fullname" . }}-pool
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
data:
  pool.yaml: |
    {{- include "crossdock.pool" . | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
spec:
  replicas: {{ .Values.operator.replicas }}
  selector:
    matchLabels:
      {{- include "crossdock.selector" $who | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "crossdock.selector" $who | nindent 8 }}
        {{- with .Values.operator.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        checksum/pool: {{ include "crossdock.pool" . | sha256sum }}
        {{- with .Values.caBundle }}
        crossdock.dev/ca-bundle: {{ . | quote }}
        {{- end }}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "crossdock.pullSecrets" . | nindent 6 }}
      securityContext:
        {{- include "crossdock.podSecurity" . | nindent 8 }}
      containers:
      - name: operator
        image: {{ include "crossdock.image" . }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args:
        - operator
        - --pool-template=/etc/crossdock/pool/pool.yaml
        - --pool-owner={{ include "crossdock.fullname" . }}-runtime
        - --database=/etc/crossdock/database
        - --database-roles={{ .Values.database.roles }}
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        # A reconcile allocates short-lived objects, so a larger young generation would only waste memory (docs/guides/sizing.md).
        - {name: NODE_OPTIONS, value: --max-semi-space-size=8}
        {{- with .Values.watchNamespaces }}
        - {name: CROSSDOCK_NAMESPACES, value: {{ join "," . | quote }}}
        {{- end }}
        {{- include "crossdock.caEnv" . | nindent 8 }}
        ports:
        - {name: metrics, containerPort: 8080}
        livenessProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 10, failureThreshold: 6, timeoutSeconds: 5}
        readinessProbe: {httpGet: {path: /readyz, port: metrics}, periodSeconds: 2, timeoutSeconds: 2}
        resources:
          {{- toYaml .Values.operator.resources | nindent 10 }}
        securityContext:
          {{- include "crossdock.containerSecurity" . | nindent 10 }}
        volumeMounts:
        - {name: pool, mountPath: /etc/crossdock/pool, readOnly: true}
        - {name: database, mountPath: /etc/crossdock/database, readOnly: true}
        {{- include "crossdock.caMount" . | nindent 8 }}
      volumes:
      - name: pool
        configMap: {name: {{ include "crossdock.fullname" . }}-pool}
      - name: database
        secret:
          secretName: {{ include "crossdock.databaseSecret" . }}
          items: [{key: {{ .Values.database.secretKey }}, path: url}]
      {{- include "crossdock.caVolume" . | nindent 6 }}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            {{- include "crossdock.selector" $who | nindent 12 }}
      {{- include "crossdock.placement" .Values.operator | nindent 6 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
  {{- with .Values.operator.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    {{- include "crossdock.selector" $who | nindent 4 }}
  ports:
  - {name: metrics, port: 8080, targetPort: metrics}
{{- if and .Values.podDisruptionBudgets.enabled (gt (int .Values.operator.replicas) 1) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "crossdock.selector" $who | nindent 6 }}
{{- end }}
{{- if .Values.networkPolicies.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "crossdock.selector" $who | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: 8080}]
    from:
    - podSelector: {}
    - namespaceSelector:
        {{- toYaml .Values.networkPolicies.metricsNamespaceSelector | nindent 8 }}
{{- end }}
