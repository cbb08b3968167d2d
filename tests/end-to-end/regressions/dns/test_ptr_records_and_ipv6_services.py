"""A service with an IPv6 address on an IPv4 node: AAAA gives it, A gives nothing (not the node's address), SRV names
a target that resolves, and the reverse look-up of a service's own address finds the service.

https://github.com/hashicorp/consul/pull/4083
https://github.com/hashicorp/consul/pull/1195 (reverse look-ups of services, services of one family)
"""

from harness.dns import parse_section


def test_ptr_records_and_ipv6_services(agent):
    agent.put(
        "/v1/catalog/register",
        {"Node": "n", "Address": "10.1.1.1", "Service": {"Service": "six", "Port": 80, "Address": "2001:db8::6"}},
    )
    assert agent.resolve("six.service.consul", "AAAA") == ["2001:db8::6"], (
        f"an AAAA query gets the service's address: {agent.dig('six.service.consul', 'AAAA')}"
    )
    assert agent.resolve("six.service.consul", "A") == [], (
        f"an A query does not get the node's address: {agent.dig('six.service.consul', 'A')}"
    )
    out = agent.dig("six.service.consul", "SRV")
    target = parse_section(out, "ANSWER")[0][4].split()[3]
    assert agent.resolve(target, "AAAA") == ["2001:db8::6"], f"the target of SRV resolves: {out}"
    assert agent.resolve("-x", "2001:db8::6") == ["six.service.dc1.consul."], (
        f"the service's address has a PTR record: {agent.dig('-x', '2001:db8::6')}"
    )
    assert agent.resolve("-x", "10.1.1.1") == ["n.node.dc1.consul."], (
        f"the node's address has a PTR record: {agent.dig('-x', '10.1.1.1')}"
    )
