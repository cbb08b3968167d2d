"""Replication stops at a wrong token, or when the primary datacenter restarts or is restored.

Expected: the secondary datacenter always becomes equal, says why it cannot, and does not write again what it has.

https://github.com/hashicorp/consul/pull/6339
https://github.com/hashicorp/consul/issues/9196
https://github.com/hashicorp/consul/issues/2562
https://github.com/hashicorp/consul/issues/5606
https://github.com/hashicorp/consul/issues/6431
https://github.com/hashicorp/consul/pull/2675
https://github.com/hashicorp/consul/pull/2621
"""

import json

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config
from harness.waiting import wait_until

KINDS = ("proxy-defaults", "service-defaults", "ingress-gateway")


def read_state(agent):
    lists = [
        agent.get(f"/v1/{path}", headers=ROOT)
        for path in ("acl/policies", "acl/roles", *(f"config/{kind}" for kind in KINDS))
    ]
    if all(it.status == 200 for it in lists):
        return [
            sorted(
                json.dumps({key: value for key, value in it.items() if not key.endswith("Index")}) for it in got.json
            )
            for got in lists
        ]


@pytest.mark.full(reason="it restarts both datacenters, and waits for retries")
def test_secondary_datacenter_follows_the_primary():
    def wait_for_replication(what):
        wait_until(
            lambda: (seen := read_state(second)) and seen == read_state(first),
            what,
            show=lambda: ((read_state(first), read_state(second))),
        )

    def read_status():
        try:
            return second.get("/v1/acl/replication", headers=ROOT).json
        except (OSError, ValueError):
            return {}

    first = AclAgent(config={**build_acl_config(), "primary_datacenter": "dc1"})
    first.manage(
        "PUT",
        "/v1/config",
        {
            "Kind": "proxy-defaults",
            "Name": "global",
            "Config": {"protocol": "http", "nested": {"list": [1, 2.5, None, "é"]}},
        },
    )
    first.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "old", "Protocol": "http"})
    policy = first.create_policy('key "a" { policy = "read" }')
    config = build_acl_config(
        {"initial_management": "", "replication": "wrong", "agent_recovery": "recovery"},
        enable_token_replication=True,
        enable_token_persistence=True,
    )
    second = AclAgent(
        "-datacenter",
        "dc2",
        "-retry-join-wan",
        first.address,
        "-retry-interval-wan",
        "1s",
        host=1,
        wait=False,
        config={**config, "primary_datacenter": "dc1"},
    )
    wait_until(
        lambda: "ACL not found" in read_status().get("LastErrorMessage", ""), "#2562: the status names a wrong token"
    )
    second.put("/v1/agent/token/replication", {"Token": "root"}, headers={"X-Consul-Token": "recovery"})
    wait_for_replication("#2562: with the right token, everything arrives")

    snapshot = first.get("/v1/snapshot", headers=ROOT).body
    second.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "db", "Protocol": "tcp"})
    assert first.get("/v1/config/service-defaults/db", headers=ROOT).status == 200, (
        "#6339: a write in the secondary datacenter goes to the primary one"
    )
    for number in range(20):
        first.manage(
            "PUT",
            f"/v1/acl/policy/{policy['ID']}",
            {"Name": policy["Name"], "Description": str(number), "Rules": policy["Rules"]},
        )
    wait_for_replication("#5606: the last of many changes arrives")
    first.put("/v1/snapshot", snapshot, headers=ROOT)
    assert first.get("/v1/config/service-defaults/db", headers=ROOT).status == 404, "the primary datacenter is restored"
    first.create_policy('key "b" { policy = "read" }')
    first.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "after"})
    wait_for_replication("#2675, #2621: the restored state arrives with the next change")

    written = second.manage("GET", "/v1/config/proxy-defaults/global")["ModifyIndex"]
    second.kill()
    first.manage("DELETE", "/v1/config/service-defaults/old")
    first.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "web", "Protocol": "grpc"})
    # The secondary datacenter gets the gateway before the protocol that it needs, and rejects it once.
    first.manage(
        "PUT",
        "/v1/config",
        {
            "Kind": "ingress-gateway",
            "Name": "in",
            "Listeners": [{"Port": 1, "Protocol": "grpc", "Services": [{"Name": "web"}]}],
        },
    )
    second.start()
    wait_for_replication("what changed while the secondary datacenter was down arrives")
    assert second.manage("GET", "/v1/config/proxy-defaults/global")["ModifyIndex"] == written, (
        "#9196: a new leader does not write an unchanged entry again"
    )

    first.kill()
    first.start()
    first.manage("PUT", "/v1/acl/role", {"Name": "late"})
    first.manage("DELETE", "/v1/config/ingress-gateway/in")
    first.manage("DELETE", "/v1/config/service-defaults/web")
    wait_for_replication("#6431: replication goes on after a restart of the primary datacenter")
