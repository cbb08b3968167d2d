"""A service with IPv4 addresses only returned NXDOMAIN to AAAA: dual-stack clients (musl, getaddrinfo) then gave the
whole name up.

Expected: NOERROR, no response, the SOA once with the configured negative TTL, so that a resolver may keep it.

https://github.com/hashicorp/consul/pull/1217
https://github.com/hashicorp/consul/pull/1195
https://github.com/hashicorp/consul/issues/4713
"""

from harness.agents import Agent
from harness.dns import parse_section, parse_status


def test_aaaa_query_for_an_ipv4_service():
    agent = Agent(config={"dns_config": {"soa": {"min_ttl": 60}}})
    agent.put("/v1/catalog/register", {"Node": "n", "Address": "10.1.1.1", "Service": {"Service": "web", "Port": 80}})
    out = agent.dig("web.service.consul", "AAAA")
    assert parse_status(out) == "NOERROR", "a name that exists gets NOERROR"
    assert not parse_section(out, "ANSWER"), "the answer section is empty"
    soa = parse_section(out, "AUTHORITY")
    assert len(soa) == 1 and soa[0][3] == "SOA" and soa[0][4].split()[-1] == "60" and soa[0][1] == "60", (
        f"the response has one SOA record with a negative TTL of 60: {out}"
    )
    out = agent.dig("nothere.service.consul", "AAAA")
    assert parse_status(out) == "NXDOMAIN" and len(parse_section(out, "AUTHORITY")) == 1, (
        "an unknown service is NXDOMAIN with one SOA"
    )
