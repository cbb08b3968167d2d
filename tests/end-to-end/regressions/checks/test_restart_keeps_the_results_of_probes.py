"""A restart of the agent made every check critical until its first run, which came at any time within its interval.

Expected: a check keeps its result across a graceful restart. After a crash, it runs within seconds.

https://github.com/hashicorp/consul/issues/954
"""

from pathlib import Path

import pytest

from harness.agents import Agent
from harness.clusters import start_client
from harness.files import make_directory
from harness.waiting import wait_for_value
from harness.web import serve_http


def test_restart_keeps_the_results_of_probes():
    gate = Path(make_directory(), "gate")
    gate.touch()
    script = f"until [ -e {gate} ]; do [ -d {gate.parent} ] || exit; sleep 0.1; done"
    check = {"name": "scan", "args": ["sh", "-c", script], "interval": "24h", "timeout": "1h"}
    agent = Agent("-enable-script-checks", config={"check": check})

    def read_status():
        return agent.get("/v1/agent/checks").json["scan"]["Status"]

    wait_for_value(read_status, "passing", "the first run does not wait for the interval")

    # Without the file, the script hangs, so the check gets no new result.
    gate.unlink()
    agent.stop()
    agent.start()
    assert read_status() == "passing", "the result survives a graceful restart"

    agent.kill()
    agent.start()
    assert read_status() == "critical", "the saved result is not used again after a crash"
    gate.touch()
    wait_for_value(read_status, "passing", "the check runs soon after a crash")


@pytest.mark.full(reason="on a busy host, gossip notices the restart")
def test_restart_takes_no_instance_out_of_dns_and_keeps_its_session(agent):
    serve_http(lambda _: (200, ""), ("127.0.0.1", 8001))
    service = {"name": "web", "check": {"http": "http://127.0.0.1:8001/", "interval": "30s"}}
    client = start_client(1, config={"leave_on_terminate": False, "service": service})
    wait_for_value(lambda: agent.resolve("web.service.consul"), [client.address], "the instance is in DNS")
    session = client.manage("PUT", "/v1/session/create", {"Checks": ["serfHealth", "service:web"]})["ID"]

    client.stop()
    client.start()
    client.manage("PUT", "/v1/agent/service/register", {"Name": "later"})
    wait_for_value(lambda: agent.resolve("later.service.consul"), [client.address], "the agent has synced again")

    assert agent.manage("GET", f"/v1/session/info/{session}"), "neither check was ever critical"
    assert agent.resolve("web.service.consul") == [client.address]
