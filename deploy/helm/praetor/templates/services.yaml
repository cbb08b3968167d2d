# The HTTP API and the web UI.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "praetor.labels" . | nindent 4 }}
spec:
  selector: {{- include "praetor.serverLabels" . | nindent 4 }}
  ports:
    - {name: https, port: 8501, targetPort: https}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-dns
  labels: {{- include "praetor.labels" . | nindent 4 }}
spec:
  {{- with .Values.dns.clusterIP }}
  clusterIP: {{ . }}
  {{- end }}
  selector: {{- include "praetor.serverLabels" . | nindent 4 }}
  ports:
    - {name: dns-udp, port: 53, targetPort: dns-udp, protocol: UDP}
    - {name: dns-tcp, port: 53, targetPort: dns-tcp}
---
# The names by which agents find the servers. The servers need these names to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-servers
  labels: {{- include "praetor.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "praetor.serverLabels" . | nindent 4 }}
