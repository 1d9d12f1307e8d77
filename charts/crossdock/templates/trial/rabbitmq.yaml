{{- with .Values.trial.rabbitmq }}
{{- if .enabled }}
{{- $name := printf "%s-rabbitmq" (include "crossdock.fullname" $) }}
{{- $who := dict "root" $ "component" "rabbitmq" }}
{{- $password := include "crossdock.password" (dict "root" $ "name" $name) }}
{{- $host := printf "%s.%s.svc" $name $.Release.Namespace }}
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
  uri: amqp://crossdock:{{ $password }}@{{ $host }}:5672
  managementUri: http://crossdock:{{ $password }}@{{ $host }}:15672
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "crossdock.labels" $who | nindent 4 }}
data:
  enabled_plugins: |
    [rabbitmq_management,rabbitmq_prometheus].
  rabbitmq.conf: |
    loopback_users = none
    default_user_tags.administrator = true
    disk_free_limit.absolute = 200MB
    log.console.level = warning
  advanced.config: |
    [].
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
  - {name: amqp, port: 5672, targetPort: amqp}
  - {name: management, port: 15672, targetPort: management}
  - {name: metrics, port: 15692, targetPort: metrics}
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
      terminationGracePeriodSeconds: 60
      securityContext:
        {{- include "crossdock.podSecurity" $ | nindent 8 }}
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
      containers:
      - name: rabbitmq
        image: {{ .image }}
        imagePullPolicy: {{ $.Values.image.pullPolicy }}
        command: [rabbitmq-server]
        env:
        - {name: RABBITMQ_DEFAULT_USER, valueFrom: {secretKeyRef: {name: {{ $name }}, key: username}}}
        - {name: RABBITMQ_DEFAULT_PASS, valueFrom: {secretKeyRef: {name: {{ $name }}, key: password}}}
        # Each new pod has a different name and address, and a single node does not need to be reachable by either.
        - {name: RABBITMQ_NODENAME, value: rabbit@localhost}
        - {name: RABBITMQ_CONFIG_FILE, value: /etc/crossdock/rabbitmq.conf}
        - {name: RABBITMQ_ADVANCED_CONFIG_FILE, value: /etc/crossdock/advanced.config}
        - {name: RABBITMQ_ENABLED_PLUGINS_FILE, value: /etc/crossdock/enabled_plugins}
        - {name: RABBITMQ_MNESIA_BASE, value: /var/lib/rabbitmq/mnesia}
        - {name: RABBITMQ_GENERATED_CONFIG_DIR, value: /tmp}
        - {name: RABBITMQ_PID_FILE, value: /tmp/rabbitmq.pid}
        - {name: RABBITMQ_LOGS, value: "-"}
        - {name: HOME, value: /var/lib/rabbitmq}
        - {name: RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS, value: "-kernel inet_dist_use_interface {127,0,0,1}"}
        - {name: ERL_EPMD_ADDRESS, value: 127.0.0.1}
        ports:
        - {name: amqp, containerPort: 5672}
        - {name: management, containerPort: 15672}
        - {name: metrics, containerPort: 15692}
        readinessProbe: {tcpSocket: {port: amqp}, periodSeconds: 1}
        resources:
          {{- toYaml .resources | nindent 10 }}
        securityContext:
          {{- include "crossdock.containerSecurity" $ | nindent 10 }}
        volumeMounts:
        - {name: data, mountPath: /var/lib/rabbitmq}
        - {name: configuration, mountPath: /etc/crossdock, readOnly: true}
        - {name: tmp, mountPath: /tmp}
        - {name: log, mountPath: /var/log/rabbitmq}
      volumes:
      - name: configuration
        configMap: {name: {{ $name }}}
      - {name: tmp, emptyDir: {}}
      - {name: log, emptyDir: {}}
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
