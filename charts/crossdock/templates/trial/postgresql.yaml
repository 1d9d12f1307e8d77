{{- with .Values.trial.postgresql }}
{{- if .enabled }}
{{- $name := printf "%s-postgresql" (include "crossdock.fullname" $) }}
{{- $who := dict "root" $ "component" "postgresql" }}
{{- $password := include "crossdock.password" (dict "root" $ "name" $name) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
  # Kept on uninstall, like the volume, whose data works only with this password.
  annotations: {helm.sh/resource-policy: keep}
stringData:
  username: crossdock
  password: {{ $password }}
  {{ $.Values.database.secretKey }}: postgres://crossdock:{{ $password }}@{{ $name }}.{{ $.Release.Namespace }}.svc:5432/crossdock
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
spec:
  selector:
    {{- include "crossdock.selector" $who | nindent 4 }}
  ports:
  - {name: postgresql, port: 5432, targetPort: postgresql}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: 1
  selector:
    matchLabels:
      {{- include "crossdock.selector" $who | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "crossdock.selector" $who | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      {{- include "crossdock.pullSecrets" $ | nindent 6 }}
      securityContext:
        {{- include "crossdock.podSecurity" $ | nindent 8 }}
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
      containers:
      - name: postgresql
        image: {{ .image }}
        imagePullPolicy: {{ $.Values.image.pullPolicy }}
        env:
        - {name: POSTGRES_USER, valueFrom: {secretKeyRef: {name: {{ $name }}, key: username}}}
        - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: {{ $name }}, key: password}}}
        - {name: POSTGRES_DB, value: crossdock}
        - {name: PGDATA, value: /var/lib/postgresql/pgdata}
        ports:
        - {name: postgresql, containerPort: 5432}
        readinessProbe: {tcpSocket: {port: postgresql}, periodSeconds: 1}
        resources:
          {{- toYaml .resources | nindent 10 }}
        securityContext:
          {{- include "crossdock.containerSecurity" $ | nindent 10 }}
        volumeMounts:
        - {name: data, mountPath: /var/lib/postgresql}
        - {name: tmp, mountPath: /tmp}
        - {name: run, mountPath: /var/run/postgresql}
      volumes:
      - {name: tmp, emptyDir: {}}
      - {name: run, emptyDir: {}}
      {{- if not .persistence.enabled }}
      - {name: data, emptyDir: {}}
      {{- end }}
  {{- if .persistence.enabled }}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      {{- with .persistence.storageClassName }}
      storageClassName: {{ . }}
      {{- end }}
      resources: {requests: {storage: {{ .persistence.size }}}}
  {{- end }}
{{- end }}
{{- end }}
