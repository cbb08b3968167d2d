"""Reports about a datacenter of one server. The numbers refer to https://github.com/hashicorp/consul/issues/."""

import signal

import pytest

from harness.clusters import list_raft_peers, list_voters, read_members, start_client, start_cluster
from harness.files import make_directory, write_file
from harness.hosts import get_address
from harness.waiting import wait_until


@pytest.mark.full(reason="it waits for elections, or for gossip to detect failures")
def test_single_server_and_its_agents():
    (only,) = start_cluster(1)
    agent = start_client(1, config={"services": [{"name": "web"}]})
    agent.put("/v1/kv/k", "v")
    only.stop(signal.SIGTERM)
    wait_until(lambda: read_members(agent).get("n0") != 1, "the client agent notices that the server has stopped")
    only.start()
    wait_until(lambda: agent.try_get("/v1/kv/k"), "#3938, #6672: the client agent finds the restarted server")
    only.kill()
    wait_until(lambda: read_members(agent).get("n0") != 1, "the client agent notices that the server was killed")
    only.address = get_address(2)
    only.start()
    wait_until(lambda: only.try_get("/v1/kv/k"), "#52, #457: the server works at another address")
    wait_until(
        lambda: list_voters(only) == [only.address],
        "nomad 19553: its Raft configuration has the new address",
        show=lambda: list_raft_peers(only),
    )
    wait_until(
        lambda: agent.try_get("/v1/kv/k"),
        "#9235, #838: the client agent finds it there",
        show=lambda: read_members(agent),
    )
    only.kill()
    wait_until(lambda: read_members(agent).get("n0") != 1, "the client agent notices that the moved server was killed")
    only.data_dir = make_directory()
    only.start()
    wait_until(
        lambda: agent.try_get("/v1/catalog/service/web"),
        "#7208: a server that was rebuilt empty gets the agent's services",
        show=lambda: read_members(agent),
    )
    only.stop()
    write_file(f"{only.data_dir}/server_metadata.json", "")
    only.start(wait=False)
    wait_until(
        lambda: not only.is_running() or only.try_get("/v1/catalog/nodes"),
        "#20722: with an empty server_metadata.json, the server starts or exits",
    )
    assert only.is_running() or "Delete the file" in only.read_log(), (
        "#20722: with an empty server_metadata.json, the server starts or says what to do"
    )
