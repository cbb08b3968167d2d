{{/* The servers' configuration. Kubernetes replaces each $(NAME) with that environment variable when a pod starts. */}}
{{- define "praetor.config" -}}
server: true
datacenter: {{ quote .Values.datacenter }}
bootstrap_expect: {{ .Values.replicas }}
advertise_addr: $(POD_IP)
client_addr: 0.0.0.0
retry_interval: 2s
# A pod that is being replaced must not lose its vote.
autopilot: {min_quorum: {{ .Values.replicas }}}
ports: {http: -1, https: 8501}
ui_config: {enabled: true}
encrypt: $(GOSSIP_KEY)
tls:
  defaults: {ca_file: /consul/tls/ca.crt, cert_file: /consul/tls/tls.crt, key_file: /consul/tls/tls.key}
  internal_rpc: {verify_incoming: true, verify_outgoing: true, verify_server_hostname: true}
auto_encrypt: {allow_tls: true}
acl:
  enabled: true
  default_policy: deny
  tokens:
    initial_management: $(MANAGEMENT_TOKEN)
    agent: $(AGENT_TOKEN)
machines: {restrict_remote_checks: true, use_cluster_dns_token: true}
{{- if .Values.monitoring.enabled }}
telemetry: {prometheus_retention_time: 1m, disable_hostname: true}
{{- end }}
{{- if .Values.backups.enabled }}
backups:
  interval: {{ quote .Values.backups.interval }}
  retain: {{ .Values.backups.retain }}
  {{- if .Values.backups.s3 }}
  s3: {{ toJson .Values.backups.s3 }}
  {{- else if .Values.storage.backupsSize }}
  local_path: /consul/backups
  {{- else }}
  {{- fail "Backups have no destination. Set backups.s3 or storage.backupsSize, or set backups.enabled to false." }}
  {{- end }}
{{- end }}
{{- end }}
