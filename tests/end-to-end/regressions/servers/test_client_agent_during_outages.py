"""Reports about what the users of a client agent see while servers fail. The numbers refer to
https://github.com/hashicorp/consul/issues/.
"""

import pytest

from harness.clusters import start_client, start_cluster
from harness.dns import parse_status
from harness.waiting import run_in_background, wait_until


@pytest.mark.full(reason="it waits for elections, or for gossip to detect failures")
def test_client_agent_during_outages():
    # Requests are held for longer than an election takes on a busy host.
    held = {"performance": {"rpc_hold_timeout": "40s"}}
    servers = start_cluster(config={"autopilot": {"min_quorum": 3, "server_stabilization_time": "2s"}, **held})
    (far,) = start_cluster(1, first=4, dc="dc2")
    far.run_cli("join", "-wan", servers[0].address)
    far.put("/v1/agent/service/register", {"Name": "db"})
    agent = start_client(3, config={"services": [{"name": "web"}], **held})
    short_timeout = start_client(5, config={"limits": {"rpc_client_timeout": "5s"}})
    wait_until(
        lambda: all(it.try_get("/v1/catalog/service/web?stale") for it in servers), "all servers have the service"
    )
    agent.put("/v1/kv/k", "v")
    index = agent.get("/v1/kv/k").index
    got = short_timeout.get(f"/v1/kv/k?index={index}&stale=&wait=9000ms")
    assert got.status == 200, "#13303, #15246: a wait may be longer than the timeouts of RPC"
    paths = [
        f"{path}index={agent.get(path).index}&wait=200s"
        for path in ("/v1/kv/k?", "/v1/kv/k?stale&", "/v1/health/service/web?", "/v1/catalog/service/web?")
    ]
    waits = [run_in_background(lambda path=path: agent.get(path, timeout=230)) for path in paths]
    for it in servers:
        it.kill()
        got = [parse_status(agent.dig("web.service.consul")) for _ in range(10)]
        assert set(got) == {"NOERROR"}, f"#1554: DNS responds while {it.node} is down"
        it.start()
        wait_until(
            lambda: it.get("/v1/operator/autopilot/health").status == 200,
            f"the cluster is healthy after {it.node} has restarted",
        )
    agent.put("/v1/kv/k", "w")
    agent.put("/v1/agent/service/register", {"Name": "web", "Port": 1})
    got = [it.result() for it in waits]
    assert all(it.status == 200 for it in got), f"#13695: no client that waited got an error: {got}"
    for it in servers[1:]:
        it.kill()
    wait_until(lambda: servers[0].try_get("/v1/status/leader") == "", "the last server has no leader")
    assert agent.resolve("web.service.consul") == [agent.address], "#1888, #2460: DNS responds without a quorum"
    wait_until(
        lambda: agent.resolve("db.service.dc2.consul") == [far.address],
        "#3630: DNS resolves another datacenter without a local quorum",
    )
    got = agent.get("/v1/health/service/db?dc=dc2")
    assert got.status == 200, "#3630: HTTP reaches another datacenter without a local quorum"
    wait_until(lambda: agent.try_get("/v1/status/leader") == "", "#10733: status/leader is empty")
