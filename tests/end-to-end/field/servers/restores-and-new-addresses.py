"""Reports about restores, and about servers at new addresses. The numbers are of https://github.com/hashicorp/consul/issues.
Expected: a client agent that is never restarted writes again, and its views and its services follow.
"""

# full: it needs four agents, and waits for elections.
from cluster import *

servers = group()
agent = client(3)


def register(name):
    agent.put("/v1/agent/service/register", {"ID": name, "Name": "web"})


def viewed():
    got = agent.get("/v1/health/service/web?stale")
    return got.headers["X-Consul-Query-Backend"] == "streaming" and [it["Service"]["ID"] for it in got.json]


def move(moved, hosts):
    for it in moved:
        it.stop(signal.SIGKILL)
    for it, host in zip(moved, hosts):
        it.host = host
        it.start(wait=False)


def recovers(what):
    hosts = sorted(it.host for it in servers)
    check(until(lambda: writes(agent)), f"{what}: the client agent writes")
    check(until(lambda: voters(agent) == hosts), f"{what}: all vote", voters(agent))
    check(
        until(lambda: sorted(agent.short("consul.service.consul")) == hosts),
        f"{what}: DNS has the servers",
        agent.short("consul.service.consul"),
    )


register("a")
agent.put("/v1/kv/key", "saved")
snapshot = agent.get("/v1/snapshot").body
register("b")
agent.put("/v1/kv/key", "later")
check(until(lambda: viewed() == ["a", "b"]), "the service has a view")
check(
    agent.put("/v1/snapshot", snapshot).status == 200 and agent.get("/v1/kv/key?raw").text == "saved",
    "3002: a key is restored",
)
check(
    until(lambda: len(ask(agent, "/v1/catalog/service/web") or []) == 2 and viewed() == ["a", "b"]),
    "2583: a later instance returns",
)

move([leader(servers)], [address(10)])
check(agent.short("web.service.consul") == [agent.host], "1554, 1604: DNS answers without the leader")
recovers("1580, 2142: the leader has moved")
move(servers, [address(20 + n) for n in range(3)])
register("c")
recovers("838, 3902: all have moved")
check(until(lambda: viewed() == ["a", "b", "c"]), "the view gets what was registered meanwhile")
check(agent.put("/v1/snapshot", snapshot).status == 200, "a snapshot with the old addresses is restored")
recovers("hashicorp/consul-helm 650: after that restore")
check(until(lambda: viewed() == ["a", "b", "c"]), "and the instances return")
done()
