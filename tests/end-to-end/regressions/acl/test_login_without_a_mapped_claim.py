"""Nomad uses one auth method for services and tasks. Its binding rules tell them apart by whether the JWT has the
claim nomad_service.

Expected: a mapped claim that the JWT lacks is not "in value".

https://github.com/hashicorp/nomad/issues/19128
https://github.com/hashicorp/nomad/pull/19169
"""

import base64
import json
import subprocess

from harness.acl import AclAgent, build_acl_config
from harness.files import make_directory


def run_openssl(*arguments, input=b""):
    return subprocess.run(["openssl", *arguments], input=input, capture_output=True, check=True).stdout


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=")


def test_login_without_a_mapped_claim():
    key = f"{make_directory()}/key"

    def login(**claims):
        signed = b".".join(
            encode(json.dumps(it).encode()) for it in ({"alg": "RS256"}, {"nbf": 1, "exp": 4_000_000_000, **claims})
        )
        jwt = signed + b"." + encode(run_openssl("dgst", "-sha256", "-sign", key, input=signed))
        return agent.request("POST", "/v1/acl/login", {"AuthMethod": "nomad", "BearerToken": jwt.decode()})

    def bind(selector, kind, name):
        agent.manage(
            "PUT",
            "/v1/acl/binding-rule",
            {"AuthMethod": "nomad", "Selector": selector, "BindType": kind, "BindName": name},
        )

    run_openssl("genrsa", "-out", key, "2048")
    agent = AclAgent(config=build_acl_config())
    agent.manage(
        "PUT",
        "/v1/acl/auth-method",
        {
            "Name": "nomad",
            "Type": "jwt",
            "Config": {
                "JWTValidationPubKeys": [run_openssl("rsa", "-in", key, "-pubout").decode()],
                "ClaimMappings": {"nomad_service": "nomad_service", "admin": "admin"},
            },
        },
    )
    role = agent.manage("PUT", "/v1/acl/role", {"Name": "tasks"})
    bind('"nomad_service" in value', "service", "${value.nomad_service}")
    bind('"nomad_service" not in value', "role", "tasks")

    got = login(nomad_service="web")
    assert got.status == 200 and got.json["ServiceIdentities"][0]["ServiceName"] == "web", (
        "a service gets its service identity"
    )
    got = login()
    assert got.status == 200 and [it["ID"] for it in got.json.get("Roles", [])] == [role["ID"]], (
        "a task gets the role for tasks"
    )

    bind('"admin" in value', "policy", "global-management")
    got = login(nomad_service="web")
    assert got.status == 200 and not got.json.get("Policies"), (
        "a rule that requires a claim gives nothing to a JWT without it"
    )
