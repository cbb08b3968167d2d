"""Advertised addresses, their translation, and the failover of a prepared query between two datacenters
(tests/support/surface/core.tsv).
"""

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import wait_until


def read_node_address(agent, query):
    return agent.get("/v1/health/service/" + query).json[0]["Node"]["Address"]


def test_settings_of_two_datacenters():
    far = Agent(
        host=1,
        config={
            "datacenter": "dc2",
            "serf_wan": get_address(2),
            "advertise_addr_wan": get_address(2),
            "advertise_addr_ipv6": "2001:db8::1",
            "advertise_addr_wan_ipv6": "2001:db8::2",
            "tagged_addresses": {"own": "192.0.2.9"},
        },
    )

    def read_tagged_addresses():
        return far.get("/v1/catalog/node/n1").json["Node"]["TaggedAddresses"] or {}

    wait_until(
        lambda: (
            [read_tagged_addresses().get(tag) for tag in ("wan", "lan_ipv6", "wan_ipv6", "own")]
            == [get_address(2), "2001:db8::1", "2001:db8::2", "192.0.2.9"]
        ),
        "the catalog has the advertised addresses",
        show=read_tagged_addresses,
    )
    assert far.resolve("n1.node.consul", "AAAA") == ["2001:db8::1"], (
        "DNS has the IPv6 address of an agent that is bound to IPv4"
    )
    far.kill()

    far = Agent(host=1, config={"datacenter": "dc2"})
    near = Agent(config={"start_join_wan": [far.address], "translate_wan_addrs": True})
    for agent, service in ((far, "db"), (near, "web")):
        agent.put(
            "/v1/catalog/register",
            {
                "Node": "x",
                "Address": "10.0.0.1",
                "TaggedAddresses": {"wan": "192.0.2.1"},
                "Service": {"Service": service},
            },
        )
    wait_until(
        lambda: near.get("/v1/catalog/nodes?dc=dc2").status == far.get("/v1/catalog/nodes?dc=dc1").status == 200,
        "the datacenters are joined",
    )
    assert read_node_address(near, "db?dc=dc2") == "192.0.2.1", (
        "HTTP has the WAN address of a node in another datacenter"
    )
    assert near.resolve("db.service.dc2.consul") == ["192.0.2.1"], (
        "DNS has the WAN address of a node in another datacenter"
    )
    assert [read_node_address(near, "web")] == near.resolve("web.service.consul") == ["10.0.0.1"], (
        "addresses in the local datacenter are not translated"
    )
    assert [read_node_address(far, "web?dc=dc1")] == far.resolve("web.service.dc1.consul") == ["10.0.0.1"], (
        "nothing is translated without the key"
    )

    near.request("POST", "/v1/query", {"Name": "q", "Service": {"Service": "db", "Failover": {"NearestN": 1}}})
    found = near.get("/v1/query/q/execute").json
    assert (found["Datacenter"], found["Failovers"]) == ("dc2", 1), (
        f"a query fails over to the nearest datacenter: {found}"
    )
    assert near.resolve("q.query.consul") == ["192.0.2.1"], "a query also fails over in DNS, with the WAN address"
