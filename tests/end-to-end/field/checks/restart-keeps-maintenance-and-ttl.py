"""https://github.com/hashicorp/consul/issues/1001 (bug) , https://github.com/hashicorp/consul/issues/6922
A restart of the agent turned passing TTL checks critical, for as long as their period. Expected: they keep state and output if their time is not over;
maintenance mode of node and service survives with its reason, and can be switched off afterwards.
"""

from field import *

a = Agent()
a.put("/v1/agent/service/register", {"Name": "web", "Port": 1, "Check": {"TTL": "1h"}})
a.put("/v1/agent/service/register", {"Name": "short", "Port": 1, "Check": {"TTL": "2s"}})
for c in ("web", "short"):
    a.put(f"/v1/agent/check/pass/service:{c}?note=all%20well")
a.put("/v1/agent/service/maintenance/web?enable=true&reason=upgrade%20%231")
a.put("/v1/agent/maintenance?enable=true&reason=disk")
a.stop()
time.sleep(2)
a.start()
found = a.get("/v1/agent/checks").json
check(
    (found["service:web"]["Status"], found["service:web"]["Output"]) == ("passing", "all well"),
    "a TTL check keeps its state",
    found["service:web"],
)
check(found["service:short"]["Status"] == "critical", "unless its time was over", found["service:short"])
check(
    found.get("_service_maintenance:web", {}).get("Notes") == "upgrade #1"
    and found.get("_node_maintenance", {}).get("Notes") == "disk",
    "maintenance survives with its reasons",
    found.keys(),
)
check("upgrade #1" in a.cli("maint").out, "consul maint shows them", a.cli("maint").out)
a.cli("maint", "-disable")
a.cli("maint", "-disable", "-service", "web")
check(
    set(a.get("/v1/agent/checks").json) == {"service:web", "service:short"},
    "and can be switched off",
    a.get("/v1/agent/checks").json.keys(),
)
check(until(lambda: len(a.get("/v1/health/service/web?passing").json) == 1), "the service is found again")
done()
