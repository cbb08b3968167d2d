"""https://github.com/hashicorp/consul/issues/22225
Servers with IPv6 addresses did not join each other in the WAN pool. Expected: they do, and a client agent works with them.
"""

# full: it needs IPv6 or routing rules in a network namespace.
from cluster import *

own_network()
for n in (1, 2, 3):
    ip(f"-6 addr add fd00::{n}/64 dev lo nodad")
agents = [
    Agent(
        "-bind",
        f"fd00::{n + 1}",
        "-client",
        address(n),
        "-retry-join",
        "[fd00::1]",
        "-retry-interval",
        "1s",
        which=n,
        bind=False,
        wait=False,
        role=("-server", "-bootstrap-expect", "2") if n < 2 else (),
        config=SHORT,
    )
    for n in range(3)
]
check(until(lambda: all(it.ready() for it in agents)), "the cluster forms")
check(until(lambda: len(members(agents[0], "?wan=1")) == 2), "22225: both servers are in the WAN pool")
got = agents[2].get("/v1/health/service/consul?index=1")
check(len(got.json) == 2 and got.headers["X-Consul-Query-Backend"] == "streaming", "a subscription works", got)
got = ask(agents[2], "/v1/status/peers")
check(sorted(got) == ["[fd00::1]:8300", "[fd00::2]:8300"], "the peers have brackets", got)
done()
