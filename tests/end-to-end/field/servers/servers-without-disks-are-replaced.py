"""Two of three servers lose their data at once, and come back at their addresses with new IDs, as pods without volumes do.
Expected: the third is elected with their votes, and has the data.
"""

# full: it waits for an election with Raft's default timing.
from cluster import *

servers = group()
check(until(lambda: writes(servers[0], "kept")), "a key is written")
until(lambda: ask(servers[2], "/v1/kv/kept?stale"))
for old in servers[:2]:
    old.stop(signal.SIGKILL)
rebuilt = [server(which, join=2) for which in (0, 1)]
check(until(lambda: writes(servers[2])), "the cluster takes writes again", servers[2].output()[-2000:])
check(until(lambda: ask(rebuilt[0], "/v1/kv/kept")), "the key is there")
done()
