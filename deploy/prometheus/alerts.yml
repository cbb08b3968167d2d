# Alert rules for Prometheus. They need the jobs "praetor" and "praetor-status" of docs/howto/monitor-with-prometheus.md.
# Every server reports the status of its whole datacenter, so the rules merge the servers' series.
# A rule without a severity keeps the severity of its finding.
groups:
  - name: praetor
    rules:
      - alert: PraetorNoLeader
        expr: max without (instance, pod) (praetor_has_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.datacenter }} has no leader."
          runbook: docs/howto/runbook.md#the-cluster-has-no-leader

      - alert: PraetorMetricsMissing
        expr: max without (instance, pod) (up{job="praetor-status"}) == 0 or on () absent(praetor_has_leader)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No server reports the status, so most alerts cannot fire."
          runbook: docs/howto/runbook.md#metrics-are-missing

      - alert: PraetorScrapeFails
        expr: up{job=~"praetor|praetor-status"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."
          runbook: docs/howto/runbook.md#metrics-are-missing

      - alert: PraetorMetricsIncomplete
        expr: max without (instance, pod, kind, severity) (praetor_findings{kind=~"partial|not-examined"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The status of {{ $labels.datacenter }} is incomplete. Check the ACL token of Prometheus."
          runbook: docs/howto/runbook.md#metrics-are-missing

      # The kind changes when autopilot removes the server. That change must not restart the wait.
      - alert: PraetorServerMissing
        expr: max without (instance, pod, kind, severity) (praetor_findings{kind=~"server-down|server-lost|quorum", severity!="note"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.datacenter }} has too few healthy servers."
          runbook: docs/howto/runbook.md#replace-a-dead-server

      - alert: PraetorServerFaulty
        expr: max without (instance, pod) (praetor_findings{kind="server-faulty"})
        for: 2m
        annotations:
          summary: "The server {{ $labels.server }} of {{ $labels.datacenter }} runs, but cannot do its work: {{ $labels.fault }}."
          runbook: docs/howto/runbook.md#a-server-half-works

      - alert: PraetorServiceDown
        expr: max without (instance, pod, kind, severity) (praetor_findings{kind=~"service-down|service-lost|sidecars-down", severity!="note"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service_name }} has no healthy instance or no healthy sidecar in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#a-service-has-no-healthy-instance

      - alert: PraetorCallsFail
        expr: max without (instance, pod, kind) (praetor_findings{kind=~"calls-.*", severity="critical"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Most calls from {{ $labels.source }} to {{ $labels.service_name }} fail in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#calls-through-the-mesh-fail

      # This rule also covers calls whose finding alternates between warning and critical.
      - alert: PraetorCallsDegraded
        expr: |
          max without (instance, pod, kind, severity) (praetor_findings{kind=~"calls-.*", severity!="note"})
          unless ignoring (alertname, alertstate, severity) ALERTS{alertname="PraetorCallsFail", alertstate="firing"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Some calls from {{ $labels.source }} to {{ $labels.service_name }} fail in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#calls-through-the-mesh-fail

      - alert: PraetorBackupsFail
        expr: max without (instance, pod) (praetor_findings{kind=~"backup.*", severity!="note"})
        for: 5m
        annotations:
          summary: "praetor status reports {{ $labels.kind }} in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#backups-fail

      - alert: PraetorCertificateProblem
        expr: max without (instance, pod) (praetor_findings{kind=~".*certificate.*|ca-.*", severity!="note"})
        for: 5m
        annotations:
          summary: "praetor status reports {{ $labels.kind }} in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#renew-certificates

      - alert: PraetorRootCertificateExpires
        expr: min without (instance, pod) (consul_mesh_active_root_ca_expiry{job="praetor"}) < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The root certificate of the mesh expires within 30 days."
          runbook: docs/howto/runbook.md#renew-certificates

      - alert: PraetorResourcesLow
        expr: max without (instance, pod) (praetor_findings{kind=~"disk|memory|overload|state-quota", severity!="note"})
        for: 2m
        annotations:
          summary: "praetor status reports {{ $labels.kind }} in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#a-server-runs-out-of-disk-or-memory

      # The last two rules cover all other kinds, including those that a later version adds.
      - alert: PraetorCriticalFinding
        expr: |
          max without (instance, pod) (praetor_findings{
            severity="critical",
            kind!~"no-leader|no-server|partial|not-examined|server-down|server-faulty|server-lost|quorum|service-down|service-lost|sidecars-down",
            kind!~"calls-.*|backup.*|.*certificate.*|ca-.*|disk|memory|overload|state-quota"
          })
        for: 2m
        annotations:
          summary: "praetor status reports {{ $labels.kind }} in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#status-reports-a-finding

      - alert: PraetorWarningFinding
        expr: |
          max without (instance, pod) (praetor_findings{
            severity="warning",
            kind!~"no-leader|no-server|partial|not-examined|server-down|server-faulty|server-lost|quorum|service-down|service-lost|sidecars-down",
            kind!~"calls-.*|backup.*|.*certificate.*|ca-.*|disk|memory|overload|state-quota"
          })
        for: 15m
        annotations:
          summary: "praetor status reports {{ $labels.kind }} in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#status-reports-a-finding
