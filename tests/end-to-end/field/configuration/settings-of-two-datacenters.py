"""Advertised addresses, their translation, and the failover of a prepared query between two datacenters (tests/support/surface/core.tsv)."""

from field import *

far = Agent(
    which=1,
    config={
        "datacenter": "dc2",
        "serf_wan": address(2),
        "advertise_addr_wan": address(2),
        "advertise_addr_ipv6": "2001:db8::1",
        "advertise_addr_wan_ipv6": "2001:db8::2",
        "tagged_addresses": {"own": "192.0.2.9"},
    },
)
tagged = lambda: far.get("/v1/catalog/node/n1").json["Node"]["TaggedAddresses"] or {}
check(
    until(
        lambda: (
            [tagged().get(tag) for tag in ("wan", "lan_ipv6", "wan_ipv6", "own")]
            == [address(2), "2001:db8::1", "2001:db8::2", "192.0.2.9"]
        )
    ),
    "the catalog has the advertised addresses",
    tagged(),
)
check(
    far.short("n1.node.consul", "AAAA") == ["2001:db8::1"], "DNS has the IPv6 address of an agent that is bound to IPv4"
)
far.stop(signal.SIGKILL)

far = Agent(which=1, config={"datacenter": "dc2"})
near = Agent(config={"start_join_wan": [far.host], "translate_wan_addrs": True})
for agent, service in ((far, "db"), (near, "web")):
    agent.put(
        "/v1/catalog/register",
        {"Node": "x", "Address": "10.0.0.1", "TaggedAddresses": {"wan": "192.0.2.1"}, "Service": {"Service": service}},
    )
check(
    until(lambda: near.get("/v1/catalog/nodes?dc=dc2").status == far.get("/v1/catalog/nodes?dc=dc1").status == 200),
    "the datacenters are joined",
)
by_http = lambda agent, query: agent.get("/v1/health/service/" + query).json[0]["Node"]["Address"]
check(by_http(near, "db?dc=dc2") == "192.0.2.1", "HTTP has the WAN address of a node in another datacenter")
check(near.short("db.service.dc2.consul") == ["192.0.2.1"], "and so has DNS")
check(
    [by_http(near, "web")] == near.short("web.service.consul") == ["10.0.0.1"], "the own datacenter is not translated"
)
check(
    [by_http(far, "web?dc=dc1")] == far.short("web.service.dc1.consul") == ["10.0.0.1"],
    "nothing is translated without the key",
)

near.request("POST", "/v1/query", {"Name": "q", "Service": {"Service": "db", "Failover": {"NearestN": 1}}})
found = near.get("/v1/query/q/execute").json
check((found["Datacenter"], found["Failovers"]) == ("dc2", 1), "a query fails over to the nearest datacenter", found)
check(near.short("q.query.consul") == ["192.0.2.1"], "by DNS too, with the WAN address")
done()
