"""An operator mistypes the name of a node to revoke, or picks the snapshot of another cluster.

Expected: the command changes nothing, unless it has the flag -force.
"""

from pathlib import Path

import pytest

from harness.machines import Machine
from harness.waiting import wait_until
from regressions.status.findings import MACHINE_CONFIG, start_single_server


@pytest.mark.full(reason="it sets up two hosts")
def test_running_node_is_revoked_only_with_the_flag():
    def count_instances():
        return len(server.manage("GET", "/v1/health/service/api?passing"))

    server = start_single_server()
    worker = Machine(1, "c1", MACHINE_CONFIG)
    worker.set_up("join", server.join_tokens[1])
    worker.start()
    worker.manage("PUT", "/v1/agent/service/register", {"Name": "api", "Port": 80})
    wait_until(lambda: count_instances() == 1, "the instance is in the catalog")

    got = server.run_cli("machine", "revoke", "c1")
    assert got.returncode == 1 and "it is running" in got.err
    assert count_instances() == 1, "the node keeps its service"

    assert server.run_cli("machine", "revoke", "-force", "c1").out.startswith("Revoked c1."), "the token still existed"


@pytest.mark.full(reason="it sets up two clusters")
def test_snapshot_of_another_cluster_is_restored_only_with_the_flag():
    def save(server, file):
        wait_until(lambda: server.manage("GET", "/v1/connect/ca/roots")["Roots"], "the cluster has a CA")
        assert server.run_cli("snapshot", "save", file).returncode == 0

    other = Machine(1, "other", MACHINE_CONFIG)
    other.init()
    other.manage("PUT", "/v1/kv/origin", "other")
    save(other, "other.snap")
    other_token = {"X-Consul-Token": other.management_token}
    server = start_single_server()
    save(server, "own.snap")

    got = server.run_cli("snapshot", "restore", "-", input=Path("other.snap").read_bytes())
    assert got.returncode == 1 and "it is from another cluster" in got.err
    assert server.run_cli("snapshot", "restore", "own.snap").returncode == 0, "the cluster's own snapshot needs no flag"

    assert server.run_cli("snapshot", "restore", "-force", "other.snap").returncode == 0
    assert server.get("/v1/kv/origin?raw", headers=other_token).text == "other"
