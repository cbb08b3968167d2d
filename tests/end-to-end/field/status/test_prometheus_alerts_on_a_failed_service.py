"""Prometheus scrapes a cluster from `init`, with the guide's token and configuration and with the shipped rules.

Expected: one alert fires when the last instance of a service fails, and resolves although the leader has since been
lost.
"""

import http.client
import json
import re
import shutil
import textwrap
import urllib.parse

import pytest

from field.status.findings import start_healthy_cluster
from harness.files import REPOSITORY, make_directory, write_file
from harness.processes import Process
from harness.waiting import wait_until


@pytest.mark.full(reason="the rule waits for a minute")
def test_prometheus_alerts_on_a_failed_service():
    guide = (REPOSITORY / "docs/howto/monitor-with-prometheus.md").read_text()
    servers, (worker,) = start_healthy_cluster(clients=1)
    files = make_directory()
    write_file(
        f"{files}/metrics.token", servers[0].create_token(re.search(r"-rules '(.*?)'", guide, re.S)[1])["SecretID"]
    )
    shutil.copy(f"{servers[0].config_dir}/tls/servers-ca.pem", files)
    shutil.copy(REPOSITORY / "deploy/prometheus/alerts.yml", f"{files}/praetor-alerts.yml")
    config = textwrap.dedent(re.search(r"```yaml\n(.*?)```", guide, re.S)[1]).replace("/etc/prometheus", files)
    config = re.sub(r"10\.0\.0\.1(\d)", lambda it: servers[int(it[1]) - 1].address, config)
    write_file(f"{files}/prometheus.yml", re.sub(r": \d+s\n", ": 5s\n", config))
    flags = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", f"--web.listen-address={worker.address}:9090"]
    Process("prometheus", ["prometheus", "--log.level=warn", *flags], cwd=files).start()

    def query(expression):
        """The series, or None if Prometheus has not started or rejects the expression."""
        try:
            connection = http.client.HTTPConnection(worker.address, 9090, timeout=10)
            connection.request("GET", "/api/v1/query?query=" + urllib.parse.quote(expression))
            response = connection.getresponse()
            return json.load(response)["data"]["result"] if response.status == 200 else None
        except OSError:
            return None

    def wait_for_series(expression, what):
        wait_until(
            lambda: query(expression), what, pause=0.5, show=lambda: query('{__name__=~"up|ALERTS|praetor_findings"}')
        )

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
