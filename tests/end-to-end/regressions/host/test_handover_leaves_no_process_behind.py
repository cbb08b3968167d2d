"""Bug: a proxy started a successor after SIGTERM, and a successor waited for a hanging agent without a limit."""

import signal
import socket

import pytest

from harness.agents import Agent
from harness.mesh import GRPC_PORT
from harness.waiting import happens_within, wait_until
from regressions.host.handovers import start_replaceable_proxy


@pytest.mark.full(reason="it waits for a process that must not start")
def test_draining_proxy_starts_no_successor():
    agent = Agent(config=GRPC_PORT)
    proxy = start_replaceable_proxy(agent)
    with socket.create_connection((agent.address, 21000)):
        proxy.popen.terminate()
        wait_until(lambda: "Draining" in proxy.read_log(), "the proxy drains")
        proxy.popen.send_signal(signal.SIGUSR2)
        assert not happens_within(lambda: proxy.read_log().count("proxy starting") > 1, seconds=8)


@pytest.mark.full(reason="the successor waits for 30 seconds")
def test_successor_gives_up_if_the_agent_hangs():
    agent = Agent(config=GRPC_PORT)
    proxy = start_replaceable_proxy(agent)
    agent.freeze()
    proxy.popen.send_signal(signal.SIGUSR2)
    wait_until(lambda: "the old process keeps serving" in proxy.read_log(), "the handover fails")
    assert "the agent does not respond" in proxy.read_log() and proxy.is_running()
