{{- /* Fails before anything is written if the release would not work. Checks that query the cluster have no effect in `helm template`. */}}
{{- define "crossdock.checks" -}}
{{- range .Values.runtime.env }}
{{- if and $.Values.caBundle (eq .name "NODE_EXTRA_CA_CERTS") }}
{{- fail "caBundle sets NODE_EXTRA_CA_CERTS, which runtime.env also sets: put all CA certificates into caBundle" }}
{{- end }}
{{- end }}
{{- $own := .Values.watchNamespaces }}
{{- if .Values.operator.replicas }}
{{- range (lookup "apps/v1" "Deployment" "" "").items }}
{{- $labels := .metadata.labels | default dict }}
{{- $ours := and (eq (get $labels "app.kubernetes.io/name") "crossdock") (eq (get $labels "app.kubernetes.io/component") "operator") }}
{{- $same := and (eq .metadata.namespace $.Release.Namespace) (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) }}
{{- if and $ours (not $same) .spec.replicas }}
{{- $theirs := list }}
{{- range (index .spec.template.spec.containers 0).env }}
{{- if eq .name "CROSSDOCK_NAMESPACES" }}{{ $theirs = splitList "," .value }}{{ end }}
{{- end }}
{{- $both := list }}
{{- range $own }}{{ if has . $theirs }}{{ $both = append $both . }}{{ end }}{{ end }}
{{- if or (not $own) (not $theirs) $both }}
{{- fail (printf "release %s in namespace %s has an operator that watches %s: two operators that watch the same namespace undo each other's work. Set watchNamespaces in both releases so that they do not overlap, or upgrade that release instead." (get $labels "app.kubernetes.io/instance") .metadata.namespace (ternary (join ", " ($both | default $theirs)) "all namespaces" (gt (len $theirs) 0))) }}
{{- end }}
{{- if eq .metadata.namespace $.Release.Namespace }}
{{- fail (printf "release %s already has an operator in namespace %s: two operators in one namespace share the leader election Lease, so only one of them would be active. Install this release in its own namespace." (get $labels "app.kubernetes.io/instance") .metadata.namespace) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.crds.install }}
{{- $definition := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "integrations.crossdock.dev" }}
{{- $there := get (($definition.metadata | default dict).labels | default dict) "app.kubernetes.io/version" }}
{{- if and $there (semverCompare (printf "> %s" .Chart.AppVersion) $there) }}
{{- fail (printf "the CustomResourceDefinitions in this cluster are from Crossdock %s, but this chart is for %s: older definitions would drop fields from stored resources. Install the chart for %s or later, or set crds.install=false to leave them unchanged." $there .Chart.AppVersion $there) }}
{{- end }}
{{- end }}
{{- end }}
