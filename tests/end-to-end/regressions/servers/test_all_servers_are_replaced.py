"""Reports about replacing all servers by new ones. The numbers refer to https://github.com/hashicorp/consul/issues/."""

import pytest

from harness.clusters import list_raft_peers, list_voters, start_client, start_cluster, start_server
from harness.waiting import wait_until


@pytest.mark.full(reason="it waits for elections, or for gossip to detect failures")
def test_all_servers_are_replaced():
    keys = {"autopilot": {"server_stabilization_time": "2s"}}
    old = start_cluster(config=keys)
    assert all(it.get("/v1/operator/autopilot/health").status in (200, 429) for it in old), (
        "#9204: autopilot reports the health right after the election"
    )
    agent = start_client(9, config={"services": [{"name": "web"}]})
    session = agent.put("/v1/session/create", {}).json["ID"]
    agent.put(f"/v1/kv/k?acquire={session}", "v")
    new = [start_server(n, config=keys) for n in (3, 4, 5)]
    wait_until(
        lambda: len(list_voters(old[0])) == 6,
        "#3472, #3768: three more servers vote",
        show=lambda: list_raft_peers(old[0]),
    )
    for it in old[:2]:
        it.kill()
    wait_until(
        lambda: len(list_raft_peers(new[0])) == 4,
        "#4017: two dead servers of six are removed",
        show=lambda: list_raft_peers(new[0]),
    )
    assert old[2].run_cli("leave").returncode == 0, f"#4692: the last old server leaves: {list_raft_peers(new[0])}"
    wait_until(
        lambda: list_voters(new[0]) == [it.address for it in new],
        "#4692: only the new servers are voters",
        show=lambda: list_raft_peers(new[0]),
    )
    assert (
        wait_until(lambda: agent.try_get("/v1/kv/k"), "the client agent reads the lock")[0].get("Session") == session
    ), "the lock is still held"
    wait_until(
        lambda: sorted(agent.resolve("consul.service.consul")) == [it.address for it in new],
        "#1562: the catalog has the new servers only",
    )
