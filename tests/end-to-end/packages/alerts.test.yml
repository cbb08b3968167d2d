# For `promtool test rules`. Most tests compare all firing alerts, so they also fail if a finding fires two alerts.
rule_files: [../../../deploy/prometheus/alerts.yml]
evaluation_interval: 30s
tests:
  - name: An election, a server that is cut off, a short failure and notes fire nothing
    interval: 1m
    input_series:
      - {series: 'praetor_has_leader{instance="a"}', values: 1 0 1+0x20}
      - {series: 'praetor_has_leader{instance="b"}', values: 0+0x20}
      - {series: 'praetor_findings{instance="b",kind="no-leader",severity="critical"}', values: 1+0x20}
      - {series: 'praetor_findings{kind="service-down",severity="critical"}', values: 1 stale}
      - {series: 'praetor_findings{kind="server-lost",severity="note"}', values: 1+0x20}
      - {series: 'praetor_findings{kind="maintenance",severity="note"}', values: 1+0x20}
      - {series: 'consul_mesh_active_root_ca_expiry{job="praetor"}', values: 2600000+0x20}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: []}

  - name: A missing job fires
    interval: 1m
    promql_expr_test:
      - expr: &firing count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="PraetorMetricsMissing",severity="critical"}', value: 1}

  - name: A job whose targets are all down fires once
    interval: 1m
    input_series:
      - {series: 'up{job="praetor-status"}', values: 0+0x2}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="PraetorMetricsMissing",severity="critical"}', value: 1}

  - name: A healthy cluster does not hide other clusters without a leader or without metrics
    interval: 1m
    input_series:
      - {series: 'praetor_has_leader{cluster="a"}', values: 1+0x5}
      - {series: 'up{job="praetor-status",cluster="a"}', values: 1+0x5}
      - {series: 'praetor_has_leader{cluster="b"}', values: 0+0x5}
      - {series: 'up{job="praetor-status",cluster="c"}', values: 0+0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="PraetorNoLeader",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorMetricsMissing",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorScrapeFails",severity="warning"}', value: 1}

  - name: An outage is one alert although the reporting server and the kind change
    interval: 1m
    input_series:
      - series: praetor_findings{instance="a",datacenter="dc1",kind="service-down",severity="critical",service_name="api"}
        values: 1 stale
      - series: praetor_findings{instance="b",datacenter="dc1",kind="service-lost",severity="critical",service_name="api"}
        values: _ 1 stale
    alert_rule_test:
      - alertname: PraetorServiceDown
        eval_time: 1m
        exp_alerts:
          - exp_labels: {datacenter: dc1, service_name: api, severity: critical}
            exp_annotations:
              summary: api has no healthy instance or no healthy sidecar in dc1.
              runbook: docs/howto/runbook.md#a-service-has-no-healthy-instance
      - {alertname: PraetorServiceDown, eval_time: 2m, exp_alerts: []}

  - name: Each finding fires one alert, even if no rule names its kind
    interval: 1m
    input_series:
      - {series: praetor_has_leader, values: 1+0x15}
      - {series: 'praetor_findings{kind="partial",severity="note"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="server-lost",severity="warning"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="sidecars-down",severity="critical"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="calls-fail",severity="critical",source="a"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="calls-degraded",severity="warning",source="b"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="backup",severity="warning"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="proxy-certificate",severity="critical"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="disk",severity="critical"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="intentions-frozen",severity="critical"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="new",severity="critical"}', values: 1+0x15}
      - {series: 'praetor_findings{kind="new",severity="warning"}', values: 1+0x15}
      - {series: 'consul_mesh_active_root_ca_expiry{job="praetor"}', values: 2500000+0x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="PraetorMetricsIncomplete",severity="warning"}', value: 1}
          - {labels: '{alertname="PraetorServerMissing",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorServiceDown",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorCallsFail",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorCallsDegraded",severity="warning"}', value: 1}
          - {labels: '{alertname="PraetorBackupsFail",severity="warning"}', value: 1}
          - {labels: '{alertname="PraetorCertificateProblem",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorResourcesLow",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorIntentionsFrozen",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorCriticalFinding",severity="critical"}', value: 1}
          - {labels: '{alertname="PraetorWarningFinding",severity="warning"}', value: 1}
          - {labels: '{alertname="PraetorRootCertificateExpires",severity="warning"}', value: 1}

  - name: A server that half works is one alert that names the server and its fault
    interval: 1m
    input_series:
      - {series: 'praetor_has_leader{instance="a"}', values: 1+0x20}
      - series: praetor_findings{instance="a",datacenter="dc1",kind="server-faulty",severity="warning",server="s2",fault="behind"}
        values: 1+0x20
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="PraetorServerFaulty",severity="warning"}', value: 1}
    alert_rule_test:
      - alertname: PraetorServerFaulty
        eval_time: 2m
        exp_alerts:
          - exp_labels: {datacenter: dc1, kind: server-faulty, severity: warning, server: s2, fault: behind}
            exp_annotations:
              summary: "The server s2 of dc1 runs, but cannot do its work: behind."
              runbook: docs/howto/runbook.md#a-server-half-works

  - name: A crash loop fires although the calls work between its outages
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="api",reporter="source",outcome="failed"}
        values: 0 30 60 60 90 120 120 150 180 180 210 240 240 270 300 300 330 360 360 390 420 420 450 480 480
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="api",reporter="source",outcome="passed"}
        values: 0 0 0 30 30 30 60 60 60 90 90 90 120 120 120 150 150 150 180 180 180 210 210 210 240
      - series: praetor_service_instances{service_name="api",status="passing"}
        values: 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1
    promql_expr_test:
      - expr: &fired count by (alertname, source, service_name) (count_over_time(ALERTS{alertstate="firing"}[15m]))
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PraetorCallsFail",source="web",service_name="api"}', value: 1}
          - {labels: '{alertname="PraetorServiceCrashLoops",service_name="api"}', value: 1}

  - name: A call has failed if its last hop has failed or denied it
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="db",reporter="source",outcome="passed"}
        values: 0+30x30
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="db",reporter="destination",outcome="timeout"}
        values: 0+30x30
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="cache",reporter="source",outcome="passed"}
        values: 0+30x30
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="cache",reporter="destination",outcome="denied"}
        values: 0+30x30
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PraetorCallsFail",source="web",service_name="db"}', value: 1}
          - {labels: '{alertname="PraetorCallsFail",source="web",service_name="cache"}', value: 1}

  - name: Abandoned calls fire, and long polls that their clients leave do not
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="api",reporter="source",outcome="passed"}
        values: 0+30x30
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="api",reporter="source",outcome="abandoned"}
        values: 0+20x30
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="poll",reporter="source",outcome="passed"}
        values: 0+1x30
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="poll",reporter="source",outcome="cancelled"}
        values: 0+30x30
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PraetorCallsDegraded",source="web",service_name="api"}', value: 1}

  - name: A short outage, a single failed call and a new leader fire nothing
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="api",reporter="source",outcome="passed"}
        values: 0+30x10 300 300+30x18
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="api",reporter="source",outcome="failed"}
        values: 0+0x10 30+0x19
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="rare",reporter="source",outcome="failed"}
        values: 0+0x4 1+0x25
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="db",reporter="source",outcome="passed"}
        values: 9000+30x10 0+30x19
      - series: praetor_mesh_calls_total{instance="a",source="web",service_name="db",reporter="source",outcome="failed"}
        values: 8000+0x10 0+0x19
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples: []

  - name: Calls without a route fire only if the gateway has no other calls
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - series: praetor_mesh_calls_total{instance="a",source="scanned",reporter="source",outcome="no-route"}
        values: 0+3000x30
      - series: praetor_mesh_calls_total{instance="a",source="scanned",service_name="api",reporter="source",outcome="passed"}
        values: 0+1x30
      - series: praetor_mesh_calls_total{instance="a",source="typo",reporter="source",outcome="no-route"}
        values: 0+30x30
      - series: praetor_mesh_calls_total{instance="a",source="typo",service_name="api",reporter="source",outcome="passed"}
        values: 50+0x30
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PraetorCallsHaveNoRoute",source="typo"}', value: 1}

  - name: Slow calls fire above the threshold of their service, and long polls do not
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - {series: 'praetor:mesh_latency_threshold:seconds{service_name="reports"}', values: 5+0x30}
      - {series: 'praetor:mesh_latency_threshold:seconds{service_name="search"}', values: 0.01+0x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="api",le="0.1"}', values: 0+1x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="api",le="1"}', values: 0+1x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="api",le="2.5"}', values: 0+10x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="api",le="20"}', values: 0+10x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="api",le="+Inf"}', values: 0+10x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="reports",le="0.1"}', values: 0+1x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="reports",le="1"}', values: 0+1x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="reports",le="2.5"}', values: 0+10x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="reports",le="20"}', values: 0+10x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="reports",le="+Inf"}', values: 0+10x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="search",le="0.1"}', values: 0+9x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="search",le="1"}', values: 0+9x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="search",le="2.5"}', values: 0+9x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="search",le="20"}', values: 0+9x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="search",le="+Inf"}', values: 0+9x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="poll",le="0.1"}', values: 0+1x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="poll",le="1"}', values: 0+1x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="poll",le="2.5"}', values: 0+1x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="poll",le="20"}', values: 0+1x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="poll",le="+Inf"}', values: 0+10x30}
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PraetorCallsSlow",service_name="api"}', value: 1}
          - {labels: '{alertname="PraetorCallsSlow",service_name="search"}', value: 1}

  - name: Slow calls fire by the 95th percentile, and by the median beside long polls
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="tail",le="1"}', values: 0+90x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="tail",le="10"}', values: 0+90x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="tail",le="20"}', values: 0+100x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="tail",le="+Inf"}', values: 0+100x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="rare",le="1"}', values: 0+97x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="rare",le="10"}', values: 0+97x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="rare",le="20"}', values: 0+100x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="rare",le="+Inf"}', values: 0+100x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="polls",le="1"}', values: 0+90x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="polls",le="10"}', values: 0+90x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="polls",le="20"}', values: 0+90x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="polls",le="+Inf"}', values: 0+100x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="both",le="1"}', values: 0+10x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="both",le="10"}', values: 0+90x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="both",le="20"}', values: 0+90x30}
      - {series: 'praetor_mesh_response_seconds_bucket{service_name="both",le="+Inf"}', values: 0+100x30}
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PraetorCallsSlow",service_name="tail"}', value: 1}
          - {labels: '{alertname="PraetorCallsSlow",service_name="both"}', value: 1}

  - name: Many denied calls fire a warning, and a few do not
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - {series: 'praetor_findings{kind="calls-denied",severity="warning",source="web",service_name="api"}', values: 1+0x30}
      - {series: 'praetor_mesh_calls_total{source="web",service_name="api",reporter="destination",outcome="passed"}', values: 0+60x30}
      - {series: 'praetor_mesh_calls_total{source="web",service_name="api",reporter="destination",outcome="denied"}', values: 0+40x30}
      - {series: 'praetor_mesh_calls_total{source="web",service_name="db",reporter="destination",outcome="passed"}', values: 0+95x30}
      - {series: 'praetor_mesh_calls_total{source="web",service_name="db",reporter="destination",outcome="denied"}', values: 0+5x30}
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="PraetorCallsDegraded",source="web",service_name="api"}', value: 1}

  - name: Failed handshakes fire only if the gateway has no other calls
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - {series: 'praetor_mesh_calls_total{source="scanned",reporter="source",outcome="handshake-failed"}', values: 0+3000x30}
      - {series: 'praetor_mesh_calls_total{source="scanned",service_name="api",reporter="source",outcome="passed"}', values: 0+1x30}
      - {series: 'praetor_mesh_calls_total{source="edge",reporter="source",outcome="handshake-failed"}', values: 0+30x30}
      - {series: 'praetor_mesh_calls_total{source="edge",service_name="api",reporter="source",outcome="passed"}', values: 50+0x30}
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PraetorHandshakesFail",source="edge"}', value: 1}

  - name: The warning about a certificate fires until the critical alert does
    interval: 30s
    input_series:
      - {series: praetor_has_leader, values: 1+0x30}
      - {series: 'praetor_findings{kind="gateway-certificate",severity="warning"}', values: 1+0x19 stale}
      - {series: 'praetor_findings{kind="gateway-certificate",severity="critical"}', values: _x20 1+0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m30s
        exp_samples:
          - {labels: '{alertname="PraetorCertificateProblem",severity="warning"}', value: 1}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="PraetorCertificateProblem",severity="critical"}', value: 1}
