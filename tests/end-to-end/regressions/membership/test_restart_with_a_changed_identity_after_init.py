"""Agents from `init` and `join` restart with a new name, then a new address, and then a new agent token. They also
persist the known servers, the cluster's DNS token and a server certificate, which must keep working.
"""

import ssl
import subprocess

import pytest

from harness.hosts import get_address
from harness.machines import Machine
from harness.waiting import wait_until


@pytest.mark.full(reason="it restarts agents six times")
def test_restart_with_a_changed_identity_after_init():
    server, worker = Machine(0, "s1"), Machine(1, "worker")
    worker.set_up("join", server.init()[1])
    worker.start()

    def create_token():
        return server.create_token('node_prefix "" { policy = "write" } service_prefix "" { policy = "read" }')

    def restart(agent, token, what):
        agent.stop()
        addresses = {"bind_addr": agent.address, "client_addr": agent.address, "addresses": {"https": agent.address}}
        agent.configure(
            {"node_name": agent.node, **addresses, "acl": {"tokens": {"agent": token["SecretID"]}}}, name="z"
        )
        agent.start()
        what = f"{agent.node} with {what}"
        agent.manage("PUT", "/v1/agent/service/register", {"Name": "web"})
        wait_until(lambda: agent.address in agent.resolve("web.service.consul"), f"{what}: DNS has the agent's service")
        if agent is server:
            pem = ssl.get_server_certificate((agent.address, 8501))
            text = subprocess.run(["openssl", "x509", "-text"], input=pem, capture_output=True, text=True).stdout
            assert f"DNS:{agent.node}," in text and agent.address in text, f"{what}: the certificate matches"

    for agent, new_address in (worker, get_address(2)), (server, get_address(3)):
        token = create_token()
        agent.node += "-renamed"
        restart(agent, token, "a new name")
        agent.address = new_address
        restart(agent, token, "a new address")
        server.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
        restart(agent, create_token(), "a new token")
        agent.stop()
