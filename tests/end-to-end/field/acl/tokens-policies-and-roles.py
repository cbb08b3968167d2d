"""Reports about reading, changing and restoring tokens, policies, roles and auth methods."""

from acl import *

a = AclAgent(config=acl_config())
policy = a.policy('key_prefix "" { policy = "write" }')
role = a.manage("PUT", "/v1/acl/role", {"Name": "writer", "Policies": [{"ID": policy["ID"]}]})
token = a.token('operator = "read"', Description="first", Roles=[{"Name": "writer"}], ExpirationTTL="12h")
accessor = token["AccessorID"]

# https://github.com/hashicorp/consul/issues/7576
clone = a.manage("PUT", f"/v1/acl/token/{accessor}/clone", {})
check(
    a.put("/v1/kv/one", "1", headers=header(clone)).status == 200, "7576: a clone has the roles of the original", clone
)

# https://github.com/hashicorp/consul/pull/19912
got = {it["AccessorID"] for it in a.manage("GET", f"/v1/acl/tokens?role={role['ID']}")}
check(got == {accessor, clone["AccessorID"]}, "19912: the list for a role has only the tokens with that role", got)

# https://github.com/hashicorp/consul/pull/16288
got = a.root_cli("acl", "token", "update", "-accessor-id", accessor, "-append-policy-name", policy["Name"])
updated = a.manage("GET", f"/v1/acl/token/{accessor}")
check(
    len(updated["Policies"]) == 2 and updated.get("Roles") == token["Roles"],
    "16288: appending a policy keeps policies and roles",
    got,
)

# https://github.com/hashicorp/consul/pull/4882
check(
    got.returncode == 0 and updated["Description"] == "first",
    "4882: an update without -description keeps the description",
    got,
)

# https://github.com/hashicorp/consul/issues/9933
got = a.get("/v1/acl/policy/name/missing", headers=ROOT)
check(got.status == 404, "9933: a missing policy is not reported as a refused token", got)

# https://github.com/hashicorp/consul/pull/16485
got = a.root_cli("acl", "policy", "read", "-name", "missing")
check(
    got.returncode == 1 and "not found" in got.err,
    "16485: reading a missing policy prints an error and does not crash",
    got,
)

# https://github.com/hashicorp/consul/issues/8032
for name in (policy["Name"], "builtin/global-read-only"):
    check(a.manage("GET", f"/v1/acl/policy/name/{name}")["Name"] == name, "8032: a policy is read by its name")

# https://github.com/hashicorp/consul/issues/777
a.manage("DELETE", f"/v1/acl/token/{clone['AccessorID']}")
check(a.get("/v1/kv/one", headers=header(clone)).status == 403, "777: a deleted token is refused")
a.manage("PUT", "/v1/acl/token", {key: clone[key] for key in ("AccessorID", "SecretID", "Roles")})
check(
    a.get("/v1/kv/one", headers=header(clone)).status == 200,
    "777: the token works after it is created again with its old secret",
)

# https://github.com/hashicorp/consul/issues/5331
index = re.search(r"reset index: (\d+)", a.put("/v1/acl/bootstrap").text).group(1)
write(f"{a.data}/acl-bootstrap-reset", index + "\n")
got = [a.put("/v1/acl/bootstrap").status for _ in range(2)]
check(got == [200, 403], "5331: the reset file allows exactly one more bootstrap", got)

# https://github.com/hashicorp/consul/issues/9784
METHODS = ["first", "second"]
for name in METHODS:
    config = {"BoundIAMPrincipalARNs": [f"arn:aws:iam::123456789012:role/{name}"]}
    a.manage("PUT", "/v1/acl/auth-method", {"Name": name, "Type": "aws-iam", "Config": config})
snapshot = a.get("/v1/snapshot", headers=ROOT).body
a.manage("DELETE", "/v1/acl/auth-method/second")
later = header(a.token('key_prefix "" { policy = "read" }'))
check(
    a.get("/v1/kv/one", headers=later).status == 200, "a token that is newer than the snapshot works before the restore"
)
a.manage("PUT", "/v1/snapshot", snapshot)
got = [it["Name"] for it in a.manage("GET", "/v1/acl/auth-methods")]
check(got == METHODS, "9784: a snapshot restores all auth methods of one type", got)

# https://github.com/hashicorp/consul-k8s/issues/2007
got = [a.get("/v1/kv/one", headers=it).status for it in (header(token), later)]
check(got == [200, 403], "2007: after a restore only the tokens of the snapshot work", got)
done()
