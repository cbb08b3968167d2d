"""Reports about replacing all servers by new ones. The numbers are those of https://github.com/hashicorp/consul/issues/."""

# full: it waits for elections, or for gossip to detect failures.
from cluster import *

keys = {"autopilot": {"server_stabilization_time": "2s"}}
old = group(config=keys)
check(
    all(it.get("/v1/operator/autopilot/health").status in (200, 429) for it in old),
    "9204: health right after the election",
)
agent = client(9, config={"services": [{"name": "web"}]})
session = agent.put("/v1/session/create", {}).json["ID"]
agent.put(f"/v1/kv/k?acquire={session}", "v")
new = [server(n, config=keys) for n in (3, 4, 5)]
check(until(lambda: len(voters(old[0])) == 6), "3472, 3768: three more servers vote", peers(old[0]))
for it in old[:2]:
    it.stop(signal.SIGKILL)
check(until(lambda: len(peers(new[0])) == 4), "4017: two dead servers of six are removed", peers(new[0]))
check(
    old[2].cli("leave").returncode == 0 and until(lambda: voters(new[0]) == [it.host for it in new]),
    "4692: the last old one leaves",
    peers(new[0]),
)
check(until(lambda: ask(agent, "/v1/kv/k"))[0].get("Session") == session, "the lock is still held")
check(
    until(lambda: sorted(agent.short("consul.service.consul")) == [it.host for it in new]),
    "1562: the catalog has the new servers only",
)
done()
