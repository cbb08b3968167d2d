"""A cluster with teams returns to an older release, which ignores the rule `team`.

OLDER_BINARIES lists the executables of Consul or Praetor 1.0.0, separated by colons. The default is the Consul that
eng/test.sh downloads.
"""

import os
from pathlib import Path

import pytest

from harness.acl import AclAgent, build_token_header
from harness.teams import create_team

CONSUL = Path(__file__).parents[4] / "artifacts/programs/consul/bin/consul"
OLDER = [it for it in os.environ.get("OLDER_BINARIES", str(CONSUL)).split(":") if Path(it).exists()]

RESOURCES = {"service": ("shop", "shop-api", "payments"), "intention": ("shop", "payments"), "key": ("shop/a", "b")}
RESOURCES |= {"node": ("n0",), "session": ("n0",), "agent": ("n0",), "acl": ("",), "operator": ("",), "keyring": ("",)}
PROBES = [
    {"Resource": resource, "Segment": name, "Access": access}
    for resource, names in RESOURCES.items()
    for name in names
    for access in ("read", "write")
]


def list_permissions(agent, tokens):
    responses = [agent.request("POST", "/v1/internal/acl/authorize", PROBES, build_token_header(it)) for it in tokens]
    return [[answer["Allow"] for answer in it.require_ok().json] for it in responses]


@pytest.mark.full(reason="it needs an older release")
@pytest.mark.parametrize("binary", OLDER)
def test_teams_gain_nothing_in_a_downgrade(acl_agent, binary):
    admin = create_team(acl_agent, "shop")
    headers = build_token_header(admin)
    grants = ({"Role": "reader", "Name": "a"}, {"Role": "member", "Name": "b"}, {"Service": "shop-api", "Node": "n0"})
    tokens = [admin, *(acl_agent.put("/v1/praetor/team-tokens/shop", it, headers=headers).json for it in grants)]
    session = acl_agent.put("/v1/session/create", headers=headers).require_ok().json["ID"]

    obstacles = acl_agent.manage("GET", "/v1/praetor/downgrade-check")
    assert [(it["Kind"], it["Name"]) for it in obstacles] == [("session", session)]
    acl_agent.put(f"/v1/session/destroy/{session}", headers=headers).require_ok()
    acl_agent.manage("PUT", "/v1/praetor/cluster-version/hold?version=0")

    # Consul before 1.9 cannot load Praetor's snapshots, so the older release gets the objects through its API.
    tokens_key = "master" if binary.endswith("consul") else "initial_management"
    acl = {"enabled": True, "default_policy": "deny", "tokens": {tokens_key: "root", "agent": "root"}}
    older = AclAgent(host=1, binary=binary, config={"acl": acl, "primary_datacenter": "dc1"})
    for name in (f"team-shop-{it}" for it in ("reader", "member", "admin")):
        rules = acl_agent.manage("GET", f"/v1/acl/policy/name/{name}")["Rules"]
        older.manage("PUT", "/v1/acl/policy", {"Name": name, "Rules": rules})
        links = [{"Name": it["Name"]} for it in acl_agent.manage("GET", f"/v1/acl/role/name/{name}")["Policies"]]
        older.manage("PUT", "/v1/acl/role", {"Name": name, "Policies": links})
    for token in tokens:
        stored = acl_agent.manage("GET", f"/v1/acl/token/{token['AccessorID']}")
        roles = [{"Name": it["Name"]} for it in stored.get("Roles", [])]
        copy = {"SecretID": stored["SecretID"], "Roles": roles, "ServiceIdentities": stored.get("ServiceIdentities")}
        older.manage("PUT", "/v1/acl/token", copy)

    assert list_permissions(older, tokens) == list_permissions(acl_agent, tokens)
    assert older.put("/v1/session/create", headers=headers).status == 403
