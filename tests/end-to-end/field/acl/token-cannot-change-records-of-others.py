"""Reports about tokens that could read or change the nodes and services of others."""

from urllib.parse import quote

from acl import *

FILTERED = "X-Consul-Results-Filtered-By-ACLs"
NODE_ID = "aaaaaaaa-2222-4333-8444-555555555555"
a = AclAgent(config=acl_config())
a.manage("PUT", "/v1/agent/service/register", {"Name": "db", "Check": {"TTL": "1h", "Status": "passing"}})
a.manage(
    "PUT",
    "/v1/catalog/register",
    {
        "Node": "other",
        "ID": NODE_ID,
        "Address": "10.0.0.1",
        "Service": {"Service": "db"},
        "Check": {"Name": "alive", "ServiceID": "db"},
    },
)
web = header(a.token('node "own" { policy = "write" } service "web" { policy = "write" }'))

# https://github.com/hashicorp/consul/issues/7160
for path in ("name/db", "id/db", "name/db?format=text"):
    got = [a.get(f"/v1/agent/health/service/{path}", headers=it).status for it in (ROOT, web)]
    check(got == [200, 403], f"7160: the health of {path} needs the right to the service", got)

# https://github.com/hashicorp/consul/pull/23899
for node_id in (NODE_ID, NODE_ID.upper()):
    node = {"Node": "own", "ID": node_id, "Address": "10.0.0.2"}
    got = a.put("/v1/catalog/register", node, headers=web)
    check(got.status == 403, "23899: a registration does not replace another node by its ID", got)
    got = a.put("/v1/txn", [{"Node": {"Verb": "set", "Node": node}}], headers=web)
    check("Permission denied" in got.text, "23899: a transaction does not replace another node by its ID", got)

# https://github.com/hashicorp/consul/pull/23566
for verb in ("set", "cas", "delete", "delete-cas"):
    got = a.put(
        "/v1/txn",
        [{"Service": {"Verb": verb, "Node": "other", "Service": {"ID": "db", "Service": "web"}}}],
        headers=web,
    )
    check("Permission denied" in got.text, f"23566: {verb} in a transaction needs the right to the stored service", got)

# https://github.com/hashicorp/consul/issues/11276
got = [a.get("/v1/catalog/services", headers=it).headers[FILTERED] for it in (web, ROOT, {})]
check(got == ["true", None, None], "11276: a header says that a list is incomplete, but not to anonymous clients", got)

# https://github.com/hashicorp/consul/pull/21950
for path, field, value in (
    ("catalog/nodes", "Node", "other"),
    ("catalog/services", "ServiceName", "db"),
    ("catalog/service/db", "Node", "other"),
    ("health/service/db", "Node.Node", "other"),
    ("health/state/any", "Node", "other"),
    ("health/checks/db", "Node", "other"),
    ("agent/services", "Service", "db"),
    ("agent/checks", "ServiceName", "db"),
    ("agent/members", "Name", a.node),
    ("internal/ui/nodes", "Node", "other"),
    ("internal/ui/services", "Node.Node", "other"),
):
    answers = [a.get(f"/v1/{path}?filter=" + quote(f'{field} == "{guess}"'), headers=web) for guess in (value, "wrong")]
    right, wrong = [(it.status, it.text, it.headers[FILTERED]) for it in answers]
    check(
        right == wrong and right[0] == 200,
        f"21950: a filter on {path} does not confirm a guess about hidden records",
        (right, wrong),
    )

# https://github.com/hashicorp/consul/pull/11620
a.manage("POST", "/v1/query", {"Session": a.manage("PUT", "/v1/session/create")["ID"], "Service": {"Service": "db"}})
got = a.get("/v1/query", headers=web)
check(
    got.json == [] and got.headers[FILTERED] is None,
    "11620: the list does not reveal that a query without a name exists",
    got.headers[FILTERED],
)

# https://github.com/hashicorp/consul/pull/1748
a.manage("POST", "/v1/query", {"Name": "plain", "Service": {"Service": "db"}})
a.manage("POST", "/v1/query", {"Name": "with-token", "Token": "root", "Service": {"Service": "db"}})
check(
    until(lambda: a.get("/v1/query/with-token/execute").json["Nodes"]),
    "1748: a query runs with the token in its definition",
)
got = a.get("/v1/query/plain/execute")
check(not got.json["Nodes"], "1748: a query does not run with the token of its creator", got)
done()
