"""Nodes with dots in their name (host names mostly have them), tags with dots, services with underscores did not
resolve.

https://github.com/hashicorp/consul/issues/39
https://github.com/hashicorp/consul/issues/533
"""

from harness.agents import Agent


def test_dots_and_underscores_in_names():
    agent = Agent("-datacenter", "Orion_SA")
    agent.put(
        "/v1/catalog/register",
        {
            "Node": "consul2.orion.example.com",
            "Address": "10.1.1.1",
            "Service": {"Service": "my_web-app", "Port": 80, "Tags": ["v1.2.3", "node"]},
        },
    )
    agent.put(
        "/v1/catalog/register", {"Node": "a.service", "Address": "10.1.1.2", "Service": {"Service": "node", "Port": 80}}
    )
    for name, expected in {
        "consul2.orion.example.com.node.consul": "10.1.1.1",
        "consul2.orion.example.com.node.Orion_SA.consul": "10.1.1.1",
        "my_web-app.service.consul": "10.1.1.1",
        "v1.2.3.my_web-app.service.consul": "10.1.1.1",
        "_my_web-app._v1.2.3.service.consul": None,
        "node.my_web-app.service.consul": "10.1.1.1",
        "node.service.consul": "10.1.1.2",
        "a.service.node.consul": "10.1.1.2",
    }.items():
        if expected:
            assert agent.resolve(name) == [expected], f"{name + ' resolves'}: {agent.dig(name)}"
    target = agent.resolve("my_web-app.service.consul", "SRV")[0].split()[3]
    assert agent.resolve(target) == ["10.1.1.1"], f"{'the target of SRV resolves: ' + target}: {agent.dig(target)}"
    assert agent.resolve("_my_web-app._tcp.service.consul", "SRV") and agent.resolve(
        "_my_web-app._tcp.consul", "SRV"
    ), "the form of RFC 2782 resolves"
