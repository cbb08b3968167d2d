{{- $volumes := dict "data" .Values.storage.dataSize }}
{{- with .Values.storage.backupsSize }}{{ $_ := set $volumes "backups" . }}{{ end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "praetor.serverLabels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-servers
  replicas: {{ .Values.replicas }}
  # No server is ready without a quorum, so the pods must start together. An upgrade still replaces one at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "praetor.serverLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "praetor.serverLabels" . | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "praetor.pod" . | nindent 6 }}
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      {{- if .Values.oneServerPerNode }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "praetor.serverLabels" . | nindent 18 }}
      {{- end }}
      containers:
        - name: praetor
          {{- include "praetor.container" . | nindent 10 }}
          # A server must not join its own name. That join would succeed and end the retries, even if no other pod is up.
          command:
            - sh
            - -ec
            - |
              for pod in {{- range until (int .Values.replicas) }} {{ $.Release.Name }}-{{ . }}{{ end }}; do
                [ "$pod" = "$HOSTNAME" ] || set -- "$@" "-retry-join=$pod.{{ .Release.Name }}-servers"
              done
              exec docker-entrypoint.sh agent "$@"
          envFrom: {{ toJson .Values.envFrom }}
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: GOSSIP_KEY
              valueFrom:
                secretKeyRef: {name: {{ include "praetor.secret" (list . "gossip") }}, key: key}
            {{- include "praetor.tokens" . | nindent 12 }}
            # The image's entry point writes this variable to /consul/config.
            - name: CONSUL_LOCAL_CONFIG
              value: {{ mergeOverwrite (include "praetor.config" . | fromYaml) (.Values.extraConfig | default dict) | toJson | quote }}
            # For commands that are run with `kubectl exec`.
            - {name: CONSUL_HTTP_ADDR, value: "https://localhost:8501"}
            - {name: CONSUL_CACERT, value: /consul/tls/ca.crt}
          ports:
            - {name: https, containerPort: 8501}
            - {name: dns-udp, containerPort: 8600, protocol: UDP}
            - {name: dns-tcp, containerPort: 8600}
          # A server that loads a large snapshot gets ten minutes.
          startupProbe:
            httpGet: &status {scheme: HTTPS, port: https, path: /v1/status/leader}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          # This request succeeds without a leader too. A restart would not bring a lost quorum back.
          livenessProbe:
            httpGet: *status
            timeoutSeconds: 10
            failureThreshold: 6
          # The leader must know the pod's new address before an upgrade stops the next server.
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  status() { curl -fsS --cacert "$CONSUL_CACERT" "$CONSUL_HTTP_ADDR/v1/status/$1"; }
                  status leader | grep -q : && status peers | grep -qF "\"$POD_IP:"
            periodSeconds: 3
            timeoutSeconds: 5
          lifecycle:
            # The server keeps serving until the Services have stopped sending new connections to it.
            preStop:
              exec: {command: [sleep, "3"]}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: config, mountPath: /consul/config}
            - {name: tls, mountPath: /consul/tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- range $name, $_ := $volumes }}
            - {name: {{ $name }}, mountPath: /consul/{{ $name }}}
            {{- end }}
      volumes:
        - name: config
          emptyDir: {medium: Memory}
        - name: tls
          secret: {secretName: {{ include "praetor.secret" (list . "tls") }}, defaultMode: 0440}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    {{- range $name, $size := $volumes }}
    - metadata: {name: {{ $name }}}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ $size }}}
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "praetor.serverLabels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "praetor.serverLabels" . | nindent 6 }}
