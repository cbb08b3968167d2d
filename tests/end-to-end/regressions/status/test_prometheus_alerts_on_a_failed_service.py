"""Prometheus scrapes a cluster from `init`, with the guide's token and configuration and with the shipped rules.

Expected: one alert fires when the last instance of a service fails, and resolves although the leader has since been
lost.
"""

import json

import pytest

from harness.files import REPOSITORY
from regressions.status.findings import start_healthy_cluster
from regressions.status.prometheus import Prometheus


@pytest.mark.full(reason="the rule waits for a minute")
def test_prometheus_alerts_on_a_failed_service():
    servers, (worker,) = start_healthy_cluster(clients=1)
    prometheus = Prometheus(servers, interval="5s")
    query, wait_for_series = prometheus.query, prometheus.wait_for_series

    def report(instance, result):
        worker.manage("PUT", f"/v1/agent/check/{result}/service:{instance}")

    for instance in ("a", "b"):
        registration = {"ID": instance, "Name": "billing", "Check": {"TTL": "1h", "Status": "passing"}}
        worker.manage("PUT", "/v1/agent/service/register", registration)
    passing = 'praetor_service_instances{service_name="billing",status="passing"}'
    wait_for_series(f"sum(up) == 6 and count({passing} == 2) == 3", "all servers report both instances")
    wait_for_series("absent(ALERTS)", "a healthy cluster has no pending alert")
    wait_for_series("count(praetor_server_disk_free_bytes > 0) == 9", "each server reports all disks")
    panels = json.loads((REPOSITORY / "deploy/grafana/praetor.json").read_text())["panels"]
    queries = [
        target["expr"].replace("$__rate_interval", "1m") for panel in panels for target in panel.get("targets", [])
    ]
    got = [it for it in queries if query(it) is None]
    assert not got, "Prometheus accepts the dashboard's queries"

    down = 'ALERTS{alertname="PraetorServiceDown",service_name="billing"}'
    report("a", "fail")
    wait_for_series(
        'ALERTS{kind="service-degraded"} and on () ' + f"absent({down})", "one failed instance is only a warning"
    )
    report("b", "fail")
    # Two steps, because each step may wait for only a minute.
    wait_for_series(
        'time() - ALERTS_FOR_STATE{alertname="PraetorServiceDown"} > 30', "the alert is pending for half of its minute"
    )
    wait_for_series(f'count({down} and ALERTS{{alertstate="firing"}}) == 1', "one alert fires")

    leader = next(it for it in servers if it.get("/v1/status/leader").json == f"{it.address}:8300")
    leader.kill()
    wait_for_series('ALERTS{alertname="PraetorServerMissing"}', "the other servers report the lost leader")
    report("a", "pass")
    wait_for_series(f"count({passing} == 1) == 2 and on () absent({down})", "the alert resolves under the new leader")
