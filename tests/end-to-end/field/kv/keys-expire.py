"""https://github.com/hashicorp/consul/issues/172 (enhancement) , https://github.com/hashicorp/consul/issues/1097 (enhancement)
A key could expire only through a session. Expected: the API, transactions and the commands store a TTL, and reject an invalid one.
"""

from field import *

a = Agent()


def read_expiry(key):
    return a.get("/v1/kv/" + key).json[0].get("ExpiresAt")


def transact(**operation):
    return a.put("/v1/txn", [{"KV": {"Verb": "set", "Key": "txn", **operation}}])


invalid = "ttl= ttl=0 ttl=30 ttl=-1s ttl=999ms ttl=9999999h ttl=1s&acquire=x expires-at=soon"
for query in [*invalid.split(), "expires-at=0001-01-01T00:00:00Z", "ttl=1s&expires-at=2100-01-01T00:00:00Z"]:
    response = a.put("/v1/kv/bad?" + query, "x")
    check(response.status == 400, query + " is rejected", response)
for operation in ({"TTL": "soon"}, {"TTL": "1s", "Verb": "delete"}):
    check(transact(**operation).status == 400, f"{operation} is rejected")

result = a.cli("kv", "put", "-ttl=1h", "long", "x")
check(result.returncode == 0, "kv put accepts a TTL", result.err)
deadline = read_expiry("long")
check(f"ExpiresAt        {deadline}" in a.cli("kv", "get", "-detailed", "long").out, "kv get shows the expiry")
a.cli("kv", "import", "-prefix=copy/", a.cli("kv", "export").out)
check(read_expiry("copy/long") == deadline, "export and import keep the expiry")
transact(ExpiresAt="2100-01-01T02:00:00+02:00")
check(read_expiry("txn") == "2100-01-01T00:00:00Z", "an expiry time is stored in UTC")

transact(TTL="1s")
a.put("/v1/kv/short?ttl=1s", "x")
check(until(lambda: a.get("/v1/kv/?keys").json == ["copy/long", "long"]), "only the keys with a short TTL expire")
done()
