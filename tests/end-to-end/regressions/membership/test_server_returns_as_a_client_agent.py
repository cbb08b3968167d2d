"""A server came back as a client agent: it stayed in the Raft configuration, and agents kept calling it.

Expected: it leaves all lists of servers.

https://github.com/hashicorp/consul/issues/2670
https://github.com/hashicorp/consul/pull/6550
https://github.com/hashicorp/consul/issues/5650
"""

from harness.clusters import list_raft_peers, start_client, wait_for_leader
from harness.waiting import wait_for_value, wait_until


def test_server_returns_as_a_client_agent(servers):
    agent = start_client(3)
    old = next(it for it in servers[1:] if it is not wait_for_leader(servers))
    old.kill()
    old.role = ()
    old.start(wait=False)
    first = servers[0]
    wait_until(
        lambda: len(list_raft_peers(first)) == 2,
        "#6550: the former server leaves the Raft configuration",
        show=lambda: list_raft_peers(first),
    )

    def count_known_servers():
        return agent.try_get("/v1/agent/self")["Stats"]["consul"]["known_servers"]

    wait_for_value(count_known_servers, "2", "#2670: client agents forget the server")
    assert all(agent.put("/v1/kv/k", "v").status == 200 for _ in range(10)), "#5650: requests work"
    wait_until(
        lambda: old.address not in first.resolve("consul.service.consul"),
        "consul.service.consul omits the former server",
        show=lambda: first.resolve("consul.service.consul"),
    )
