"""https://github.com/hashicorp/consul/issues/1791 , https://github.com/hashicorp/consul/issues/10733
One server of three is alive in gossip and answers "No cluster leader", while the others work. Expected (catalog-semantics.md 2: "on error cycle to
next"): a client agent that was using it goes on with another server, and no request fails.
"""

# full: it needs IPv6 or routing rules in a network namespace.
from cluster import *

own_network()
servers = group(config={"autopilot": {"cleanup_dead_servers": False}})
agent = client(3)
until(lambda: ask(agent, "/v1/agent/self")["Stats"]["consul"]["known_servers"] == "3")
agent.put("/v1/kv/k", "v")
ends = subprocess.run(
    ["ss", "-Htnp", "state", "established", "dport = :8300"], capture_output=True, text=True
).stdout.splitlines()
ends = [line.split()[2:4] for line in ends if f"pid={agent.process.pid}," in line]
used = next(it for it in servers if it.host + ":8300" == ends[0][1])
others = [it for it in servers if it is not used]
transfer_leader(servers, others[0])
# Only the client agent still reaches its port 8300.
for own, _ in ends:
    ip(f"rule add pref 5 ipproto tcp sport {own.split(':')[1]} lookup local")
cut(f"to {used.host} ipproto tcp dport 8300")
check(
    until(lambda: ask(used, "/v1/status/leader") == "" and others[0].put("/v1/kv/k", "w").status == 200),
    "one server has no leader, two work",
)
got = [agent.put("/v1/kv/k", "x") for _ in range(3)]
check(all(it.status == 200 for it in got), "1791: writes through the client agent succeed", got)
done()
