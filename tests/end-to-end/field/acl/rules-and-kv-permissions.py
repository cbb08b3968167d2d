"""Reports about the rule language and the rights to keys."""

from acl import *

a = AclAgent(config=acl_config(enable_key_list_policy=True))
KEYS = ["app/one", "foo/bar/data", "foo/secret"]
for key in KEYS:
    a.manage("PUT", f"/v1/kv/{key}", "value")

# https://github.com/hashicorp/consul/issues/5888
exact = header(a.token('key "app/" { policy = "write" }'))
got = a.request("DELETE", "/v1/kv/app/?recurse", headers=exact)
check(got.status == 403, "5888: the right to one key does not delete the keys below it", got)
got = a.put("/v1/txn", [{"KV": {"Verb": "delete-tree", "Key": "app/"}}], headers=exact)
check(
    got.status == 409 and a.manage("GET", "/v1/kv/?keys") == KEYS,
    "5888: a transaction does not delete them either",
    got,
)

# https://github.com/hashicorp/consul/issues/3511
got = [a.get(f"/v1/kv/{path}").status for path in ("app/one", "missing", "app/?recurse", "missing/?recurse", "?keys")]
check(got == [403] * 5, "3511: the status does not reveal whether a key exists", got)

# https://github.com/hashicorp/consul/issues/4324
nested = header(a.token('key_prefix "" { policy = "deny" } key_prefix "foo/bar/" { policy = "write" }'))
got = a.get("/v1/kv/foo/bar/?keys&separator=/", headers=nested)
check(got.status == 200 and got.json == ["foo/bar/data"], "4324: a token lists its folder inside a denied folder", got)

# https://github.com/hashicorp/consul/pull/22995
for path in ("../secret", "%2e%2e/secret", "..%2fsecret"):
    got = a.put(f"/v1/kv/foo/bar/{path}", "changed", headers=nested)
    check(
        a.get("/v1/kv/foo/secret?raw", headers=ROOT).text == "value",
        f"22995: {path} does not leave the permitted folder",
        got,
    )

# https://github.com/hashicorp/consul/issues/5493
reader = header(a.token(json.dumps({"key_prefix": {"": {"policy": "read"}, "foo/": {"policy": "deny"}}})))
got = [a.get(f"/v1/kv/{key}", headers=reader).status for key in KEYS]
check(got == [200, 403, 403], "5493: rules in JSON apply as rules in HCL do", got)

# https://github.com/hashicorp/consul/issues/4770
got = a.cli("validate", write(f"{temp()}/rules.hcl", 'key "" { policy = "read" }\nkey "foo/" { policy = "write" }'))
check(
    got.returncode == 1 and "invalid config key key" in got.out + got.err,
    "4770: rules in a configuration file get an error, not a crash",
    got,
)

# https://github.com/hashicorp/consul/pull/21592
old = header(
    a.token(
        'identity "web" { policy = "write" } identity_prefix "" { policy = "write" } key "app/one" { policy = "read" }'
    )
)
check(
    a.get("/v1/kv/app/one", headers=old).status == 200,
    "21592: a policy with the removed identity rules keeps its other rules",
)
got = a.put("/v1/agent/service/register", {"Name": "web"}, headers=old)
check(got.status == 403, "21592: an identity rule gives no right to a service", got)
got = a.request(
    "POST", "/v1/internal/acl/authorize", [{"Resource": "identity", "Segment": "web", "Access": "read"}], headers=old
)
check(
    (got.status, got.text) == (400, 'Invalid ACL resource requested: "identity"'),
    "21592: identity is not a resource",
    got,
)

# https://github.com/hashicorp/consul/issues/4929
check(
    a.get("/v1/kv/?keys", headers=reader).status == 403,
    "4929: with enable_key_list_policy the right to read does not list",
)
a.stop(signal.SIGKILL)
a.configure(acl_config(enable_key_list_policy=False))
a.start()
got = a.get("/v1/kv/?keys", headers=reader)
check(
    got.status == 200 and got.json == ["app/one"], "4929: the right to read lists after the setting is turned off", got
)
done()
