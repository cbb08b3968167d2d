"""https://github.com/hashicorp/consul/issues/9235
A client agent and a server have completed `retry_join`, but have reached only themselves. Another server then starts, which has no `retry_join`.
Expected: both agents join again, because they know no other server.
"""

# full: it needs three agents.
from cluster import *

flags = lambda own: ("-retry-join", address(own), "-retry-join", address(0), "-retry-interval", "1s")
agents = [Agent(*flags(1), which=1, role=(), wait=False), Agent(*flags(2), which=2, role=("-server",), wait=False)]
check(until(lambda: all("Join LAN completed" in it.output() for it in agents)), "the first joins are complete")
late = Agent()
check(
    until(lambda: members(late) == {"n0": 1, "n1": 1, "n2": 1}), "both agents have joined the new server", members(late)
)
done()
