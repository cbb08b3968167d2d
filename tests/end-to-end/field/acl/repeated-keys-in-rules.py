"""https://github.com/hashicorp/consul/issues/9575 , https://github.com/hashicorp/consul/pull/21908
A policy with one key twice was accepted and the last value applied, so a later "write" silently replaced a "deny".
Expected: a new policy of that kind is refused.
"""

from acl import *

a = AclAgent(config=acl_config())
for name, rules in (
    ("top", 'acl = "deny"\nacl = "write"'),
    ("block", 'key "a" {\npolicy = "deny"\npolicy = "write"\n}'),
):
    got = a.put("/v1/acl/policy", {"Name": name, "Rules": rules}, headers=ROOT)
    check(got.status != 200 and "Failed to parse ACL rules" in got.text, f"{rules!r} is refused", got)
got = a.put(
    "/v1/acl/policy",
    {"Name": "blocks", "Rules": 'key "a" { policy = "read" } key "a" { policy = "write" }'},
    headers=ROOT,
)
check(got.status == 200, "two blocks for one name are accepted, as Consul accepts them", got)
done()
