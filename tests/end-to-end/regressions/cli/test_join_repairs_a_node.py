"""`join -repair` brings back a node that has missed a rotation, or that was revoked, renamed or cloned.

Expected: the node keeps its services, and the flag undoes neither a revocation nor the ownership of a name.
"""

import shutil
import signal
from pathlib import Path

import pytest

from harness.clusters import list_voters
from harness.machines import Machine
from harness.waiting import wait_for_value, wait_until


def start_cluster():
    server, worker = Machine(0, "s1"), Machine(1, "c1")
    _, token = server.init()
    worker.set_up("join", token)
    worker.start()
    assert worker.run_cli("services", "add", "web", "-port", "80").returncode == 0
    wait_for_instances(server, "c1")
    return server, worker, token


def wait_for_instances(server, *nodes):
    wait_for_value(
        lambda: sorted(it["Node"]["Node"] for it in server.manage("GET", "/v1/health/service/web?passing")),
        list(nodes),
        "the healthy instances of web",
    )


def invite(server, *flags):
    return server.run_cli("machine", "invite", "-config-dir", server.config_dir, *flags).out.strip()


def leave(server, worker):
    worker.stop(signal.SIGINT)
    wait_until(lambda: f"{worker.address}:8301  left" in server.run_cli("members").out, f"{worker.node} has left")


def assert_repairs(machine, token):
    got = machine.set_up("join", "-repair", token)
    assert got.returncode == 0 and "Repaired" in got.out, got
    machine.start()
    got = machine.set_up("join", "-repair", token)
    assert got.returncode == 0 and got.err.startswith("Nothing to do"), f"a second repair changes nothing: {got}"


def assert_rejects(machine, token, words):
    before = Path(machine.config_dir, "praetor-secrets.hcl").read_text()
    got = machine.set_up("join", "-repair", token)
    assert got.returncode == 1 and words in got.err, got
    assert Path(machine.config_dir, "praetor-secrets.hcl").read_text() == before, "the secrets stay"
    return got.err


@pytest.mark.full(reason="it restarts an agent three times")
def test_client_agent_keeps_its_services():
    server, worker, token = start_cluster()

    leave(server, worker)
    assert server.run_cli("keyring", "-rotate").returncode == 0
    assert_repairs(worker, token)
    wait_for_instances(server, "c1")

    leave(server, worker)
    server.manage("PUT", "/v1/acl/token", {"NodeIdentities": [{"NodeName": "c1", "Datacenter": "dc1"}]})
    assert server.run_cli("machine", "revoke", "c1").returncode == 0
    assert_rejects(worker, token, "revoked after the join token was created")
    token = invite(server)
    assert_repairs(worker, token)
    wait_for_instances(server, "c1")

    with open(f"{worker.config_dir}/praetor.hcl", "a") as settings:
        settings.write('node_meta { rack = "7" }\n')
    worker.node = "s1"
    assert "revoke" not in assert_rejects(worker, token, "in use by a running node")
    worker.node = "app"
    assert_rejects(worker, token, "Stop the agent")
    worker.stop(signal.SIGINT)
    assert_repairs(worker, token)
    wait_for_instances(server, "app")
    assert server.manage("GET", "/v1/catalog/node/app")["Node"]["Meta"]["rack"] == "7", "the operator's edit stays"


@pytest.mark.full(reason="it starts four agents")
def test_clone_gets_a_new_identity():
    server, original, token = start_cluster()
    clone = Machine(2, "c1")
    shutil.copytree(original.data_dir, clone.data_dir, dirs_exist_ok=True)
    shutil.copytree(original.config_dir, clone.config_dir, dirs_exist_ok=True, ignore=shutil.ignore_patterns("*.json"))
    settings = Path(clone.config_dir, "praetor.hcl")
    settings.write_text(settings.read_text().replace(original.data_dir, clone.data_dir))

    assert_rejects(clone, token, "If this host is a clone")
    clone.node = "c2"
    assert_repairs(clone, token)

    wait_for_instances(server, "c1", "c2")
    assert len({it["ID"] for it in server.manage("GET", "/v1/catalog/nodes")}) == 3, "each node has its own ID"
    assert "Nothing to do" in original.set_up("join", "-repair", token).err, "the original keeps its token"


@pytest.mark.full(reason="it restarts two agents")
def test_running_nodes_get_new_tokens_under_their_own_names():
    server, worker, _ = start_cluster()
    second, third = Machine(2, "s2"), Machine(3, "s3")
    for machine in second, third:
        machine.set_up("join", server.join_tokens[0])
        machine.start()
    for token in server.manage("GET", "/v1/acl/tokens"):
        if token.get("NodeIdentities") and token["NodeIdentities"][0]["NodeName"] in ("c1", "s2"):
            server.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
    second.run_cli("acl", "set-agent-token", "agent", "a-mistake")

    leave(server, worker)
    assert_repairs(worker, invite(server))
    wait_for_instances(server, "c1")

    token = invite(server, "-server")
    raft_id = Path(second.data_dir, "node-id").read_text()
    second.node = "s4"
    assert_rejects(second, token, "-node is s2, not s4")
    second.node = "s2"
    cluster = Path(second.data_dir, "raft/cluster-id")
    wait_until(cluster.exists, "the server has saved the Raft cluster ID")
    wait_until(lambda: len(list_voters(server)) == 3, "the other two servers have a quorum")
    second.stop()
    own = cluster.read_text()
    cluster.write_text("0" * 32)
    assert_rejects(second, token, "belongs to the Raft cluster")
    cluster.write_text(own)
    assert_repairs(second, token)
    assert Path(second.data_dir, "node-id").read_text() == raft_id, "a server keeps its Raft ID"
    wait_until(
        lambda: (got := server.run_cli("status").out) and "agent token" not in got and "did not" not in got,
        "status no longer asks for an agent token",
    )
