"""Deregistering one service removed the checks of another.

Expected: only its own checks go, in the agent, in the catalog, and after a restart.

https://github.com/hashicorp/consul/issues/5456 (regression in 1.4.3)
"""

import time

from harness.waiting import wait_for_value


def test_check_of_another_service_survives(agent):
    for n in ("service1", "service1-b", "service2"):
        agent.put("/v1/agent/service/register", {"ID": n, "Name": "web", "Port": 1})
        agent.put(
            "/v1/agent/check/register",
            {"ID": "check-" + n, "Name": n, "ServiceID": n, "TTL": "1h", "Status": "passing"},
        )
    agent.put("/v1/agent/check/register", {"ID": "node", "Name": "node", "TTL": "1h", "Status": "passing"})
    agent.put("/v1/agent/service/deregister/service1")
    expected = {"check-service1-b", "check-service2", "node"}
    assert set(agent.get("/v1/agent/checks").json) == expected, "the agent keeps the other checks"

    def list_catalog_checks():
        return {c["CheckID"] for c in agent.get("/v1/health/node/n0").json} - {"serfHealth"}

    wait_for_value(list_catalog_checks, expected, "the catalog keeps the other checks")
    agent.stop()
    agent.start()
    time.sleep(0.5)
    assert set(agent.get("/v1/agent/checks").json) == expected and list_catalog_checks() == expected, (
        f"the other checks survive a restart: {list_catalog_checks()}"
    )
