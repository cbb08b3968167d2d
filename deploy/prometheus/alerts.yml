# Alert rules for Prometheus. They need the jobs "praetor" and "praetor-status" of docs/howto/monitor-with-prometheus.md.
# Every server reports the status of its whole datacenter, so the rules merge the servers' series.
# A rule without a severity keeps the severity of its finding.
groups:
  - name: praetor
    rules:
      # PraetorCallsSlow fires if the 95th percentile of the response times exceeds this threshold. Set it to a value below 20.
      # To give one service its own threshold, record the same metric with the label service_name in your own rule file.
      - record: praetor:mesh_latency_threshold:seconds
        expr: vector(1)

      - record: praetor:mesh_calls:rate5m
        expr: max without (instance, pod) (rate(praetor_mesh_calls_total[5m]))

      # The proxies of the source and of the destination both count a call. The call has failed if either says so.
      - record: praetor:mesh_failed_calls:ratio_rate5m
        expr: |
          max without (reporter) (
            sum without (outcome) (praetor:mesh_calls:rate5m{outcome=~"failed|timeout|abandoned"})
            / (sum without (outcome) (praetor:mesh_calls:rate5m{outcome!~"no-route|handshake-failed|cancelled"}) > 0)
          )

      - record: praetor:mesh_denied_calls:ratio_rate5m
        expr: |
          sum without (outcome, reporter) (praetor:mesh_calls:rate5m{reporter="destination", outcome="denied"})
          / (sum without (outcome, reporter) (praetor:mesh_calls:rate5m{reporter="destination", outcome!~"no-route|handshake-failed|cancelled"}) > 0)

      # Responses after 20 seconds or more are long polls. If they hide the 95th percentile, the median stands in for it.
      - record: praetor:mesh_response_seconds:p95_2m
        expr: |
          max without (instance, pod, reporter) (
            histogram_quantile(0.95, rate(praetor_mesh_response_seconds_bucket[2m])) < 20
            or histogram_quantile(0.5, rate(praetor_mesh_response_seconds_bucket[2m])) < 20
          )

      - record: praetor:service_down:bool
        expr: sum without (status) (max without (instance, pod) (praetor_service_instances{status!="critical"})) == bool 0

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

      # A service that recovers between its outages resets the wait of PraetorServiceDown.
      - alert: PraetorServiceCrashLoops
        expr: changes(praetor:service_down:bool[10m]) >= 6 and avg_over_time(praetor:service_down:bool[10m]) >= 0.1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service_name }} has been down at least three times in ten minutes in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#a-service-has-no-healthy-instance

      # The ratio stays high between the outages of a crash loop. The second condition ends the alert after the last
      # failure, so that one short outage of a rarely called service fires nothing. The finding starts the wait sooner.
      - alert: PraetorCallsFail
        expr: |
          (praetor:mesh_failed_calls:ratio_rate5m > 0.5 or praetor:mesh_denied_calls:ratio_rate5m > 0.5)
          and max without (instance, pod, reporter, outcome) (
            rate(praetor_mesh_calls_total{outcome=~"failed|timeout|abandoned|denied"}[2m]) > 0
          )
          or max without (instance, pod, kind, severity) (praetor_findings{kind=~"calls-fail|calls-denied", severity="critical"})
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: 'Most calls from {{ $labels.source }} to {{ or $labels.service_name "other clusters" }} fail in {{ $labels.datacenter }}.'
          runbook: docs/howto/runbook.md#calls-through-the-mesh-fail

      # The wait is longer than the window, so one short outage fires nothing.
      - alert: PraetorCallsDegraded
        expr: |
          (
            praetor:mesh_failed_calls:ratio_rate5m >= 0.1
            or praetor:mesh_denied_calls:ratio_rate5m >= 0.1
            or max without (instance, pod, kind, severity) (praetor_findings{kind=~"calls-degraded|calls-failed-last"})
          )
          unless ignoring (alertname, alertstate, severity) ALERTS{alertname="PraetorCallsFail", alertstate="firing"}
        for: 7m
        labels: {severity: warning}
        annotations:
          summary: 'Some calls from {{ $labels.source }} to {{ or $labels.service_name "other clusters" }} fail or are denied in {{ $labels.datacenter }}.'
          runbook: docs/howto/runbook.md#calls-through-the-mesh-fail

      # This alert fires together with PraetorCallsFail for the calls to the source, and names their possible cause.
      - alert: PraetorErrorsInvisible
        expr: max without (instance, pod, kind, severity) (max_over_time(praetor_findings{kind="errors-invisible"}[1m]))
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "Calls to {{ $labels.source }} fail, and the errors of its upstream {{ $labels.service_name }} are invisible. If that upstream speaks HTTP, give it the protocol http."
          runbook: docs/howto/runbook.md#calls-through-the-mesh-fail

      # A scanner can send far more requests than the real clients, so a single routed call keeps this alert quiet.
      - alert: PraetorCallsHaveNoRoute
        expr: |
          max without (instance, pod, reporter, outcome) (rate(praetor_mesh_calls_total{service_name="", outcome="no-route"}[2m]) > 0)
          unless max without (instance, pod, reporter, outcome, service_name) (
            rate(praetor_mesh_calls_total{reporter="source", outcome!~"no-route|handshake-failed"}[2m]) > 0
          )
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No call at {{ $labels.source }} matches a route in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#calls-match-no-route

      - alert: PraetorHandshakesFail
        expr: |
          max without (instance, pod, reporter, outcome) (rate(praetor_mesh_calls_total{outcome="handshake-failed"}[2m]) > 0)
          unless max without (instance, pod, reporter, outcome, service_name) (
            rate(praetor_mesh_calls_total{reporter="source", outcome!~"no-route|handshake-failed"}[2m]) > 0
          )
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "TLS handshakes fail at {{ $labels.source }}, and no call passes in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#handshakes-fail-at-a-gateway

      - alert: PraetorCallsSlow
        expr: |
          praetor:mesh_response_seconds:p95_2m > on (service_name) group_left praetor:mesh_latency_threshold:seconds
          or (
            praetor:mesh_response_seconds:p95_2m unless on (service_name) praetor:mesh_latency_threshold:seconds
          ) > on () group_left praetor:mesh_latency_threshold:seconds{service_name=""}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "More than 5% of the calls from {{ $labels.source }} to {{ $labels.service_name }} are slow in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#calls-are-slow

      - alert: PraetorBackupsFail
        expr: max without (instance, pod) (praetor_findings{kind=~"backup.*", severity!="note"})
        for: 5m
        annotations:
          summary: "praetor status reports {{ $labels.kind }} in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#backups-fail

      - alert: PraetorCertificateProblem
        expr: max without (instance, pod) (praetor_findings{kind=~".*certificate.*|ca-.*", severity="critical"})
        for: 1m
        annotations:
          summary: "praetor status reports {{ $labels.kind }} in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#renew-certificates

      # When a certificate expires, its warning keeps firing until the critical alert fires.
      - alert: PraetorCertificateProblem
        expr: |
          max without (instance, pod, severity) (praetor_findings{kind=~".*certificate.*|ca-.*", severity!="note"})
          unless ignoring (alertname, alertstate, severity)
            ALERTS{alertname="PraetorCertificateProblem", severity="critical", alertstate="firing"}
        for: 5m
        labels: {severity: warning}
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

      - alert: PraetorIntentionsFrozen
        expr: max without (instance, pod) (praetor_findings{kind="intentions-frozen"})
        for: 1m
        annotations:
          summary: "The intentions of a proxy of {{ $labels.service_name }} are frozen, because it rejects its public listener."
          runbook: docs/howto/runbook.md#the-intentions-of-a-proxy-are-frozen

      # The last two rules cover all other kinds, including those that a later version adds.
      - alert: PraetorCriticalFinding
        expr: |
          max without (instance, pod) (praetor_findings{
            severity="critical",
            kind!~"no-leader|no-server|partial|not-examined|server-down|server-faulty|server-lost|quorum|service-down|service-lost|sidecars-down",
            kind!~"calls-fail|calls-denied|calls-degraded|calls-failed-last|calls-no-route|calls-slow|errors-invisible|gateway-handshakes",
            kind!~"backup.*|.*certificate.*|ca-.*|disk|memory|overload|state-quota|intentions-frozen"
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
            kind!~"calls-fail|calls-denied|calls-degraded|calls-failed-last|calls-no-route|calls-slow|errors-invisible|gateway-handshakes",
            kind!~"backup.*|.*certificate.*|ca-.*|disk|memory|overload|state-quota|intentions-frozen"
          })
        for: 15m
        annotations:
          summary: "praetor status reports {{ $labels.kind }} in {{ $labels.datacenter }}."
          runbook: docs/howto/runbook.md#status-reports-a-finding
