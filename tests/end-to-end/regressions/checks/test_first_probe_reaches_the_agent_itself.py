"""People let an agent check its own API.

Expected: no first probe is rejected because the agent does not listen yet. First probes are spread over the
interval, so among many checks some are due at once.
"""

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import wait_until


def test_first_probe_reaches_the_agent_itself():
    checks = [
        {"id": f"own{n}", "name": "own", "tcp": f"{get_address(0)}:8500", "interval": "1s", "status": "passing"}
        for n in range(300)
    ]
    # On a loaded host, more than 200 probes can be connected at once. The default limit would then reject this script's own requests.
    agent = Agent(config={"checks": checks, "limits": {"http_max_conns_per_client": 10000}})
    wait_until(
        lambda: all(it["Output"] for it in agent.get("/v1/agent/checks").json.values()), "every check has probed"
    )
    assert "connection refused" not in agent.read_log(), "no probe's connection was refused"
