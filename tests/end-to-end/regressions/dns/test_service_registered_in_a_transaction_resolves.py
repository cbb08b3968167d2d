"""No public report: met while writing test_thousands_of_srv_records_over_tcp.py. What is expected is in the
recording of Consul 1.16.4, tests/recordings/golden/recordings-1.16/txn_catalog.json, first step. A node and a
service set by PUT /v1/txn without a datacenter and weights get the server's datacenter and weights 1, like any
other: else an SRV query finds no name for them.
"""


def test_service_registered_in_a_transaction_resolves(agent):
    agent.put(
        "/v1/txn",
        [
            {"Node": {"Verb": "set", "Node": {"Node": "x", "Address": "10.0.0.1"}}},
            {"Service": {"Verb": "set", "Node": "x", "Service": {"ID": "web", "Service": "web", "Port": 80}}},
        ],
    )
    found = agent.get("/v1/health/service/web").json[0]
    assert found["Node"]["Datacenter"] == "dc1", f"the node is in this datacenter: {found['Node']}"
    assert found["Service"]["Weights"] == {"Passing": 1, "Warning": 1}, "the service has weights of 1"
    assert agent.resolve("web.service.consul", "SRV") == ["1 1 80 x.node.dc1.consul."], (
        f"an SRV query finds the service: {agent.dig('web.service.consul', 'SRV')}"
    )
    assert agent.resolve("web.service.consul") == ["10.0.0.1"], "an A query finds the service"
