"""https://github.com/hashicorp/consul/issues/2670 , https://github.com/hashicorp/consul/pull/6550 , https://github.com/hashicorp/consul/issues/5650
A server came back as a client agent: it stayed in the Raft group, and agents kept calling it. Expected: it leaves all lists of servers.
"""

from cluster import *

servers = group()
agent = client(3)
old = next(it for it in servers[1:] if it is not leader(servers))
old.stop(signal.SIGKILL)
old.role = ()
old.start(wait=False)
first = servers[0]
check(until(lambda: len(peers(first)) == 2), "6550: it leaves the Raft group", peers(first))
known = lambda: ask(agent, "/v1/agent/self")["Stats"]["consul"]["known_servers"]
check(until(lambda: known() == "2"), "2670: client agents forget the server", known())
check(all(agent.put("/v1/kv/k", "v").status == 200 for _ in range(10)), "5650: requests work")
check(
    until(lambda: old.host not in first.short("consul.service.consul")),
    "consul.service.consul does not name it",
    first.short("consul.service.consul"),
)
done()
