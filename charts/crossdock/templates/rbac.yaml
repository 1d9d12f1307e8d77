{{- /* The rules, with a reason for each, are in operator/manifests/rbac.yaml. */}}
{{- define "crossdock.rules" -}}
{{- range splitList "\n---\n" (.root.Files.Get "files/rbac.yaml") }}
{{- $object := fromYaml . }}
{{- if and (eq $object.kind "ClusterRole") (eq $object.metadata.name $.role) }}
{{- toYaml $object.rules }}
{{- end }}
{{- end }}
{{- end }}
{{- $full := include "crossdock.fullname" . }}
{{- $name := printf "%s-operator" $full }}
{{- $who := dict "root" . "component" "operator" }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
rules:
  {{- include "crossdock.rules" (dict "root" . "role" "crossdock-operator") | replace "- crossdock-runtime" (printf "- %s-runtime" $full) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}}
subjects:
- {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }}}
---
# The leader election Lease, in the operator's own namespace only.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-lease
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-lease
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-lease}
subjects:
- {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }}}
---
# Bound by a RoleBinding in each namespace that has a runtime, to that namespace's service account, and never by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $full }}-runtime
  labels:
    {{- include "crossdock.labels" (dict "root" . "component" "runtime") | nindent 4 }}
rules:
  {{- include "crossdock.rules" (dict "root" . "role" "crossdock-runtime") | nindent 2 }}
