"""Reports about restarts of servers. The numbers refer to https://github.com/hashicorp/consul/issues/."""

import time

import pytest

from harness.clusters import list_raft_peers, list_voters, read_members, start_cluster, start_server, wait_for_leader
from harness.waiting import wait_until


@pytest.mark.full(reason="it waits for elections, or for gossip to detect failures")
def test_restarts():
    servers = start_cluster(config={"autopilot": {"min_quorum": 3, "server_stabilization_time": "2s"}})
    leader = wait_for_leader(servers)
    first, second = [it for it in servers if it is not leader]
    leader.put("/v1/kv/k", "v")
    first.kill()
    wait_until(lambda: read_members(leader).get(first.node) == 4, "#5922: the killed server fails")
    time.sleep(12)  # Without min_quorum, autopilot would remove the server in this time.
    assert len(list_voters(leader)) == 3, "#5922: min_quorum keeps a dead voter"
    wait_until(
        lambda: leader.get("/v1/operator/autopilot/health").status == 429,
        "#2788: autopilot reports the cluster as unhealthy",
    )
    first.start()
    assert first.run_cli("leave").returncode == 0, "the leave command succeeds"
    wait_until(lambda: len(list_voters(leader)) == 2, "the server that has left loses its vote")
    first.stop()
    first.start(wait=False)
    wait_until(lambda: first.try_get("/v1/agent/members"), "the restarted server serves HTTP")
    first.run_cli("join", leader.address)
    wait_until(
        lambda: len(list_voters(leader)) == 3,
        "#3110: a server that left votes again",
        show=lambda: list_raft_peers(leader),
    )

    for it in servers:
        it.kill()
    first.start(wait=False)
    wait_until(lambda: first.try_get("/v1/agent/members"), "the server that restarts alone serves HTTP")
    got = first.get("/v1/kv/k?stale")
    assert got.text == "No cluster leader", "#4554: a server that restarts alone does not report the key as missing"
    leader.start(wait=False)
    second.start(wait=False)
    wait_until(
        lambda: all(it.try_get("/v1/kv/k") for it in servers), "#454, #2073: all three servers serve the key again"
    )

    # https://github.com/hashicorp/raft/issues/122
    first.kill()
    second.kill()
    # Until its lease expires, a remaining leader would add the new servers, and they would report it as their leader.
    wait_until(lambda: leader.try_get("/v1/status/leader") == "", "the remaining server has no leader")
    fresh = [start_server(n, 3, servers.index(leader)) for n in (6, 7)]
    wait_until(lambda: all(it.try_get("/v1/agent/members") for it in fresh), "the new servers serve HTTP")
    time.sleep(10)
    got = [it.try_get("/v1/status/leader") for it in fresh]
    assert got == ["", ""], "raft 122: two new servers and an old server do not bootstrap a new cluster"
