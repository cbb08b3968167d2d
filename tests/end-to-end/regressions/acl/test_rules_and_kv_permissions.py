"""Reports about the rule language and the permissions for keys."""

import json

from harness.acl import ROOT, AclAgent, build_acl_config, build_token_header
from harness.files import make_directory, write_file

KEYS = ["app/one", "foo/bar/data", "foo/secret"]


def test_rules_and_kv_permissions():
    agent = AclAgent(config=build_acl_config(enable_key_list_policy=True))
    for key in KEYS:
        agent.manage("PUT", f"/v1/kv/{key}", "value")

    # https://github.com/hashicorp/consul/issues/5888
    exact = build_token_header(agent.create_token('key "app/" { policy = "write" }'))
    got = agent.request("DELETE", "/v1/kv/app/?recurse", headers=exact)
    assert got.status == 403, "#5888: the permission for one key does not delete the keys below it"
    got = agent.put("/v1/txn", [{"KV": {"Verb": "delete-tree", "Key": "app/"}}], headers=exact)
    assert got.status == 409 and agent.manage("GET", "/v1/kv/?keys") == KEYS, (
        "#5888: the permission for one key does not delete the keys below it in a transaction"
    )

    # https://github.com/hashicorp/consul/issues/3511
    got = [
        agent.get(f"/v1/kv/{path}").status
        for path in ("app/one", "missing", "app/?recurse", "missing/?recurse", "?keys")
    ]
    assert got == [403] * 5, "#3511: the status does not reveal whether a key exists"

    # https://github.com/hashicorp/consul/issues/4324
    nested = build_token_header(
        agent.create_token('key_prefix "" { policy = "deny" } key_prefix "foo/bar/" { policy = "write" }')
    )
    got = agent.get("/v1/kv/foo/bar/?keys&separator=/", headers=nested)
    assert got.status == 200 and got.json == ["foo/bar/data"], (
        "#4324: a token lists its directory inside a denied directory"
    )

    # https://github.com/hashicorp/consul/pull/22995
    for path in ("../secret", "%2e%2e/secret", "..%2fsecret"):
        got = agent.put(f"/v1/kv/foo/bar/{path}", "changed", headers=nested)
        assert agent.get("/v1/kv/foo/secret?raw", headers=ROOT).text == "value", (
            f"#22995: {path} does not leave the permitted directory: {got}"
        )

    # https://github.com/hashicorp/consul/issues/5493
    reader = build_token_header(
        agent.create_token(json.dumps({"key_prefix": {"": {"policy": "read"}, "foo/": {"policy": "deny"}}}))
    )
    got = [agent.get(f"/v1/kv/{key}", headers=reader).status for key in KEYS]
    assert got == [200, 403, 403], "#5493: rules in JSON apply as rules in HCL do"

    # https://github.com/hashicorp/consul/issues/4770
    got = agent.run_cli(
        "validate",
        write_file(f"{make_directory()}/rules.hcl", 'key "" { policy = "read" }\nkey "foo/" { policy = "write" }'),
    )
    assert got.returncode == 1 and "invalid config key key" in got.out + got.err, (
        "#4770: rules in a configuration file get an error, not a crash"
    )

    # https://github.com/hashicorp/consul/pull/21592
    old = build_token_header(
        agent.create_token(
            'identity "web" { policy = "write" } identity_prefix "" { policy = "write" } key "app/one" { policy = "read" }'
        )
    )
    assert agent.get("/v1/kv/app/one", headers=old).status == 200, (
        "#21592: a policy with the removed identity rules keeps its other rules"
    )
    got = agent.put("/v1/agent/service/register", {"Name": "web"}, headers=old)
    assert got.status == 403, "#21592: an identity rule gives no permission for a service"
    got = agent.request(
        "POST",
        "/v1/internal/acl/authorize",
        [{"Resource": "identity", "Segment": "web", "Access": "read"}],
        headers=old,
    )
    assert (got.status, got.text) == (400, 'Invalid ACL resource requested: "identity"'), (
        "#21592: identity is not a resource"
    )

    # https://github.com/hashicorp/consul/issues/4929
    assert agent.get("/v1/kv/?keys", headers=reader).status == 403, (
        "#4929: with enable_key_list_policy the permission to read does not list"
    )
    agent.kill()
    agent.configure(build_acl_config(enable_key_list_policy=False))
    agent.start()
    got = agent.get("/v1/kv/?keys", headers=reader)
    assert got.status == 200 and got.json == ["app/one"], (
        "#4929: the permission to read lists after the setting is turned off"
    )
