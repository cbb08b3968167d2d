"""The leader deletes a node that has the check serfHealth but is no gossip member, with all its services."""


def test_service_token_cannot_mark_a_node_as_a_member(acl_agent):
    acl_agent.manage("PUT", "/v1/catalog/register", {"Node": "ext", "Address": "10.0.0.1"})
    token = {"X-Consul-Token": acl_agent.create_token('service "mine" { policy = "write" }')["SecretID"]}

    def register(check_id):
        check = {"CheckID": check_id, "Name": "x", "ServiceID": "mine"}
        body = {"Node": "ext", "SkipNodeUpdate": True, "Service": {"Service": "mine"}, "Check": check}
        return acl_agent.request("PUT", "/v1/catalog/register", body, token).status

    assert (register("own"), register("serfHealth")) == (200, 403)
