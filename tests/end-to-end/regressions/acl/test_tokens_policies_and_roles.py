"""Reports about reading, changing and restoring tokens, policies, roles and auth methods."""

import re

from harness.acl import ROOT, build_token_header
from harness.files import write_file


def test_tokens_policies_and_roles(acl_agent):
    policy = acl_agent.create_policy('key_prefix "" { policy = "write" }')
    role = acl_agent.manage("PUT", "/v1/acl/role", {"Name": "writer", "Policies": [{"ID": policy["ID"]}]})
    token = acl_agent.create_token(
        'operator = "read"', Description="first", Roles=[{"Name": "writer"}], ExpirationTTL="12h"
    )
    accessor = token["AccessorID"]

    # https://github.com/hashicorp/consul/issues/7576
    clone = acl_agent.manage("PUT", f"/v1/acl/token/{accessor}/clone", {})
    assert acl_agent.put("/v1/kv/one", "1", headers=build_token_header(clone)).status == 200, (
        "#7576: a clone has the roles of the original"
    )

    # https://github.com/hashicorp/consul/pull/19912
    got = {it["AccessorID"] for it in acl_agent.manage("GET", f"/v1/acl/tokens?role={role['ID']}")}
    assert got == {accessor, clone["AccessorID"]}, "#19912: the list for a role has only the tokens with that role"

    # https://github.com/hashicorp/consul/pull/16288
    got = acl_agent.run_root_cli(
        "acl", "token", "update", "-accessor-id", accessor, "-append-policy-name", policy["Name"]
    )
    updated = acl_agent.manage("GET", f"/v1/acl/token/{accessor}")
    assert len(updated["Policies"]) == 2 and updated.get("Roles") == token["Roles"], (
        f"#16288: appending a policy keeps policies and roles: {got}"
    )

    # https://github.com/hashicorp/consul/pull/4882
    assert got.returncode == 0 and updated["Description"] == "first", (
        "#4882: an update without -description keeps the description"
    )

    # https://github.com/hashicorp/consul/issues/9933
    got = acl_agent.get("/v1/acl/policy/name/missing", headers=ROOT)
    assert got.status == 404, "#9933: a missing policy is not reported as a rejected token"

    # https://github.com/hashicorp/consul/pull/16485
    got = acl_agent.run_root_cli("acl", "policy", "read", "-name", "missing")
    assert got.returncode == 1 and "not found" in got.err, (
        "#16485: reading a missing policy prints an error and does not crash"
    )

    # https://github.com/hashicorp/consul/issues/8032
    for name in (policy["Name"], "builtin/global-read-only"):
        assert acl_agent.manage("GET", f"/v1/acl/policy/name/{name}")["Name"] == name, (
            "#8032: a policy is read by its name"
        )

    # https://github.com/hashicorp/consul/issues/777
    acl_agent.manage("DELETE", f"/v1/acl/token/{clone['AccessorID']}")
    assert acl_agent.get("/v1/kv/one", headers=build_token_header(clone)).status == 403, (
        "#777: a deleted token is rejected"
    )
    acl_agent.manage("PUT", "/v1/acl/token", {key: clone[key] for key in ("AccessorID", "SecretID", "Roles")})
    assert acl_agent.get("/v1/kv/one", headers=build_token_header(clone)).status == 200, (
        "#777: the token works after it is created again with its old secret"
    )

    # https://github.com/hashicorp/consul/issues/5331
    index = re.search(r"reset index: (\d+)", acl_agent.put("/v1/acl/bootstrap").text).group(1)
    write_file(f"{acl_agent.data_dir}/acl-bootstrap-reset", index + "\n")
    got = [acl_agent.put("/v1/acl/bootstrap").status for _ in range(2)]
    assert got == [200, 403], "#5331: the reset file allows exactly one more bootstrap"

    # https://github.com/hashicorp/consul/issues/9784
    methods = ["first", "second"]
    for name in methods:
        config = {"BoundIAMPrincipalARNs": [f"arn:aws:iam::123456789012:role/{name}"]}
        acl_agent.manage("PUT", "/v1/acl/auth-method", {"Name": name, "Type": "aws-iam", "Config": config})
    snapshot = acl_agent.get("/v1/snapshot", headers=ROOT).body
    acl_agent.manage("DELETE", "/v1/acl/auth-method/second")
    later = build_token_header(acl_agent.create_token('key_prefix "" { policy = "read" }'))
    assert acl_agent.get("/v1/kv/one", headers=later).status == 200, (
        "a token that is newer than the snapshot works before the restore"
    )
    acl_agent.manage("PUT", "/v1/snapshot", snapshot)
    got = [it["Name"] for it in acl_agent.manage("GET", "/v1/acl/auth-methods")]
    assert got == methods, "#9784: a snapshot restores all auth methods of one type"

    # https://github.com/hashicorp/consul-k8s/issues/2007
    got = [acl_agent.get("/v1/kv/one", headers=it).status for it in (build_token_header(token), later)]
    assert got == [200, 403], "#2007: after a restore only the tokens of the snapshot work"
