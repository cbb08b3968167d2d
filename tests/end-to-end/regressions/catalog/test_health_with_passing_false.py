"""?passing=false filtered like ?passing; of several tags only the last was looked at.

Expected: the value counts; all tags must match, in any case of letters.

https://github.com/hashicorp/consul/issues/2212
https://github.com/hashicorp/consul/issues/1781
https://github.com/hashicorp/consul/pull/4944
"""


def test_health_with_passing_false(agent):
    for i, (state, tags) in enumerate((("passing", ["a", "B"]), ("warning", ["a"]), ("critical", ["a", "b", "c"]))):
        agent.put(
            "/v1/catalog/register",
            {
                "Node": f"m{i}",
                "Address": f"10.0.0.{i}",
                "Service": {"Service": "web", "Port": 1, "Tags": tags},
                "Check": {"CheckID": "c", "Name": "c", "ServiceID": "web", "Status": state},
            },
        )

    def list_nodes(q):
        return [s["Node"]["Node"] for s in agent.get("/v1/health/service/web" + q).json]

    for query, expected in {
        "": ["m0", "m1", "m2"],
        "?passing": ["m0"],
        "?passing=": ["m0"],
        "?passing=1": ["m0"],
        "?passing=true": ["m0"],
        "?passing=false": ["m0", "m1", "m2"],
        "?passing=0": ["m0", "m1", "m2"],
        "?tag=a&tag=b": ["m0", "m2"],
        "?tag=A&tag=b&tag=c": ["m2"],
        "?tag=b&passing": ["m0"],
        "?tag=none": [],
    }.items():
        assert list_nodes(query) == expected, f"the query {query!r} selects the expected nodes"
    assert agent.get("/v1/health/service/web?passing=maybe").status == 400, "passing=maybe is an error"
    assert set(agent.resolve("web.service.consul")) == {"10.0.0.0", "10.0.0.1"}, "DNS omits the critical instance"
