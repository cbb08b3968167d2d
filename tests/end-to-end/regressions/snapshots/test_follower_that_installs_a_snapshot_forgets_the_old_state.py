"""A follower misses so much that the leader sends it a snapshot.

Expected: permissions that were withdrawn meanwhile are gone there too, its waiting clients get what changed, and as
the next leader it expires a session that it knows only from the snapshot.

https://github.com/etcd-io/etcd/issues/13883
https://github.com/etcd-io/etcd/issues/8411
https://github.com/etcd-io/etcd/pull/13172
"""

import pytest

from harness.acl import build_acl_config, build_token_header
from harness.clusters import start_cluster, transfer_leadership, try_write, wait_for_leader
from harness.faults import drop_packets, heal_network
from harness.waiting import run_in_background, wait_until


@pytest.mark.full(reason="it waits for a session's TTL")
def test_follower_that_installs_a_snapshot_forgets_the_old_state():
    servers = start_cluster(
        config={
            **build_acl_config({"default": "root"}),
            "raft_snapshot_threshold": 20,
            "raft_snapshot_interval": "1s",
            "raft_trailing_logs": 5,
        }
    )
    first = wait_for_leader(servers)
    behind = next(it for it in servers if it is not first)
    policy = first.put("/v1/acl/policy", {"Name": "reader", "Rules": 'key_prefix "" { policy = "read" }'}).json
    reader = build_token_header(first.put("/v1/acl/token", {"Policies": [{"ID": policy["ID"]}]}).json)
    for key in "changed", "deleted":
        first.put(f"/v1/kv/{key}", "old")
    first.put("/v1/catalog/register", {"Node": "ext", "Address": "10.0.0.1", "Service": {"Service": "web"}})
    wait_until(lambda: behind.try_get("/v1/health/service/web?stale"), "the follower has the service")
    assert behind.get("/v1/kv/changed?stale", headers=reader).status == 200, "the follower has resolved the token"

    def start_blocking_query(path):
        index = behind.get(f"{path}?stale").index
        return run_in_background(lambda: behind.get(f"{path}?stale&raw&index={index}"))

    changed, deleted, health = (
        start_blocking_query("/v1/kv/changed"),
        start_blocking_query("/v1/kv/deleted"),
        start_blocking_query("/v1/health/service/web"),
    )
    drop_packets(f"to {behind.address} ipproto tcp dport 8300")
    first.put(f"/v1/acl/policy/{policy['ID']}", {"Name": "reader", "Rules": 'key_prefix "" { policy = "deny" }'})
    first.put("/v1/kv/changed", "new")
    first.request("DELETE", "/v1/kv/deleted")
    first.put("/v1/catalog/deregister", {"Node": "ext"})
    session = first.put("/v1/session/create", {"TTL": "15s", "Checks": []}).json["ID"]
    for _ in range(100):
        first.put("/v1/kv/filler", "x")
    last = first.get("/v1/kv/filler").index
    wait_until(
        lambda: (
            try_write(first)
            and int(first.try_get("/v1/agent/self")["Stats"]["raft"]["last_snapshot_index"]) > last + 20
        ),
        "the leader takes a snapshot that covers the missed writes",
    )
    heal_network()
    wait_until(lambda: behind.try_get("/v1/kv/filler?stale"), "the follower catches up")
    wait_until(lambda: "Installed remote snapshot" in behind.read_log(), "the follower logs that it got a snapshot")
    assert behind.get("/v1/kv/changed?stale", headers=reader).status == 403, (
        "#13883: the follower applies the changed policy"
    )
    assert (changed.result().text, deleted.result().status, health.result().json) == ("new", 404, []), (
        "#8411: the follower's blocking queries get the changes"
    )
    first.put(f"/v1/session/renew/{session}")
    transfer_leadership(servers, behind)
    assert behind.try_get(f"/v1/session/info/{session}"), "the former follower has the session as the leader"
    wait_until(lambda: behind.try_get(f"/v1/session/info/{session}") == [], "#13172: the session expires")
