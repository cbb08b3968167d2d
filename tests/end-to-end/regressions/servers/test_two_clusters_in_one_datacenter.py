"""Servers of two Raft clusters meet in one datacenter, because old servers start again after a rebuild, or because
`init -restore` ran on two hosts. Neither cluster loses data, `status` names both, and a client agent uses only one.
"""

import glob
import re
from pathlib import Path

import pytest

from harness.clusters import list_voters, read_members, start_client, start_cluster, start_server, try_write
from harness.files import make_directory
from harness.machines import Machine
from harness.waiting import wait_until


def read_cluster_id(server):
    path = Path(server.data_dir, "raft/cluster-id")
    wait_until(path.exists, f"{server.node} saves its Raft cluster ID")
    return path.read_text().strip()


def wait_for_finding(server, other):
    ids = [read_cluster_id(it) for it in (server, other)]

    def is_reported():
        findings = server.manage("GET", "/v1/praetor/status")["Findings"]
        problems = [it["Problem"] for it in findings if (it["Kind"], it["Severity"]) == ("two-clusters", "critical")]
        return any(all(word in problem for word in (*ids, server.node, other.node)) for problem in problems)

    wait_until(is_reported, f"the status of {server.node} names both clusters")


def list_keys(agent):
    return agent.try_get("/v1/kv/?keys&stale")


def test_old_servers_return_after_a_rebuild():
    old = start_cluster()
    assert len({read_cluster_id(it) for it in old}) == 1, "the servers agree on the ID"
    wait_until(lambda: old[0].try_get("/v1/connect/ca/roots"), "the old cluster has a CA")
    backup = old[0].get("/v1/snapshot").require_ok().body
    client = start_client(5)
    saved = Path(client.data_dir, "raft-cluster")
    wait_until(lambda: saved.exists() and ".consul" in saved.read_text(), "the client agent knows the trust domain")
    wait_until(lambda: try_write(client, "old"), "the client agent writes to the old cluster")
    for server in old:
        server.kill()
    wait_until(lambda: list(read_members(client).values()).count(1) == 1, "the client agent notices the loss")

    new = start_server(0, expect=1, join=5, wait=True)
    new.put("/v1/snapshot", backup).require_ok()
    wait_until(lambda: try_write(client, "new"), "the client agent moves to the rebuilt cluster")
    for server in old[1:]:
        server.start(wait=False)
    wait_until(lambda: list_keys(old[1]) == ["old"], "the old servers elect a leader, and keep their data")
    old[1].manage("PUT", f"/v1/agent/join/{new.address}")
    wait_for_finding(new, old[1])
    wait_for_finding(old[1], new)
    assert list_keys(new) == list_keys(client) == ["new"], "the rebuilt cluster keeps its data and its client agent"
    assert 'error="it belongs to' not in new.read_log(), "the rejections do not flood the log"
    assert list_voters(new) == [new.address], "no old server becomes a peer"
    wait_until(lambda: new.resolve("consul.service.consul") == [new.address], "DNS lists no old server")

    client.kill()
    client.start(wait=False)
    wait_until(lambda: client.try_get("/v1/agent/self"), "the client agent runs")
    client.manage("PUT", f"/v1/agent/join/{old[1].address}")
    assert wait_until(lambda: list_keys(client), "the client agent reads") == ["new"], "a restart does not move it"

    new.kill()
    wait_until(lambda: list_keys(client) == ["old"], "the client agent moves to the only cluster that has a leader")


def test_snapshot_restore_and_peers_json_keep_the_id():
    server = start_server(0, expect=1, wait=True)
    before = read_cluster_id(server)
    server.put("/v1/snapshot", server.get("/v1/snapshot").body).require_ok()
    server.kill()
    node_id = Path(server.data_dir, "node-id").read_text().strip()
    Path(server.data_dir, "raft/peers.json").write_text(f'[{{"id": "{node_id}", "address": "{server.address}:8300"}}]')
    server.start()
    wait_until(lambda: before in server.get("/v1/agent/members").text, "the server announces its old ID")


@pytest.mark.full(reason="it runs init three times")
def test_init_restore_runs_on_two_hosts():
    old = Machine(0, "s1")
    old.init()
    key = re.search(r"praetor-recovery1\S+", old.init_output)[0]
    backups = make_directory()
    assert old.run_cli("settings", "backups", backups).returncode == 0, "backups are turned on"
    backup = wait_until(lambda: glob.glob(f"{backups}/*.identity"), "the leader writes a backup")[0]
    old.kill()

    one, other = Machine(1, "s2"), Machine(2, "s3")
    for server in (one, other):
        result = server.set_up("init", "-restore", backup.removesuffix(".identity"), input=key)
        assert result.returncode == 0, result.err
        server.start()
    one.manage("PUT", f"/v1/agent/join/{other.address}")
    wait_for_finding(one, other)
    wait_for_finding(other, one)
    assert len({read_cluster_id(it) for it in (old, one, other)}) == 3, "each restore begins a new cluster"
