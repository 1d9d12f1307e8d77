{{- $full := include "crossdock.fullname" . }}
{{- if .Values.serviceMonitors.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $full }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" (dict "root" . "component" "operator") | nindent 4 }}
    {{- with .Values.serviceMonitors.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "crossdock.selector" (dict "root" . "component" "operator") | nindent 6 }}
  endpoints:
  # Queue metrics keep the namespace label of their queue.
  - {port: metrics, interval: {{ .Values.serviceMonitors.interval }}, honorLabels: true}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $full }}-pools
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" (dict "root" . "component" "runtime") | nindent 4 }}
    {{- with .Values.serviceMonitors.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  namespaceSelector: {any: true}
  selector:
    matchLabels: {app.kubernetes.io/name: crossdock}
    matchExpressions:
    - {key: app.kubernetes.io/component, operator: In, values: [runtime, runtime-pool, tracker]}
  podMetricsEndpoints:
  - {port: admin, interval: {{ .Values.serviceMonitors.interval }}}
{{- end }}
{{- if .Values.prometheusRules.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $full }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" (dict "root" . "component" "operator") | nindent 4 }}
    {{- with .Values.prometheusRules.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- $alerts := .Files.Get "files/alerts.yaml" }}
  {{- with .Values.prometheusRules.runbookUrl }}
  {{- $alerts | replace "runbook_url: docs/guides/operations.md" (printf "runbook_url: %s" .) | nindent 2 }}
  {{- else }}
  {{- regexReplaceAll " +runbook_url: .*\n" $alerts "" | nindent 2 }}
  {{- end }}
{{- end }}
{{- if .Values.dashboards.enabled }}
{{- range $path, $_ := .Files.Glob "files/dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $full }}-dashboard-{{ base $path | trimSuffix ".json" }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "crossdock.labels" (dict "root" $ "component" "operator") | nindent 4 }}
    {{- toYaml $.Values.dashboards.labels | nindent 4 }}
data:
  crossdock-{{ base $path }}: |
    {{- $.Files.Get $path | nindent 4 }}
{{- end }}
{{- end }}
