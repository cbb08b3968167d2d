{{- define "praetor.generate.tls" }}
{{- $service := printf "%s.%s" .Release.Name .Release.Namespace }}
{{- $server := printf "server.%s.%s" .Values.datacenter ((.Values.extraConfig).domain | default "consul" | trimSuffix ".") }}
{{- $names := list $server "localhost" .Release.Name $service (print $service ".svc") (print $service ".svc.cluster.local") }}
{{- /* The CA's private key is not kept, so no other certificate can ever be signed with it. */}}
{{- $ca := genCAWithKey (print "Praetor CA of " .Release.Name | trunc 64) 3650 (genPrivateKey "ecdsa") }}
{{- $certificate := genSignedCertWithKey $server (list "127.0.0.1") (concat $names .Values.extraDnsNames) 3650 $ca (genPrivateKey "ecdsa") }}
ca.crt: {{ b64enc $ca.Cert }}
tls.crt: {{ b64enc $certificate.Cert }}
tls.key: {{ b64enc $certificate.Key }}
{{- end }}

{{- define "praetor.generate.gossip" }}
key: {{ randBytes 32 | b64enc }}
{{- end }}

{{- define "praetor.generate.acl" }}
management-token: {{ uuidv4 | b64enc }}
agent-token: {{ uuidv4 | b64enc }}
{{- end }}

{{- range $kind := list "tls" "gossip" "acl" }}
{{- if not (get $.Values.existingSecrets $kind) }}
{{- $name := include "praetor.secret" (list $ $kind) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "praetor.labels" $ | nindent 4 }}
  annotations:
    # The volumes outlive `helm uninstall`, and their data needs these secrets.
    helm.sh/resource-policy: keep
data:
  {{- with lookup "v1" "Secret" $.Release.Namespace $name }}
  {{- toYaml .data | nindent 2 }}
  {{- else }}
  {{- include (print "praetor.generate." $kind) $ | trim | nindent 2 }}
  {{- end }}
{{- end }}
{{- end }}
