{{- if .Values.monitoring.enabled }}
{{- $labels := merge (include "praetor.labels" . | fromYaml) .Values.monitoring.labels }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {{- include "praetor.serverLabels" . | nindent 6 }}
  podMetricsEndpoints:
    {{- range $job, $path := dict "praetor" "/v1/agent/metrics" "praetor-status" "/v1/praetor/status" }}
    - port: https
      scheme: https
      path: {{ $path }}
      params: {format: [prometheus]}
      interval: 30s
      scrapeTimeout: 25s
      authorization:
        credentials: {name: {{ quote $.Values.monitoring.tokenSecret }}, key: token}
      tlsConfig:
        serverName: localhost
        ca:
          secret: {name: {{ include "praetor.secret" (list $ "tls") }}, key: ca.crt}
      # The alert rules select the jobs by name.
      relabelings: [{action: replace, targetLabel: job, replacement: {{ $job }}}]
    {{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson $labels }}
spec: {{- .Files.Get "files/alerts.yml" | nindent 2 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-dashboard
  labels: {{ toJson (merge (dict "grafana_dashboard" "1") $labels) }}
data:
  praetor.json: {{ .Files.Get "files/dashboard.json" | toJson }}
{{- end }}
