# A server that is started in the way in which Consul's Helm chart starts it. This is not a copy of that chart.
apiVersion: v1
kind: Pod
metadata: {name: as-in-consuls-chart}
spec:
  securityContext: {runAsNonRoot: true, runAsUser: 100, runAsGroup: 1000, fsGroup: 1000}
  terminationGracePeriodSeconds: 1
  containers:
    - name: server
      image: localhost/praetor:next
      securityContext: &locked
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      command:
        - /bin/sh
        - -ec
        - |
          cd /consul/extra
          echo '{"node_name": "NAME"}' | tee template
          cp template copy
          sed -i s/NAME/edited/ copy
          mv copy node.json
          exec /usr/local/bin/docker-entrypoint.sh consul agent -server -bootstrap -data-dir=/consul/data -config-dir=.
      readinessProbe:
        exec:
          command: [/bin/sh, -ec, "curl -s http://127.0.0.1:8500/v1/status/leader | grep :8300"]
        periodSeconds: 2
        timeoutSeconds: 5
      volumeMounts:
        - {name: data, mountPath: /consul/data}
        - {name: extra, mountPath: /consul/extra}
    - name: snapshots
      image: localhost/praetor:next
      securityContext: *locked
      command:
        - /bin/sh
        - -ec
        - |
          mkdir -p /snapshots/config
          echo '{"snapshot_agent": {"snapshot": {"interval": "5s"}, "local_storage": {"path": "/snapshots"}}}' >/snapshots/config/agent.json
          exec /bin/consul snapshot agent -config-dir=/snapshots/config
      volumeMounts:
        - {name: snapshots, mountPath: /snapshots}
  volumes:
    - {name: data, emptyDir: {}}
    - {name: extra, emptyDir: {}}
    - {name: snapshots, emptyDir: {}}
---
# The image does not know this user. The test of DNS also uses this pod, as an application.
apiVersion: v1
kind: Pod
metadata: {name: any-user}
spec:
  securityContext: {runAsUser: 61234}
  terminationGracePeriodSeconds: 1
  containers:
    - name: server
      image: localhost/praetor:next
      args: [agent, -server, -bootstrap]
      securityContext: {readOnlyRootFilesystem: true}
---
# The entry point starts as root, and switches to the user consul.
apiVersion: v1
kind: Pod
metadata: {name: default-user}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: server
      image: localhost/praetor:next
      args: [agent, -dev, -dns-port=53]
      env: [{name: CONSUL_ALLOW_PRIVILEGED_PORTS, value: ""}]
      securityContext: {readOnlyRootFilesystem: true}
