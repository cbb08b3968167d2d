"""A restart of the agent made every check critical until its first run, which came at any time within its interval.

Expected: a check keeps its result across a graceful restart. After a crash, it runs within seconds.

https://github.com/hashicorp/consul/issues/954
"""

from pathlib import Path

from harness.agents import Agent
from harness.files import make_directory
from harness.waiting import wait_for_value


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
