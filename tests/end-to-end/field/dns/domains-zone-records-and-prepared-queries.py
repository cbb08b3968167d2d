"""Reports about the alternative domain, the records of the zone, node metadata, and prepared queries in DNS."""

from field import *

a = Agent(
    config={
        "alt_domain": "consul.example.com",
        "dns_config": {"enable_additional_node_meta_txt": False, "service_ttl": {"we*": "7s"}},
    }
)
for service in (
    {"Service": "web", "Tags": ["rails"], "Port": 80},
    {"Service": "front", "Address": "web.service.consul"},
):
    a.put(
        "/v1/catalog/register", {"Node": "one", "Address": "10.0.0.1", "NodeMeta": {"zone": "east"}, "Service": service}
    )


def types(text, name):
    return [record[3] for record in section(text, name)]


# https://github.com/hashicorp/consul/issues/10224
got = a.dig("web.service.dc1.consul.example.com", "SRV")
target = "one.node.dc1.consul.example.com."
check(
    [record[4] for record in section(got, "ANSWER")] == [f"1 1 80 {target}"],
    "10224: the SRV target is in the domain of the question",
    got,
)
check(
    [record[0] for record in section(got, "ADDITIONAL")] == [target],
    "10224: the address record has the name of the target",
    got,
)

# https://github.com/hashicorp/consul/issues/1906
got = a.dig("consul", "SOA")
check(
    types(got, "ANSWER") == ["SOA"] and "SOA" not in types(got, "AUTHORITY"),
    "1906: the zone has one SOA record, in the answer",
    got,
)

# https://github.com/hashicorp/consul/pull/3353
got = [a.short(name) for name in a.short("consul", "NS")]
check(got == [[a.host]], "3353: the NS record has a name that resolves to the server", got)

# https://github.com/hashicorp/consul/issues/4354
got = a.dig("web.service.consul", "A")
check(types(got, "ANSWER") + types(got, "ADDITIONAL") == ["A"], "4354: an address comes without node metadata", got)
check(a.short("one.node.consul", "TXT") == ['"zone=east"'], "4354: a question for TXT still gets the metadata")

# https://github.com/hashicorp/consul/issues/6567
got = a.dig("front.service.consul", "A")
check(types(got, "ANSWER") == ["CNAME", "A"], "6567: following a CNAME adds no node metadata to the answer", got)

# https://github.com/hashicorp/consul/pull/2151
a.request(
    "POST",
    "/v1/query",
    {
        "Template": {"Type": "name_prefix_match", "Regexp": r"^(?:([^.]+)\.)?([^.]+)$", "RemoveEmptyTags": True},
        "Service": {"Service": "${match(2)}", "Tags": ["${match(1)}"]},
    },
)
got = [a.short(f"{name}.query.consul") for name in ("web", "rails.web", "other.web")]
check(got == [["10.0.0.1"], ["10.0.0.1"], []], "2151: with RemoveEmptyTags the tag of a template is optional", got)

# https://github.com/hashicorp/consul/pull/20563
for name, ttl, expected in (("long", "1m", "60"), ("zero", "0s", "0"), ("unset", "", "7")):
    a.request("POST", "/v1/query", {"Name": name, "Service": {"Service": "web"}, "DNS": {"TTL": ttl}})
    got = section(a.dig(f"{name}.query.consul"), "ANSWER")
    check(
        [record[1] for record in got] == [expected],
        f"20563: a query with the TTL {ttl!r} is answered with {expected} seconds",
        got,
    )
done()
