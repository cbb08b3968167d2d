"""A transaction changed a service though the index given was old; a node with an ID could not be renamed.

Expected: an old index undoes the whole transaction; a renamed node keeps its ID and the old name is gone.

https://github.com/hashicorp/consul/pull/5971 (bug)
https://github.com/hashicorp/consul/issues/3974
https://github.com/hashicorp/consul/pull/4415
"""


def test_transaction_cas_and_rename(agent):
    node_id = "11111111-2222-3333-4444-555555555555"
    agent.put(
        "/v1/catalog/register",
        {"ID": node_id, "Node": "old", "Address": "10.0.0.1", "Service": {"Service": "web", "Port": 1}},
    )
    service = agent.get("/v1/catalog/node/old").json["Services"]["web"]

    def compare_and_set(index, port):
        return agent.put(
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

    def read_port():
        return agent.get("/v1/catalog/service/web").json[0]["ServicePort"]

    for index in (0, service["ModifyIndex"] - 1, service["ModifyIndex"] + 1):
        got = compare_and_set(index, 9)
        assert got.status == 409 and read_port() == 1 and agent.get("/v1/kv/k").status == 404, (
            f"the wrong index {index} changes nothing"
        )
    assert compare_and_set(service["ModifyIndex"], 9).status == 200 and read_port() == 9, "the right index works"
    got = agent.put("/v1/catalog/register", {"ID": node_id, "Node": "new", "Address": "10.0.0.1"})
    names = {n["Node"]: n["ID"] for n in agent.get("/v1/catalog/nodes").json}
    assert got.status == 200 and names.get("new") == node_id and "old" not in names, f"a node is renamed: {names}"
