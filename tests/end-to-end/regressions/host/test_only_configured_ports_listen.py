"""An agent listens on exactly the ports in its configuration. Bug: without HTTP and HTTPS, the API used port 5000."""

import subprocess

import pytest

from harness.agents import Agent
from harness.pki import CA_EXTENSIONS, build_tls_files, issue_certificate
from harness.waiting import wait_until

PORTS = {
    "server": 8300,
    "serf_lan": 8301,
    "serf_wan": 8302,
    "http": 8500,
    "https": 8501,
    "grpc": 8502,
    "grpc_tls": 8503,
    "dns": 8600,
}
WITH_UDP = {"serf_lan", "serf_wan", "dns"}


@pytest.mark.parametrize("disabled", ["serf_wan", "http", "https", "http,https", "grpc", "grpc_tls", "dns"])
def test_only_configured_ports_listen(disabled):
    issue_certificate("root", "root", CA_EXTENSIONS)
    ports = PORTS | dict.fromkeys(disabled.split(","), -1)
    agent = Agent(config={"ports": ports, "tls": {"https": build_tls_files("root")}}, wait=False)
    wait_until(lambda: "agent running!" in agent.read_log(), "the agent has started")

    lines = subprocess.run(["ss", "-Hlntu"], capture_output=True, text=True, check=True).stdout.splitlines()

    enabled = {name: f"{agent.address}:{port}" for name, port in ports.items() if port > 0}
    expected = {("tcp", it) for it in enabled.values()} | {("udp", enabled[it]) for it in WITH_UDP & enabled.keys()}
    assert {(line.split()[0], line.split()[4]) for line in lines} == expected
    assert agent.stop() >= 0, "the agent stops without a crash"
