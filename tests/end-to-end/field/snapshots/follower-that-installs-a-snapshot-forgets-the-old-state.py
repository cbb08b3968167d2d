"""https://github.com/etcd-io/etcd/issues/13883 , https://github.com/etcd-io/etcd/issues/8411 , https://github.com/etcd-io/etcd/pull/13172
A follower misses so much that the leader sends it a snapshot. Expected: rights that were withdrawn meanwhile are gone there too, its waiting clients
get what changed, and as the next leader it expires a session that it knows only from the snapshot.
"""

# full: it needs routing rules in a network namespace, and waits for a session's TTL.
from acl import *
from cluster import *

own_network()
servers = group(
    config={
        **acl_config({"default": "root"}),
        "raft_snapshot_threshold": 20,
        "raft_snapshot_interval": "1s",
        "raft_trailing_logs": 5,
    }
)
first = leader(servers)
behind = next(it for it in servers if it is not first)
policy = first.put("/v1/acl/policy", {"Name": "reader", "Rules": 'key_prefix "" { policy = "read" }'}).json
reader = header(first.put("/v1/acl/token", {"Policies": [{"ID": policy["ID"]}]}).json)
for key in "changed", "deleted":
    first.put(f"/v1/kv/{key}", "old")
first.put("/v1/catalog/register", {"Node": "ext", "Address": "10.0.0.1", "Service": {"Service": "web"}})
until(lambda: ask(behind, "/v1/health/service/web?stale"))
check(behind.get("/v1/kv/changed?stale", headers=reader).status == 200, "the follower has resolved the token")


def wait(path):
    index = behind.get(f"{path}?stale").index
    return background(lambda: behind.get(f"{path}?stale&raw&index={index}"))


changed, deleted, health = wait("/v1/kv/changed"), wait("/v1/kv/deleted"), wait("/v1/health/service/web")
cut(f"to {behind.host} ipproto tcp dport 8300")
first.put(f"/v1/acl/policy/{policy['ID']}", {"Name": "reader", "Rules": 'key_prefix "" { policy = "deny" }'})
first.put("/v1/kv/changed", "new")
first.request("DELETE", "/v1/kv/deleted")
first.put("/v1/catalog/deregister", {"Node": "ext"})
session = first.put("/v1/session/create", {"TTL": "15s", "Checks": []}).json["ID"]
for _ in range(100):
    first.put("/v1/kv/filler", "x")
last = first.get("/v1/kv/filler").index
until(lambda: writes(first) and int(ask(first, "/v1/agent/self")["Stats"]["raft"]["last_snapshot_index"]) > last + 20)
heal()
check(
    until(lambda: ask(behind, "/v1/kv/filler?stale"))
    and re.search("(?i)install.*snapshot|snapshot.*install", behind.output()),
    "the follower gets a snapshot",
    behind.output()[-900:],
)
check(behind.get("/v1/kv/changed?stale", headers=reader).status == 403, "13883: it applies the changed policy")
check(
    changed().text == "new" and deleted().status == 404 and health().json == [],
    "8411: its waiting clients get the changes",
    (changed(), deleted(), health()),
)
first.put(f"/v1/session/renew/{session}")
check(transfer_leader(servers, behind) and ask(behind, f"/v1/session/info/{session}"), "it leads, and has the session")
check(until(lambda: ask(behind, f"/v1/session/info/{session}") == []), "13172: the session expires")
done()
