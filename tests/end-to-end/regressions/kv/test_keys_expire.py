"""A key could expire only through a session.

Expected: the API, transactions and the commands store a TTL, and reject an invalid one.

https://github.com/hashicorp/consul/issues/172 (enhancement)
https://github.com/hashicorp/consul/issues/1097 (enhancement)
"""

from harness.waiting import wait_until


def test_keys_expire(agent):
    def read_expiry(key):
        return agent.get("/v1/kv/" + key).json[0].get("ExpiresAt")

    def transact(**operation):
        return agent.put("/v1/txn", [{"KV": {"Verb": "set", "Key": "txn", **operation}}])

    invalid = "ttl= ttl=0 ttl=30 ttl=-1s ttl=999ms ttl=9999999h ttl=1s&acquire=x expires-at=soon"
    for query in [*invalid.split(), "expires-at=0001-01-01T00:00:00Z", "ttl=1s&expires-at=2100-01-01T00:00:00Z"]:
        response = agent.put("/v1/kv/bad?" + query, "x")
        assert response.status == 400, query + " is rejected"
    for operation in ({"TTL": "soon"}, {"TTL": "1s", "Verb": "delete"}):
        assert transact(**operation).status == 400, f"{operation} is rejected"

    result = agent.run_cli("kv", "put", "-ttl=1h", "long", "x")
    assert result.returncode == 0, "kv put accepts a TTL"
    deadline = read_expiry("long")
    assert f"ExpiresAt        {deadline}" in agent.run_cli("kv", "get", "-detailed", "long").out, (
        "kv get shows the expiry"
    )
    agent.run_cli("kv", "import", "-prefix=copy/", agent.run_cli("kv", "export").out)
    assert read_expiry("copy/long") == deadline, "export and import keep the expiry"
    transact(ExpiresAt="2100-01-01T02:00:00+02:00")
    assert read_expiry("txn") == "2100-01-01T00:00:00Z", "an expiry time is stored in UTC"

    transact(TTL="1s")
    agent.put("/v1/kv/short?ttl=1s", "x")
    wait_until(lambda: agent.get("/v1/kv/?keys").json == ["copy/long", "long"], "only the keys with a short TTL expire")
