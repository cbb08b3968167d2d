# Creates the DNS token and the servers' agent token. The leader itself creates the management token.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-acl
  labels: {{- include "praetor.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  activeDeadlineSeconds: 900
  template:
    metadata:
      labels: {{- include "praetor.labels" . | nindent 8 }}
    spec:
      {{- include "praetor.pod" . | nindent 6 }}
      restartPolicy: OnFailure
      containers:
        - name: acl
          {{- include "praetor.container" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              export CONSUL_HTTP_TOKEN="$MANAGEMENT_TOKEN"
              until praetor acl token read -self >/dev/null; do sleep 2; done
              # The agent token is created last. If it exists, later changes by an operator must stay as they are.
              if CONSUL_HTTP_TOKEN="$AGENT_TOKEN" praetor acl token read -self >/dev/null; then exit; fi
              praetor acl policy read -name kubernetes-servers >/dev/null || {
                praetor settings dns on
                praetor acl policy create -name kubernetes-servers -rules '
                  node_prefix "{{ .Release.Name }}-" { policy = "write" }
                  service_prefix "" { policy = "read" }'
              }
              praetor acl token create -description "Agent token of the servers" \
                -policy-name kubernetes-servers -secret "$AGENT_TOKEN" >/dev/null
          env:
            {{- include "praetor.tokens" . | nindent 12 }}
            - {name: CONSUL_HTTP_ADDR, value: "https://{{ .Release.Name }}:8501"}
            - {name: CONSUL_CACERT, value: /consul/tls/ca.crt}
            - {name: CONSUL_TLS_SERVER_NAME, value: localhost}
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 128Mi}
          volumeMounts:
            - {name: ca, mountPath: /consul/tls, readOnly: true}
      volumes:
        - name: ca
          secret:
            secretName: {{ include "praetor.secret" (list . "tls") }}
            items: [{key: ca.crt, path: ca.crt}]
