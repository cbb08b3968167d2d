"""A node leaves with the last instance of a service, and autopilot removes a dead leader. No check fails afterwards.

Expected: `status` names what was lost and when, until it is back or an operator has dismissed the finding.
"""

import pytest

from harness.acl import build_token_header
from harness.waiting import wait_until
from regressions.status.findings import read_findings, start_healthy_cluster, wait_for_status, wait_until_green


@pytest.mark.full(reason="it waits for gossip and autopilot to remove a dead server")
def test_lost_service_and_lost_server():
    servers, (worker, watcher) = start_healthy_cluster(clients=2)
    for name in ("web", "batch"):
        worker.configure(
            {"service": {"name": name, "port": 80, "token": watcher.create_service_secret(name)}}, name=name
        )
    worker.run_cli("reload")
    wait_until(
        lambda: {"web", "batch"} <= set(watcher.manage("GET", "/v1/catalog/services")),
        "the services are in the catalog",
    )

    worker.stop()
    wait_for_status(
        watcher,
        3,
        r"web lost its last instance at 20\S+\.\s+Its node c1 left the cluster",
        "the lost service is named, with the time and the cause",
    )
    reader = watcher.create_token('service "batch" { policy = "read" } node_prefix "" { policy = "read" }')
    assert [it["ID"] for it in read_findings(watcher, build_token_header(reader))] == [
        "service-lost/batch",
        "node-left/c1",
    ], "a token sees only its own services"
    assert (
        "Permission denied"
        in watcher.run_cli("status", "-dismiss", "service-lost/batch", "-token", reader["SecretID"]).err
    ), "a reader cannot dismiss"
    assert watcher.run_cli("status", "-dismiss", "service-lost/typo").returncode == 1, "an unknown ID is an error"
    assert watcher.run_cli("status", "-dismiss", "service-lost/batch").returncode == 0, "an operator can dismiss"

    dead = next(it for it in servers if watcher.get("/v1/status/leader").json.startswith(it.address + ":"))
    dead.kill()
    wait_until(
        lambda: len(watcher.try_get("/v1/status/peers") or []) == 2, "autopilot removes the dead leader", pause=0.5
    )
    lost = rf"The server {dead.node} was lost at 20\S+\.\s+2 of 3 servers remain: one more failure will cause an outage"
    wait_for_status(watcher, 3, rf"\ACRITICAL  web lost.*{lost}", "the lost server is named, after the outage")
    assert "batch lost" not in watcher.run_cli("status").out, "the new leader knows the dismissal"

    worker.start()
    wait_for_status(watcher, 2, rf"\AWARNING   {lost}", "the service is back, and the lost server remains")
    dead.start()
    wait_until_green(watcher, "with the server back")
