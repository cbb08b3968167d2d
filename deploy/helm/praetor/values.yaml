image:
  # Required: the repository to which you have pushed Praetor's image, such as registry.example.com/praetor.
  repository: ""
  # The default is the version of the packaged chart. The chart in the source tree has no default.
  tag: ""
  # For example: [{name: registry-login}]
  pullSecrets: []

# You cannot change the datacenter after the installation.
datacenter: dc1
replicas: 3

# The names of Secrets that you manage yourself. The chart generates each Secret that you do not name.
# Name all three if your tool runs `helm template`, as Argo CD does. Otherwise every sync generates new secrets.
existingSecrets:
  # Keys: ca.crt, tls.crt and tls.key
  tls: ""
  # Key: key
  gossip: ""
  # Keys: management-token and agent-token
  acl: ""

# Additional DNS names for the generated certificate. They take effect only when the certificate is generated.
extraDnsNames: []

# Kubernetes does not let an upgrade change these values.
storage:
  # The default is the cluster's default storage class.
  className: ""
  dataSize: 10Gi
  # Each server has a second volume, so that backups cannot fill its data volume. "" omits that volume, for S3.
  backupsSize: 10Gi

backups:
  enabled: true
  interval: 1h
  retain: 30
  # The agent's settings backups.s3.*, such as {bucket: backups, region: eu-west-1}. They replace the volume.
  s3: {}

dns:
  # A fixed address for the DNS service. By default, Kubernetes chooses the address.
  clusterIP: ""

monitoring:
  # Creates a PodMonitor and alert rules for the Prometheus Operator, and a ConfigMap with the Grafana dashboard.
  enabled: false
  # The Secret that you create for the ACL token of Prometheus. Key: token
  tokenSecret: praetor-metrics
  # The labels by which your Prometheus selects these objects, such as {release: kube-prometheus-stack}.
  labels: {}

# Additional agent settings, such as {log_level: debug}. They override the chart's settings.
extraConfig: {}
# Sources of environment variables for the servers, such as [{secretRef: {name: s3-credentials}}].
envFrom: []
# An existing service account for the servers, for example one that has an AWS role.
serviceAccountName: ""

resources:
  requests:
    cpu: 100m
    memory: 512Mi
  limits:
    memory: 512Mi

# Set this to false only for a trial. The loss of a node that runs several servers can stop the cluster.
oneServerPerNode: true
nodeSelector: {}
tolerations: []
podAnnotations: {}
