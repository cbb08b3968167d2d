"""People let an agent check its own API. Expected: no first probe is refused because the agent does not listen yet.
First probes are spread over the interval, so among many checks some are due at once."""

from field import *

checks = [
    {"id": f"own{n}", "name": "own", "tcp": f"{address(0)}:8500", "interval": "1s", "status": "passing"}
    for n in range(300)
]
# On a loaded host, more than 200 probes can be connected at once. The default limit would then reject this script's own requests.
a = Agent(config={"checks": checks, "limits": {"http_max_conns_per_client": 10000}})
check(until(lambda: all(it["Output"] for it in a.get("/v1/agent/checks").json.values())), "every check has probed")
check("connection refused" not in a.output(), "none was refused", a.output()[-500:])
done()
