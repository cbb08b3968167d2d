"""A server and some client agents are cut off until autopilot has forced that server out. Expected: once it is back, all agents show it as alive, and
the client agents use it.
"""

# full: it needs routing rules in a network namespace, and waits for reconnects.
from cluster import *

own_network()
servers = group()
clients = [client(n) for n in range(3, 7)]
head = leader(servers)
zone = [next(it for it in servers if it is not head), *clients[:3]]
for inside in zone:
    for outside in (it for it in servers + clients if it not in zone):
        cut(f"from {inside.host} to {outside.host}")
        cut(f"from {outside.host} to {inside.host}")
check(until(lambda: members(head).get(zone[0].node) == 3), "the server is forced out")
heal()


def is_whole():
    return all(set(members(it).values()) == {1} for it in servers + clients) and all(
        ask(it, "/v1/agent/self")["Stats"]["consul"]["known_servers"] == "3" for it in clients
    )


# Members reconnect every 30 s, and one that stays leaving is corrected within 45 s.
check(
    any(until(is_whole, 1) for _ in range(3)),
    "all are alive, and all servers are used",
    [members(it) for it in servers + clients],
)
done()
