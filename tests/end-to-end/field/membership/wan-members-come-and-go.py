"""Reports about the WAN pool. The numbers are those of https://github.com/hashicorp/consul/issues/."""

# full: it waits for elections, or for gossip to detect failures.
from cluster import *

(a,) = group(1, node="a.example.org")
far = group(3, first=1, dc="dc2")
agent = client(4)
a.cli("join", "-wan", far[0].host)
check(
    until(lambda: len(members(a, "?wan=1")) == 4 == len(members(far[2], "?wan=1"))),
    "1656: one join brings all servers",
    members(a, "?wan=1"),
)
got = far[1].put("/v1/kv/k?dc=dc1", "v")
check(got.status == 200, "12614: a server with dots in its name is reached", got)
gone = next(it for it in far if it is not leader(far))
gone.stop(signal.SIGKILL)
got = [agent.get("/v1/catalog/nodes?dc=dc2").status for _ in range(12)]
check(set(got) == {200}, "4588: no request fails at a dead server of the other datacenter", got)
a.stop(signal.SIGKILL)
rest = [it for it in far if it is not gone]
until(lambda: members(rest[0], "?wan=1").get("a.example.org.dc1") == 4)
got = rest[0].cli("force-leave", "-wan", "a.example.org.dc1")
check(
    got.returncode == 0 and until(lambda: members(rest[1], "?wan=1").get("a.example.org.dc1") == 3),
    "6582: force-leave NODE.DC",
    got,
)
check(until(lambda: ask(rest[1], "/v1/catalog/datacenters") == ["dc2"]), "5881: the datacenter is no longer listed")
got = rest[0].cli("force-leave", "-wan", "-prune", "a.example.org.dc1")
check(until(lambda: "a.example.org.dc1" not in members(rest[1], "?wan=1")), "8100: -prune erases it", got)
a.start()
a.cli("join", "-wan", rest[0].host)
check(until(lambda: ask(rest[1], "/v1/kv/k?dc=dc1")), "3414: it can join again")
done()
