"""A policy with one key twice was accepted and the last value applied, so a later "write" silently replaced a
"deny".

Expected: a new policy of that kind is rejected.

https://github.com/hashicorp/consul/issues/9575
https://github.com/hashicorp/consul/pull/21908
"""

from harness.acl import ROOT


def test_repeated_keys_in_rules(acl_agent):
    for name, rules in (
        ("top", 'acl = "deny"\nacl = "write"'),
        ("block", 'key "a" {\npolicy = "deny"\npolicy = "write"\n}'),
    ):
        got = acl_agent.put("/v1/acl/policy", {"Name": name, "Rules": rules}, headers=ROOT)
        assert got.status != 200 and "Failed to parse ACL rules" in got.text, f"{rules!r} is rejected"
    got = acl_agent.put(
        "/v1/acl/policy",
        {"Name": "blocks", "Rules": 'key "a" { policy = "read" } key "a" { policy = "write" }'},
        headers=ROOT,
    )
    assert got.status == 200, "two blocks for one name are accepted, as Consul accepts them"
