"""https://github.com/hashicorp/consul/issues/2333 , https://github.com/hashicorp/consul/issues/1660 , https://github.com/hashicorp/consul/issues/3727 , https://github.com/hashicorp/consul/issues/2327 ,
https://github.com/hashicorp/consul/pull/1389
Prepared queries kept old tags, were an error in the log and SERVFAIL when unknown, and could not leave out a faulty check. Expected: they follow the catalog, over HTTP and
DNS, by name, id and template.
"""

from field import *

a = Agent()
register = lambda i, tags, state="passing": a.put(
    "/v1/catalog/register",
    {
        "Node": f"m{i}",
        "Address": f"10.8.0.{i}",
        "Service": {"Service": "db", "Tags": tags, "Port": 1},
        "Check": {"CheckID": "ram", "Name": "ram", "Status": state},
    },
)
create = lambda **query: a.request("POST", "/v1/query", query).json["ID"]
for i, tags in enumerate((["master"], ["slave"], ["slave"])):
    register(i, tags)
found = lambda query: sorted(n["Node"]["Node"] for n in a.get(f"/v1/query/{query}/execute").json["Nodes"])
one = create(Name="db-master", Service={"Service": "db", "Tags": ["master"], "OnlyPassing": True}, DNS={"TTL": "7s"})
check(found(one) == found("db-master") == ["m0"], "by id and by name", found(one))
register(0, ["slave"])
register(1, ["master"])
check(
    found("db-master") == ["m1"] and a.short("db-master.query.consul") == ["10.8.0.1"],
    "tags that changed count",
    found("db-master"),
)
check([r[1] for r in section(a.dig("db-master.query.consul"), "ANSWER")] == ["7"], "with its own TTL")
register(1, ["master"], "critical")
out = a.dig("db-master.query.consul")
check(found("db-master") == [] and not section(out, "ANSWER"), "a critical instance is left out", out)
a.put(
    f"/v1/query/{one}",
    {
        "Name": "db-master",
        "Service": {"Service": "db", "Tags": ["master"], "OnlyPassing": True, "IgnoreCheckIDs": ["ram"]},
    },
)
check(found("db-master") == ["m1"], "unless its check is to be ignored", found("db-master"))
create(
    Name="",
    Template={"Type": "name_prefix_match", "Regexp": "^(.+)-not-(.+)$"},
    Service={"Service": "${match(1)}", "Tags": ["!${match(2)}"]},
)
check(
    found("db-not-master") == ["m0", "m2"]
    and sorted(a.short("db-not-master.query.consul")) == ["10.8.0.0", "10.8.0.2"],
    "a template with parts of the name",
    found("db-not-master"),
)
near = create(Name="near", Service={"Service": "db", "Near": "_agent"})
check(
    a.get("/v1/query/near/explain").json["Query"]["Service"]["Near"] == "_agent" and len(found("near")) == 2,
    "near is kept, and loses no instance",
    found("near"),
)
a.request("DELETE", f"/v1/query/{near}")
for query in a.get("/v1/query").json:
    a.request("DELETE", f"/v1/query/{query['ID']}")
check(
    status(a.dig("gone.query.consul")) == "NXDOMAIN" and a.get("/v1/query/gone/execute").status == 404,
    "unknown is NXDOMAIN and 404",
    a.dig("gone.query.consul"),
)
check("gone" not in a.output() or "[ERROR]" not in a.output(), "and no error in the log", a.output()[-500:])
done()
