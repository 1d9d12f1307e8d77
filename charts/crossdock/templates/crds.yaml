{{- /* These are templates because Helm never upgrades the files in crds/. They are kept on uninstall, since deleting a CRD deletes all its resources. */}}
{{- if .Values.crds.install }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
---
{{ $.Files.Get $path | replace "\nmetadata:\n" (printf "\nmetadata:\n  annotations: {helm.sh/resource-policy: keep}\n  labels: {app.kubernetes.io/name: crossdock, app.kubernetes.io/version: %q}\n" $.Chart.AppVersion) }}
{{- end }}
{{- end }}
