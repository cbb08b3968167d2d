"""The leader takes a backup over and dies before the others have it. The backup's index is above theirs. Expected: when that server is back it gets
the group's state, and the writes that it acknowledges outlast the loss of either other server.
"""

# full: it needs routing rules in a network namespace.
from cluster import *

own_network()
old = Agent(which=9)
for _ in range(300):
    old.put("/v1/kv/from-backup", "x")
backup = old.get("/v1/snapshot").body
servers = group(config={"autopilot": {"cleanup_dead_servers": False}})
first = leader(servers)
rest = [it for it in servers if it is not first]
until(lambda: writes(first) and all(ask(it, "/v1/kv/probe?stale") for it in rest))
# A snapshot needs a new connection. Cutting those stands for the seconds that a large one takes.
for line in connections(first):
    ip(f"rule add pref 5 ipproto tcp sport {line.split()[2].split(':')[1]} lookup local")
cut(f"from {first.host} ipproto tcp dport 8300")
background(lambda: first.put("/v1/snapshot", backup))
check(until(lambda: ask(first, "/v1/kv/from-backup?stale")), "the leader alone has the backup")
first.stop(signal.SIGKILL)
heal()
until(lambda: writes(rest[0], "before"))
first.start(wait=False)
check(
    until(lambda: ask(first, "/v1/kv/?keys&stale") == ["before", "probe"]),
    "it gets the state of the group",
    first.output()[-2000:],
)

second = leader(rest)
third = next(it for it in rest if it is not second)
third.stop(signal.SIGKILL)
keys = [f"after/{n:02}" for n in range(20)]
check(all(writes(second, key, WAIT_MAX) for key in keys), "it counts for the majority")
second.stop(signal.SIGKILL)
third.start(wait=False)
check(until(lambda: ask(third, "/v1/kv/after/?keys&consistent")) == keys, "no acknowledged write is lost")
done()
