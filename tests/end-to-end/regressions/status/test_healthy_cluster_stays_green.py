"""A deployment replaces all instances of a service, and then every agent is restarted.

Expected: `status` raises no false alarm. While a server is stopped, `status` rightly reports that server, so the
test requires green again after each restart.
"""

import pytest

from harness.waiting import wait_until
from regressions.status.findings import read_findings, start_healthy_cluster, wait_for_status, wait_until_green


@pytest.mark.full(reason="it restarts five agents one after another")
def test_healthy_cluster_stays_green():
    servers, workers = start_healthy_cluster(clients=2)
    token = {"X-Consul-Token": servers[0].create_service_secret("web")}

    def assert_green(what):
        got = servers[0].run_cli("status")
        assert got.returncode == 0, f"{what}: status exits with 0"

    def register(agent, version, state):
        instance = {"ID": f"web-{version}", "Name": "web", "Port": 80, "Check": {"TTL": "1h", "Status": state}}
        wait_until(
            lambda: agent.put("/v1/agent/service/register", instance, headers=token).status == 200,
            f"web-{version} is registered",
        )

    for worker in workers:
        register(worker, 1, "passing")
    for worker in workers:
        register(worker, 2, "critical")
        assert_green(f"a new instance on {worker.node} is starting")
        worker.put("/v1/agent/check/pass/service:web-2", headers=token)
        worker.put("/v1/agent/service/deregister/web-1", headers=token)
        assert_green(f"the old instance on {worker.node} is gone")

    workers[0].put("/v1/agent/check/fail/service:web-2", headers=token)
    wait_for_status(
        servers[0], 2, "web is degraded: 1 of 2", "a new instance that fails after it has passed is no longer excused"
    )
    workers[0].put("/v1/agent/check/pass/service:web-2", headers=token)

    for worker in workers:
        worker.stop()
        assert_green(f"{worker.node} has left")
        worker.start()
        wait_until(lambda: len(worker.manage("GET", "/v1/health/service/web?passing")) == 2, "its instance is back")
        assert_green(f"{worker.node} is back")

    for server in servers:
        server.stop()
        server.start()
        wait_until_green(workers[0], f"{server.node} has restarted")
        got = read_findings(workers[0])
        assert got == [], "no finding is left"

    for worker in workers:
        worker.put("/v1/agent/service/deregister/web-2", headers=token)
    assert_green("the service is retired")
