"""Compared with Consul 1.16.4.

Expected: a transaction keeps all of a service's Proxy and Connect; the catalog rejects metadata over 512 characters;
the web UI's node has the version of the member at its address; Consul's log lines for services and checks; only the
names of metrics that such an agent of Consul lists.
"""

from harness.agents import Agent
from harness.waiting import wait_until


def test_proxy_fields_and_metadata_match_consul():
    telemetry = {"telemetry": {"prometheus_retention_time": "1m", "disable_hostname": True}}
    agent = Agent(config=telemetry)

    proxy = {
        "DestinationServiceName": "ledger",
        "DestinationServiceID": "ledger-2",
        "LocalServiceAddress": "127.0.0.9",
        "LocalServicePort": 6100,
        "Mode": "transparent",
        "TransparentProxy": {"DialedDirectly": True},
        "Config": {"protocol": "http"},
        "MeshGateway": {"Mode": "local"},
        "AccessLogs": {"Enabled": True},
        "Expose": {
            "Checks": True,
            "Paths": [{"ListenerPort": 21500, "Path": "/m", "LocalPathPort": 1, "Protocol": "http"}],
        },
        "Upstreams": [
            {
                "DestinationType": "service",
                "DestinationName": "db",
                "Datacenter": "dc2",
                "LocalBindPort": 7001,
                "MeshGateway": {"Mode": "none"},
            }
        ],
    }
    services = [
        {"ID": "side", "Service": "side", "Kind": "connect-proxy", "Port": 21900, "Proxy": proxy},
        {"ID": "own", "Service": "own", "Port": 1, "Connect": {"Native": True}},
    ]
    got = agent.put(
        "/v1/txn",
        [{"Node": {"Verb": "set", "Node": {"Node": "twin", "Address": agent.address}}}]
        + [{"Service": {"Verb": "set", "Node": "twin", "Service": it}} for it in services],
    )
    assert got.status == 200, "a transaction sets a proxy and a native service"
    stored = agent.get("/v1/catalog/node/twin").json["Services"]
    assert stored["side"]["Proxy"] == proxy and stored["own"]["Connect"] == {"Native": True}, (
        f"the catalog has all their fields: {stored}"
    )

    got = agent.put(
        "/v1/catalog/register",
        {"Node": "far", "Address": "192.0.2.5", "Service": {"Service": "web", "Meta": {"k": "x" * 513}}},
    )
    assert got.status == 500 and "Value is too long" in got.text and agent.get("/v1/catalog/node/far").json is None, (
        "metadata over 512 characters is rejected"
    )

    agent.put("/v1/catalog/register", {"Node": "far", "Address": "192.0.2.5"})
    listed = {node["Node"]: list(node["Meta"] or {}) for node in agent.get("/v1/internal/ui/nodes").json}
    assert (listed["twin"], listed["far"]) == (["consul-version"], []), (
        f"only the node at a member's address has its version: {listed}"
    )
    assert list(agent.get("/v1/internal/ui/node/twin").json["Meta"]) == ["consul-version"], (
        "the node also has its version when it is read alone"
    )

    for path, body, line in [
        ("service/register", {"Name": "winch"}, "Synced service: service=winch"),
        ("check/register", {"Name": "rope", "TTL": "1h"}, "Synced check: check=rope"),
        ("service/deregister/winch", None, "Deregistered service: service=winch"),
        ("check/deregister/rope", None, "Deregistered check: check=rope"),
    ]:
        agent.put(f"/v1/agent/{path}", body)
        wait_until(lambda: line in agent.read_log(), f"the log says: {line}")

    metrics = agent.get("/v1/agent/metrics?format=prometheus").text
    names = [
        name
        for name in ("consul_autopilot_healthy", "consul_rpc_server_call", "consul_raft_logstore_verifier")
        if name in metrics
    ]
    assert names == ["consul_autopilot_healthy"], "a server lists no metric that it is not configured for"
    metrics = (
        Agent("-retry-join", agent.address, host=1, role=(), config=telemetry)
        .get("/v1/agent/metrics?format=prometheus")
        .text
    )
    assert "consul_client_rpc" in metrics and "consul_autopilot" not in metrics, "a client lists no metric of autopilot"
