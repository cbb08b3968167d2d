# For `promtool test rules`. Most tests compare all firing alerts, so they also fail if a finding fires two alerts.
rule_files: [../../../deploy/prometheus/alerts.yml]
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
