"""A restart of the agent turned passing TTL checks critical, for as long as their period.

Expected: they keep state and output if their time is not over; maintenance mode of node and service survives with
its reason, and can be switched off afterwards.

https://github.com/hashicorp/consul/issues/1001 (bug)
https://github.com/hashicorp/consul/issues/6922
"""

import time

from harness.waiting import wait_until


def test_restart_keeps_maintenance_and_ttl(agent):
    agent.put("/v1/agent/service/register", {"Name": "web", "Port": 1, "Check": {"TTL": "1h"}})
    agent.put("/v1/agent/service/register", {"Name": "short", "Port": 1, "Check": {"TTL": "2s"}})
    for c in ("web", "short"):
        agent.put(f"/v1/agent/check/pass/service:{c}?note=all%20well")
    agent.put("/v1/agent/service/maintenance/web?enable=true&reason=upgrade%20%231")
    agent.put("/v1/agent/maintenance?enable=true&reason=disk")
    agent.stop()
    time.sleep(2)
    agent.start()
    found = agent.get("/v1/agent/checks").json
    assert (found["service:web"]["Status"], found["service:web"]["Output"]) == ("passing", "all well"), (
        f"a TTL check keeps its state: {found['service:web']}"
    )
    assert found["service:short"]["Status"] == "critical", (
        f"a check whose TTL has expired meanwhile is critical: {found['service:short']}"
    )
    assert (
        found.get("_service_maintenance:web", {}).get("Notes") == "upgrade #1"
        and found.get("_node_maintenance", {}).get("Notes") == "disk"
    ), "maintenance survives with its reasons"
    assert "upgrade #1" in agent.run_cli("maint").out, "`maint` shows the reason"
    agent.run_cli("maint", "-disable")
    agent.run_cli("maint", "-disable", "-service", "web")
    assert set(agent.get("/v1/agent/checks").json) == {"service:web", "service:short"}, (
        "maintenance mode can be switched off"
    )
    wait_until(lambda: len(agent.get("/v1/health/service/web?passing").json) == 1, "the service is found again")
