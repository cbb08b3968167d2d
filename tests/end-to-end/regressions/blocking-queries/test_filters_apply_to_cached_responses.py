"""Reports about filters that were lost when a client agent responded from its cache or from a subscription."""

from urllib.parse import quote

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import wait_until


def test_filters_apply_to_cached_responses():
    server = Agent()
    client = Agent("-retry-join", get_address(), host=1, role=(), config={"dns_config": {"use_cache": True}})

    def register(node, host, zone, tags):
        server.put(
            "/v1/catalog/register",
            {"Node": node, "Address": host, "NodeMeta": {"zone": zone}, "Service": {"Service": "Web", "Tags": tags}},
        )

    def list_nodes(query):
        return sorted(entry["Node"]["Node"] for entry in client.get(f"/v1/health/service/{query}").json)

    register("one", "10.0.0.1", "east", ["blue"])
    register("two", "10.0.0.2", "west", ["green"])

    # https://github.com/hashicorp/consul/issues/17422
    got = client.get("/v1/catalog/services?filter=" + quote('NodeMeta["zone"] == "east"'))
    assert got.json == {"Web": ["blue"]}, "#17422: the list of services is filtered by node metadata"

    # With an index the client agent subscribes to the service.
    for mode in ("cached", "index=1", "cached&index=1"):
        # https://github.com/hashicorp/consul/issues/9730
        got = [list_nodes(f"Web?{mode}&node-meta=zone:{zone}") for zone in ("east", "west", "north")]
        assert got == [["one"], ["two"], []], f"#9730: node-meta applies with {mode}"

        # https://github.com/hashicorp/consul/issues/9695
        got = [list_nodes(f"Web?{mode}&tag={tag}") for tag in ("blue", "green", "red")]
        assert got == [["one"], ["two"], []], f"#9695: the tag applies with {mode}"

        # https://github.com/hashicorp/consul/pull/9703
        got = list_nodes(f"wEB?{mode}")
        assert got == ["one", "two"], f"#9703: the case of the service's name is ignored with {mode}"

    got = [client.resolve(f"{tag}.web.service.consul") for tag in ("blue", "green", "red")]
    assert got == [["10.0.0.1"], ["10.0.0.2"], []], "#9695: the tag applies in DNS with use_cache"

    # https://github.com/hashicorp/consul/pull/12640
    blue = "Web?filter=" + quote("blue in Service.Tags")
    before = client.get(f"/v1/health/service/{blue}&index=1")
    register("one", "10.0.0.1", "east", ["red"])
    got = list_nodes(f"{blue}&index={before.index}")
    assert len(before.json) == 1 and got == [], (
        f"#12640: an instance that no longer matches the filter leaves the response: {got}"
    )
    wait_until(
        lambda: list_nodes("wEB?cached&tag=red") == ["one"],
        "#9703: a change reaches a query that spells the name differently",
    )
