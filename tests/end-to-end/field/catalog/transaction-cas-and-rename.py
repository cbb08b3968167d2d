"""https://github.com/hashicorp/consul/pull/5971 (bug) , https://github.com/hashicorp/consul/issues/3974 , https://github.com/hashicorp/consul/pull/4415
A transaction changed a service though the index given was old; a node with an ID could not be renamed. Expected: an old index undoes the whole transaction; a renamed node keeps its ID and the old name
is gone.
"""

from field import *

a = Agent()
ident = "11111111-2222-3333-4444-555555555555"
a.put(
    "/v1/catalog/register",
    {"ID": ident, "Node": "old", "Address": "10.0.0.1", "Service": {"Service": "web", "Port": 1}},
)
service = a.get("/v1/catalog/node/old").json["Services"]["web"]


def cas(index, port):
    return a.put(
        "/v1/txn",
        [
            {"KV": {"Verb": "set", "Key": "k", "Value": "eA=="}},
            {
                "Service": {
                    "Verb": "cas",
                    "Node": "old",
                    "Service": {"ID": "web", "Service": "web", "Port": port, "ModifyIndex": index},
                }
            },
        ],
    )


port = lambda: a.get("/v1/catalog/service/web").json[0]["ServicePort"]
for index in (0, service["ModifyIndex"] - 1, service["ModifyIndex"] + 1):
    got = cas(index, 9)
    check(
        got.status == 409 and port() == 1 and a.get("/v1/kv/k").status == 404,
        f"index {index} for {service['ModifyIndex']}: nothing is done",
        got,
    )
check(cas(service["ModifyIndex"], 9).status == 200 and port() == 9, "the right index works")
got = a.put("/v1/catalog/register", {"ID": ident, "Node": "new", "Address": "10.0.0.1"})
names = {n["Node"]: n["ID"] for n in a.get("/v1/catalog/nodes").json}
check(got.status == 200 and names.get("new") == ident and "old" not in names, "a node is renamed", (got, names))
done()
