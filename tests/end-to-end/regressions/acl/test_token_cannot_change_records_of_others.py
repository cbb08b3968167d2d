"""Reports about tokens that could read or change the nodes and services of others."""

from urllib.parse import quote

from harness.acl import ROOT, build_token_header
from harness.waiting import wait_until

FILTERED = "X-Consul-Results-Filtered-By-ACLs"
NODE_ID = "aaaaaaaa-2222-4333-8444-555555555555"


def test_token_cannot_change_records_of_others(acl_agent):
    acl_agent.manage("PUT", "/v1/agent/service/register", {"Name": "db", "Check": {"TTL": "1h", "Status": "passing"}})
    acl_agent.manage(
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
    web = build_token_header(
        acl_agent.create_token('node "own" { policy = "write" } service "web" { policy = "write" }')
    )

    # https://github.com/hashicorp/consul/issues/7160
    for path in ("name/db", "id/db", "name/db?format=text"):
        got = [acl_agent.get(f"/v1/agent/health/service/{path}", headers=it).status for it in (ROOT, web)]
        assert got == [200, 403], f"#7160: the health of {path} needs the permission for the service"

    # https://github.com/hashicorp/consul/pull/23899
    for node_id in (NODE_ID, NODE_ID.upper()):
        node = {"Node": "own", "ID": node_id, "Address": "10.0.0.2"}
        got = acl_agent.put("/v1/catalog/register", node, headers=web)
        assert got.status == 403, "#23899: a registration does not replace another node by its ID"
        got = acl_agent.put("/v1/txn", [{"Node": {"Verb": "set", "Node": node}}], headers=web)
        assert "Permission denied" in got.text, "#23899: a transaction does not replace another node by its ID"

    # https://github.com/hashicorp/consul/pull/23566
    for verb in ("set", "cas", "delete", "delete-cas"):
        got = acl_agent.put(
            "/v1/txn",
            [{"Service": {"Verb": verb, "Node": "other", "Service": {"ID": "db", "Service": "web"}}}],
            headers=web,
        )
        assert "Permission denied" in got.text, (
            f"#23566: {verb} in a transaction needs the permission for the stored service"
        )

    # https://github.com/hashicorp/consul/issues/11276
    got = [acl_agent.get("/v1/catalog/services", headers=it).headers[FILTERED] for it in (web, ROOT, {})]
    assert got == ["true", None, None], "#11276: a header says that a list is incomplete, but not to anonymous clients"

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
        ("agent/members", "Name", acl_agent.node),
        ("internal/ui/nodes", "Node", "other"),
        ("internal/ui/services", "Node.Node", "other"),
    ):
        responses = [
            acl_agent.get(f"/v1/{path}?filter=" + quote(f'{field} == "{guess}"'), headers=web)
            for guess in (value, "wrong")
        ]
        right, wrong = [(it.status, it.text, it.headers[FILTERED]) for it in responses]
        assert right == wrong and right[0] == 200, (
            f"#21950: a filter on {path} does not confirm a guess about hidden records"
        )

    # https://github.com/hashicorp/consul/pull/11620
    acl_agent.manage(
        "POST",
        "/v1/query",
        {"Session": acl_agent.manage("PUT", "/v1/session/create")["ID"], "Service": {"Service": "db"}},
    )
    got = acl_agent.get("/v1/query", headers=web)
    assert got.json == [] and got.headers[FILTERED] is None, (
        f"#11620: the list does not reveal that a query without a name exists: {got.headers[FILTERED]}"
    )

    # https://github.com/hashicorp/consul/pull/1748
    acl_agent.manage("POST", "/v1/query", {"Name": "plain", "Service": {"Service": "db"}})
    acl_agent.manage("POST", "/v1/query", {"Name": "with-token", "Token": "root", "Service": {"Service": "db"}})
    wait_until(
        lambda: acl_agent.get("/v1/query/with-token/execute").json["Nodes"],
        "#1748: a query runs with the token in its definition",
    )
    got = acl_agent.get("/v1/query/plain/execute")
    assert not got.json["Nodes"], f"#1748: a query does not run with the token of its creator: {got}"
