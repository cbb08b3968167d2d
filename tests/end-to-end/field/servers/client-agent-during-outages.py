"""Reports about what the users of a client agent see while servers fail. The numbers are those of https://github.com/hashicorp/consul/issues/."""

# full: it waits for elections, or for gossip to detect failures.
from cluster import *

# Requests are held for longer than an election takes on a busy machine.
held = {"performance": {"rpc_hold_timeout": "40s"}}
servers = group(config={"autopilot": {"min_quorum": 3, "server_stabilization_time": "2s"}, **held})
(far,) = group(1, first=4, dc="dc2")
far.cli("join", "-wan", servers[0].host)
far.put("/v1/agent/service/register", {"Name": "db"})
agent = client(3, config={"services": [{"name": "web"}], **held})
impatient = client(5, config={"limits": {"rpc_client_timeout": "5s"}})
until(lambda: all(ask(it, "/v1/catalog/service/web?stale") for it in servers))
agent.put("/v1/kv/k", "v")
index = agent.get("/v1/kv/k").index
got = impatient.get(f"/v1/kv/k?index={index}&stale=&wait=9000ms")
check(got.status == 200, "13303, 15246: a wait may be longer than the timeouts of RPC", got)
paths = [
    f"{path}index={agent.get(path).index}&wait=200s"
    for path in ("/v1/kv/k?", "/v1/kv/k?stale&", "/v1/health/service/web?", "/v1/catalog/service/web?")
]
waits = [background(lambda path=path: agent.get(path, timeout=CASE_MAX)) for path in paths]
for it in servers:
    it.stop(signal.SIGKILL)
    got = [status(agent.dig("web.service.consul")) for _ in range(10)]
    check(set(got) == {"NOERROR"}, f"1554: DNS answers while {it.node} is down", got)
    it.start()
    until(lambda: it.get("/v1/operator/autopilot/health").status == 200)
agent.put("/v1/kv/k", "w")
agent.put("/v1/agent/service/register", {"Name": "web", "Port": 1})
got = [it() for it in waits]
check(all(getattr(it, "status", 0) == 200 for it in got), "13695: no client that waited got an error", got)
for it in servers[1:]:
    it.stop(signal.SIGKILL)
until(lambda: ask(servers[0], "/v1/status/leader") == "")
check(agent.short("web.service.consul") == [agent.host], "1888, 2460: DNS answers without a quorum")
check(until(lambda: agent.short("db.service.dc2.consul") == [far.host]), "3630: also about another datacenter")
got = agent.get("/v1/health/service/db?dc=dc2")
check(got.status == 200, "3630: and so does HTTP", got)
check(until(lambda: ask(agent, "/v1/status/leader") == ""), "10733: status/leader is empty")
done()
