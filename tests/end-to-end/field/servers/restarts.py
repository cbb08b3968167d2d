"""Reports about restarts of servers. The numbers are those of https://github.com/hashicorp/consul/issues/."""

# full: it waits for elections, or for gossip to detect failures.
from cluster import *

servers = group(config={"autopilot": {"min_quorum": 3, "server_stabilization_time": "2s"}})
head = leader(servers)
one, two = [it for it in servers if it is not head]
head.put("/v1/kv/k", "v")
one.stop(signal.SIGKILL)
check(
    until(lambda: members(head).get(one.node) == 4) and not time.sleep(12) and len(voters(head)) == 3,
    "5922: min_quorum keeps a dead voter",
)
check(until(lambda: head.get("/v1/operator/autopilot/health").status == 429), "2788: health is 429")
one.start()
check(one.cli("leave").returncode == 0 and until(lambda: len(voters(head)) == 2), "it left")
one.stop()
one.start(wait=False)
until(lambda: members(one))
one.cli("join", head.host)
check(until(lambda: len(voters(head)) == 3), "3110: a server that left votes again", peers(head))

for it in servers:
    it.stop(signal.SIGKILL)
one.start(wait=False)
until(lambda: members(one))
got = one.get("/v1/kv/k?stale")
check(
    got.text == "No cluster leader", "4554: a server that restarts alone does not answer that the key is missing", got
)
head.start(wait=False), two.start(wait=False)
check(until(lambda: all(ask(it, "/v1/kv/k") for it in servers)), "454, 2073: all three come back")

# https://github.com/hashicorp/raft/issues/122
one.stop(signal.SIGKILL), two.stop(signal.SIGKILL)
# Until its lease expires, a remaining leader would add the new servers, and they would report it as their leader.
check(until(lambda: ask(head, "/v1/status/leader") == ""), "the remaining server has no leader")
fresh = [server(n, 3, servers.index(head)) for n in (6, 7)]
until(lambda: all(members(it) for it in fresh))
time.sleep(10)
got = [ask(it, "/v1/status/leader") for it in fresh]
check(got == ["", ""], "raft 122: two new servers and an old one found no new group", got)
done()
