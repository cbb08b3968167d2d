"""`praetor debug` is most needed when the agent has a problem."""

from pathlib import Path

import pytest

from harness.waiting import run_in_background, wait_until


@pytest.mark.full(reason="the command waits for 20 seconds")
def test_debug_saves_its_archive_although_the_agent_hangs(agent):
    running = run_in_background(lambda: agent.run_cli("debug", "-duration=10s", "-interval=5s", "-output=capture"))
    wait_until(Path("capture/consul.log").exists, "the command records the log")
    agent.freeze()
    result = running.result()
    agent.resume()
    assert result.returncode == 0 and Path("capture.tar.gz").exists()
