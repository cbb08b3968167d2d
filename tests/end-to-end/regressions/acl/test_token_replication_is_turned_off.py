"""A secondary datacenter has replicated a token. Replication is then turned off, and the primary deletes the token.

Expected, as in Consul: the token stops working in the secondary datacenter, whose state still has a copy of it.
"""

from harness.acl import ROOT_TOKEN, AclAgent, build_acl_config, build_token_header
from harness.waiting import wait_until


def configure(replicates):
    acl = build_acl_config({"replication": ROOT_TOKEN}, enable_token_replication=replicates, token_ttl="1s")
    return {**acl, "datacenter": "dc2", "primary_datacenter": "dc1"}


def test_token_replication_is_turned_off():
    primary = AclAgent(config={**build_acl_config(), "primary_datacenter": "dc1"})
    token = primary.create_token('key_prefix "" { policy = "write" }')
    join = "-retry-join-wan", primary.address
    secondary = AclAgent(*join, host=1, config=configure(True))
    wait_until(
        lambda: token["AccessorID"] in secondary.get("/v1/acl/tokens", headers=secondary.management_headers).text,
        "dc2 has a copy of the token",
    )
    secondary.stop()
    secondary = AclAgent(*join, host=1, config=configure(False), data_dir=secondary.data_dir)

    def write():
        return secondary.put("/v1/kv/a", "1", headers=build_token_header(token))

    wait_until(lambda: write().status == 200, "the token works in dc2", show=write)
    primary.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
    wait_until(lambda: "ACL not found" in write().text, "dc2 rejects the deleted token", show=write)
