"""Prepared queries kept old tags, were an error in the log and SERVFAIL when unknown, and could not leave out a
faulty check.

Expected: they follow the catalog, over HTTP and DNS, by name, id and template.

https://github.com/hashicorp/consul/issues/2333
https://github.com/hashicorp/consul/issues/1660
https://github.com/hashicorp/consul/issues/3727
https://github.com/hashicorp/consul/issues/2327
https://github.com/hashicorp/consul/pull/1389
"""

from harness.dns import parse_section, parse_status


def test_prepared_queries(agent):
    def register(i, tags, state="passing"):
        return agent.put(
            "/v1/catalog/register",
            {
                "Node": f"m{i}",
                "Address": f"10.8.0.{i}",
                "Service": {"Service": "db", "Tags": tags, "Port": 1},
                "Check": {"CheckID": "ram", "Name": "ram", "Status": state},
            },
        )

    def create(**query):
        return agent.request("POST", "/v1/query", query).json["ID"]

    for i, tags in enumerate((["master"], ["slave"], ["slave"])):
        register(i, tags)

    def execute(query):
        return sorted(n["Node"]["Node"] for n in agent.get(f"/v1/query/{query}/execute").json["Nodes"])

    one = create(
        Name="db-master", Service={"Service": "db", "Tags": ["master"], "OnlyPassing": True}, DNS={"TTL": "7s"}
    )
    assert execute(one) == execute("db-master") == ["m0"], "a query runs by ID and by name"
    register(0, ["slave"])
    register(1, ["master"])
    assert execute("db-master") == ["m1"] and agent.resolve("db-master.query.consul") == ["10.8.0.1"], (
        "a query follows changed tags"
    )
    assert [r[1] for r in parse_section(agent.dig("db-master.query.consul"), "ANSWER")] == ["7"], (
        "DNS uses the query's TTL"
    )
    register(1, ["master"], "critical")
    out = agent.dig("db-master.query.consul")
    assert execute("db-master") == [] and not parse_section(out, "ANSWER"), f"a critical instance is left out: {out}"
    agent.put(
        f"/v1/query/{one}",
        {
            "Name": "db-master",
            "Service": {"Service": "db", "Tags": ["master"], "OnlyPassing": True, "IgnoreCheckIDs": ["ram"]},
        },
    )
    assert execute("db-master") == ["m1"], "a critical instance is included if the query ignores its check"
    create(
        Name="",
        Template={"Type": "name_prefix_match", "Regexp": "^(.+)-not-(.+)$"},
        Service={"Service": "${match(1)}", "Tags": ["!${match(2)}"]},
    )
    assert execute("db-not-master") == ["m0", "m2"] and sorted(agent.resolve("db-not-master.query.consul")) == [
        "10.8.0.0",
        "10.8.0.2",
    ], "a template uses parts of the name"
    near = create(Name="near", Service={"Service": "db", "Near": "_agent"})
    assert (
        agent.get("/v1/query/near/explain").json["Query"]["Service"]["Near"] == "_agent" and len(execute("near")) == 2
    ), f"near is kept, and loses no instance: {execute('near')}"
    agent.request("DELETE", f"/v1/query/{near}")
    for query in agent.get("/v1/query").json:
        agent.request("DELETE", f"/v1/query/{query['ID']}")
    assert (
        parse_status(agent.dig("gone.query.consul")) == "NXDOMAIN" and agent.get("/v1/query/gone/execute").status == 404
    ), "an unknown query gets NXDOMAIN and 404"
    assert "gone" not in agent.read_log() or "[ERROR]" not in agent.read_log(), "an unknown query logs no error"
