{{- define "crossdock.fullname" -}}
{{- if contains "crossdock" .Release.Name }}{{ .Release.Name | trunc 40 | trimSuffix "-" }}{{ else }}{{ printf "%s-crossdock" .Release.Name | trunc 40 | trimSuffix "-" }}{{ end }}
{{- end }}

{{- define "crossdock.selector" -}}
app.kubernetes.io/name: crossdock
app.kubernetes.io/instance: {{ .root.Release.Name }}
app.kubernetes.io/component: {{ .component }}
{{- end }}

{{- define "crossdock.labels" -}}
{{ include "crossdock.selector" . }}
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .root.Chart.Name .root.Chart.Version }}
{{- end }}

{{- define "crossdock.image" -}}
{{- with .Values.image }}
{{- if .digest }}{{ .repository }}@{{ .digest }}{{ else }}{{ .repository }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end }}
{{- end }}

{{- define "crossdock.pullSecrets" -}}
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
{{- range . }}
- name: {{ if kindIs "string" . }}{{ . }}{{ else }}{{ .name }}{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Pod scheduling fields, from .Values.operator or .Values.runtime. */}}
{{- define "crossdock.placement" -}}
{{- range $name := list "nodeSelector" "tolerations" "affinity" }}
{{- with get $ $name }}
{{ $name }}:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
{{- with .priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- end }}

{{- /* Complies with the restricted Pod Security Standard. */}}
{{- define "crossdock.podSecurity" -}}
runAsNonRoot: true
seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "crossdock.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: {drop: [ALL]}
{{- end }}

{{- /* Mounts caBundle as a file from a pod annotation, so that no namespace needs a separate object for it. */}}
{{- define "crossdock.caVolume" -}}
{{- if .Values.caBundle -}}
- name: ca
  downwardAPI:
    items: [{path: ca.crt, fieldRef: {fieldPath: "metadata.annotations['crossdock.dev/ca-bundle']"}}]
{{- end }}
{{- end }}

{{- define "crossdock.caMount" -}}
{{- if .Values.caBundle -}}
- {name: ca, mountPath: /etc/crossdock/ca, readOnly: true}
{{- end }}
{{- end }}

{{- define "crossdock.caEnv" -}}
{{- if .Values.caBundle -}}
- {name: NODE_EXTRA_CA_CERTS, value: /etc/crossdock/ca/ca.crt}
{{- end }}
{{- end }}

{{- define "crossdock.databaseSecret" -}}
{{- if .Values.database.secretName }}{{ .Values.database.secretName }}
{{- else if .Values.trial.postgresql.enabled }}{{ include "crossdock.fullname" . }}-postgresql
{{- else }}{{ fail "no PostgreSQL: set database.secretName to a Secret in the release namespace with the key url (postgres://user:password@host:port/database), or set trial.postgresql.enabled=true for an evaluation" }}
{{- end }}
{{- end }}

{{- /* Reuses the password in the existing Secret, or generates one. */}}
{{- define "crossdock.password" -}}
{{- $there := lookup "v1" "Secret" .root.Release.Namespace .name }}
{{- if and $there $there.data $there.data.password }}{{ $there.data.password | b64dec }}{{ else }}{{ randAlphaNum 24 }}{{ end }}
{{- end }}
