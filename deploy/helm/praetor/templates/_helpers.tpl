{{- define "praetor.labels" -}}
app.kubernetes.io/name: praetor
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}

{{- define "praetor.serverLabels" -}}
{{ include "praetor.labels" . }}
app.kubernetes.io/component: server
{{- end }}

{{- define "praetor.image" -}}
{{- $repository := required "Set image.repository to the repository to which you have pushed Praetor's image." .Values.image.repository }}
{{- $tag := required "Set image.tag. Only a packaged chart has a default." (.Values.image.tag | default .Chart.AppVersion) }}
{{- printf "%s:%s" $repository $tag | quote }}
{{- end }}

{{/* The name of a Secret. Takes a list of the root context and the kind: tls, gossip or acl. */}}
{{- define "praetor.secret" -}}
{{- $root := first . }}
{{- get $root.Values.existingSecrets (last .) | default (printf "%s-%s" $root.Release.Name (last .)) }}
{{- end }}

{{/* The fields that the pods of the servers and of the ACL job share. They meet the Pod Security Standard "restricted". */}}
{{- define "praetor.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
securityContext:
  runAsNonRoot: true
  runAsUser: 100
  runAsGroup: 1000
  fsGroup: 1000
  # Otherwise every start would make the agent's private files readable for the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "praetor.container" -}}
image: {{ include "praetor.image" . }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "praetor.tokens" -}}
- name: MANAGEMENT_TOKEN
  valueFrom:
    secretKeyRef: {name: {{ include "praetor.secret" (list . "acl") }}, key: management-token}
- name: AGENT_TOKEN
  valueFrom:
    secretKeyRef: {name: {{ include "praetor.secret" (list . "acl") }}, key: agent-token}
{{- end }}
