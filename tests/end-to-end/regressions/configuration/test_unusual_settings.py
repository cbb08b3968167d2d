"""Unusual settings have the effect that they have in Consul."""

import socket
from pathlib import Path

from harness.acl import ROOT_TOKEN, AclAgent, build_acl_config
from harness.agents import Agent
from harness.waiting import wait_until

HTTP2_PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes([0, 0, 0, 4, 0, 0, 0, 0, 0])
HTTP2_PING = bytes([0, 0, 8, 6, 0, 0, 0, 0, 0])


def test_reload_applies_token_persistence():
    agent = AclAgent(config=build_acl_config())
    saved = Path(agent.data_dir) / "acl-tokens.json"
    agent.configure(build_acl_config(enable_token_persistence=True))
    agent.manage("PUT", "/v1/agent/reload")
    agent.manage("PUT", "/v1/agent/token/default", {"Token": ROOT_TOKEN})
    assert saved.exists()

    saved.write_text("damaged")
    agent.manage("PUT", "/v1/agent/reload")
    assert agent.get("/v1/agent/self").status == 200, "a damaged file does not remove the token"

    saved.unlink()
    agent.manage("PUT", "/v1/agent/reload")
    assert agent.get("/v1/agent/self").status == 403


def test_scripts_in_files_can_be_disabled_separately():
    agent = Agent(config={"enable_script_checks": True, "enable_local_script_checks": False})
    agent.configure({"check": {"name": "a", "args": ["true"], "interval": "1h"}}, name="check")
    assert "Scripts are disabled" in agent.put("/v1/agent/reload").text


def test_agent_starts_with_a_certificate_that_lacks_its_key():
    agent = Agent(config={"tls": {"defaults": {"cert_file": "own.pem"}}})
    wait_until(lambda: "loads no certificate" in agent.read_log(), "the agent warns")


def test_recursor_can_have_a_port_name():
    recursor = Agent(config={"domain": "other", "ports": {"dns": 53}}, host=1)
    agent = Agent(config={"recursors": [f"{recursor.address}:domain"]})
    wait_until(lambda: agent.resolve("consul.service.other") == [recursor.address], "the recursor responds")


def test_grpc_listener_pings_at_the_configured_interval():
    agent = Agent(config={"ports": {"grpc": 8502}, "performance": {"grpc_keepalive_interval": "1s"}})

    def is_pinged():
        # The listener closes an idle connection before the default interval has passed.
        with socket.create_connection((agent.address, 8502), timeout=60) as connection:
            connection.sendall(HTTP2_PREFACE)
            received = b""
            while HTTP2_PING not in received and (more := connection.recv(1024)):
                received += more
            return HTTP2_PING in received

    wait_until(is_pinged, "the listener sends a ping")
