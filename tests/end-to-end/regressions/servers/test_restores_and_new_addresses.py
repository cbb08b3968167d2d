"""Reports about restores, and about servers at new addresses. The numbers refer to
https://github.com/hashicorp/consul/issues.

Expected: a client agent that is never restarted writes again, and its views and its services follow.
"""

import pytest

from harness.clusters import list_voters, start_client, try_write, wait_for_leader
from harness.hosts import get_address
from harness.waiting import wait_for_value, wait_until


def move(moved, hosts):
    for it in moved:
        it.kill()
    for it, host in zip(moved, hosts):
        it.address = host
        it.start(wait=False)


@pytest.mark.full(reason="it needs four agents, and waits for elections")
def test_restores_and_new_addresses(servers):
    agent = start_client(3)

    def register(name):
        agent.put("/v1/agent/service/register", {"ID": name, "Name": "web"})

    def read_view():
        got = agent.get("/v1/health/service/web?stale")
        return got.headers["X-Consul-Query-Backend"] == "streaming" and [it["Service"]["ID"] for it in got.json]

    def wait_for_recovery(what):
        hosts = sorted(it.address for it in servers)
        wait_until(lambda: try_write(agent), f"{what}: the client agent writes")
        wait_for_value(lambda: list_voters(agent), hosts, f"{what}: all vote")
        wait_until(
            lambda: sorted(agent.resolve("consul.service.consul")) == hosts,
            f"{what}: DNS has the servers",
            show=lambda: agent.resolve("consul.service.consul"),
        )

    register("a")
    agent.put("/v1/kv/key", "saved")
    snapshot = agent.get("/v1/snapshot").body
    register("b")
    agent.put("/v1/kv/key", "later")
    wait_until(lambda: read_view() == ["a", "b"], "the service has a view")
    assert agent.put("/v1/snapshot", snapshot).status == 200 and agent.get("/v1/kv/key?raw").text == "saved", (
        "#3002: a key is restored"
    )
    wait_until(
        lambda: len(agent.try_get("/v1/catalog/service/web") or []) == 2 and read_view() == ["a", "b"],
        "#2583: a later instance returns",
    )

    move([wait_for_leader(servers)], [get_address(10)])
    assert agent.resolve("web.service.consul") == [agent.address], "#1554, #1604: DNS responds without the leader"
    wait_for_recovery("#1580, #2142: the leader has moved")
    move(servers, [get_address(20 + n) for n in range(3)])
    register("c")
    wait_for_recovery("#838, #3902: all have moved")
    wait_until(lambda: read_view() == ["a", "b", "c"], "the view gets what was registered meanwhile")
    assert agent.put("/v1/snapshot", snapshot).status == 200, "a snapshot with the old addresses is restored"
    wait_for_recovery("hashicorp/consul-helm 650: after that restore")
    wait_until(lambda: read_view() == ["a", "b", "c"], "the instances return after that restore")
