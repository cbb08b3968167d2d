"""Reports about the alternative domain, the records of the zone, node metadata, and prepared queries in DNS."""

from harness.agents import Agent
from harness.dns import parse_section


def list_types(text, name):
    return [record[3] for record in parse_section(text, name)]


def test_domains_zone_records_and_prepared_queries():
    agent = Agent(
        config={
            "alt_domain": "consul.example.com",
            "dns_config": {"enable_additional_node_meta_txt": False, "service_ttl": {"we*": "7s"}},
        }
    )
    for service in (
        {"Service": "web", "Tags": ["rails"], "Port": 80},
        {"Service": "front", "Address": "web.service.consul"},
    ):
        agent.put(
            "/v1/catalog/register",
            {"Node": "one", "Address": "10.0.0.1", "NodeMeta": {"zone": "east"}, "Service": service},
        )

    # https://github.com/hashicorp/consul/issues/10224
    got = agent.dig("web.service.dc1.consul.example.com", "SRV")
    target = "one.node.dc1.consul.example.com."
    assert [record[4] for record in parse_section(got, "ANSWER")] == [f"1 1 80 {target}"], (
        f"#10224: the SRV target is in the domain of the query: {got}"
    )
    assert [record[0] for record in parse_section(got, "ADDITIONAL")] == [target], (
        f"#10224: the address record has the name of the target: {got}"
    )

    # https://github.com/hashicorp/consul/issues/1906
    got = agent.dig("consul", "SOA")
    assert list_types(got, "ANSWER") == ["SOA"] and "SOA" not in list_types(got, "AUTHORITY"), (
        "#1906: the zone has one SOA record, in the response"
    )

    # https://github.com/hashicorp/consul/pull/3353
    got = [agent.resolve(name) for name in agent.resolve("consul", "NS")]
    assert got == [[agent.address]], "#3353: the NS record has a name that resolves to the server"

    # https://github.com/hashicorp/consul/issues/4354
    got = agent.dig("web.service.consul", "A")
    assert list_types(got, "ANSWER") + list_types(got, "ADDITIONAL") == ["A"], (
        "#4354: an address comes without node metadata"
    )
    assert agent.resolve("one.node.consul", "TXT") == ['"zone=east"'], "#4354: a query for TXT still gets the metadata"

    # https://github.com/hashicorp/consul/issues/6567
    got = agent.dig("front.service.consul", "A")
    assert list_types(got, "ANSWER") == ["CNAME", "A"], "#6567: following a CNAME adds no node metadata to the response"

    # https://github.com/hashicorp/consul/pull/2151
    agent.request(
        "POST",
        "/v1/query",
        {
            "Template": {"Type": "name_prefix_match", "Regexp": r"^(?:([^.]+)\.)?([^.]+)$", "RemoveEmptyTags": True},
            "Service": {"Service": "${match(2)}", "Tags": ["${match(1)}"]},
        },
    )
    got = [agent.resolve(f"{name}.query.consul") for name in ("web", "rails.web", "other.web")]
    assert got == [["10.0.0.1"], ["10.0.0.1"], []], "#2151: with RemoveEmptyTags the tag of a template is optional"

    # https://github.com/hashicorp/consul/pull/20563
    for name, ttl, expected in (("long", "1m", "60"), ("zero", "0s", "0"), ("unset", "", "7")):
        agent.request("POST", "/v1/query", {"Name": name, "Service": {"Service": "web"}, "DNS": {"TTL": ttl}})
        got = parse_section(agent.dig(f"{name}.query.consul"), "ANSWER")
        assert [record[1] for record in got] == [expected], (
            f"#20563: a query with the TTL {ttl!r} gets a response with {expected} seconds: {got}"
        )
