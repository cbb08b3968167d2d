"""Reports about the WAN pool. The numbers refer to https://github.com/hashicorp/consul/issues/."""

import pytest

from harness.clusters import read_members, start_client, start_cluster, wait_for_leader
from harness.waiting import wait_until


@pytest.mark.full(reason="it waits for elections, or for gossip to detect failures")
def test_wan_members_come_and_go():
    (near,) = start_cluster(1, node="a.example.org")
    far = start_cluster(3, first=1, dc="dc2")
    agent = start_client(4)
    near.run_cli("join", "-wan", far[0].address)
    wait_until(
        lambda: len(read_members(near, "?wan=1")) == 4 == len(read_members(far[2], "?wan=1")),
        "#1656: one join brings all servers",
        show=lambda: read_members(near, "?wan=1"),
    )
    got = far[1].put("/v1/kv/k?dc=dc1", "v")
    assert got.status == 200, "#12614: a server with dots in its name is reached"
    gone = next(it for it in far if it is not wait_for_leader(far))
    gone.kill()
    got = [agent.get("/v1/catalog/nodes?dc=dc2").status for _ in range(12)]
    assert set(got) == {200}, "#4588: no request fails at a dead server of the other datacenter"
    near.kill()
    rest = [it for it in far if it is not gone]
    wait_until(
        lambda: read_members(rest[0], "?wan=1").get("a.example.org.dc1") == 4, "the killed server fails in the WAN pool"
    )
    got = rest[0].run_cli("force-leave", "-wan", "a.example.org.dc1")
    assert got.returncode == 0, "#6582: force-leave accepts NODE.DC"
    wait_until(
        lambda: read_members(rest[1], "?wan=1").get("a.example.org.dc1") == 3,
        "#6582: force-leave marks the server as left",
        show=lambda: got,
    )
    wait_until(
        lambda: rest[1].try_get("/v1/catalog/datacenters") == ["dc2"], "#5881: the datacenter is no longer listed"
    )
    got = rest[0].run_cli("force-leave", "-wan", "-prune", "a.example.org.dc1")
    wait_until(
        lambda: "a.example.org.dc1" not in read_members(rest[1], "?wan=1"),
        "#8100: -prune removes the member",
        show=lambda: got,
    )
    near.start()
    near.run_cli("join", "-wan", rest[0].address)
    wait_until(lambda: rest[1].try_get("/v1/kv/k?dc=dc1"), "#3414: the pruned server joins again")
