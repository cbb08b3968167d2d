"""A sidecar with a service's token looks for its agent's gRPC port, while another program listens on port 8502.

Expected: the other program gets no connection. The sidecar uses the port that the agent reports, or else the HTTP API.
With -tls-server-name, the sidecar rejects a certificate of the same CA that has another name.
"""

import select
import socket
import subprocess
from pathlib import Path

import pytest

from harness.acl import AclAgent, build_acl_config
from harness.hosts import get_address
from harness.mesh import register_sidecar
from harness.pki import CA_EXTENSIONS, build_tls_files, issue_certificate
from harness.processes import Process
from harness.waiting import wait_until


def start_sidecar(agent, *flags):
    register_sidecar(agent, "web")
    env = {"CONSUL_HTTP_ADDR": f"{agent.address}:8500", "CONSUL_HTTP_TOKEN": agent.create_service_secret("web")}
    return Process("proxy", [agent.binary, "connect", "proxy", "-sidecar-for", "web", *flags], env=env).start()


def wait_for_log(proxy, text):
    wait_until(lambda: text in proxy.read_log(), f"the sidecar logs {text}", show=proxy.read_log)


@pytest.mark.parametrize(
    ("config", "uses_xds"),
    [
        ({"ports": {"grpc": 9502}}, True),
        ({"ports": {"grpc": 8502, "grpc_tls": -1}, "addresses": {"grpc": get_address(9)}}, False),
    ],
    ids=["unusual port", "other address"],
)
def test_sidecar_guesses_no_port(config, uses_xds):
    agent = AclAgent(config={**build_acl_config(), **config})
    with socket.create_server((agent.address, 8502)) as other:
        proxy = start_sidecar(agent)
        wait_for_log(proxy, "Listening")
        assert ("cannot use xDS" not in proxy.read_log()) == uses_xds
        assert not select.select([other], [], [], 0)[0], "the other program has no connection"


def test_sidecar_uses_the_address_of_localhost_that_the_agent_has():
    Path("hosts").write_text("127.0.0.1 localhost\n::1 localhost\n")
    subprocess.run(["mount", "--bind", "hosts", "/etc/hosts"], check=True)
    addresses = {"http": f"{get_address(0)} ::1", "grpc": "::1"}
    agent = AclAgent(config={**build_acl_config(), "addresses": addresses, "ports": {"grpc": 8502, "grpc_tls": -1}})
    with socket.create_server(("127.0.0.1", 8502)) as other:
        proxy = start_sidecar(agent, "-http-addr", "localhost:8500")
        wait_for_log(proxy, "Listening")
        assert "cannot use xDS" not in proxy.read_log()
        for connection in select.select([other], [], [], 0)[0]:
            assert not connection.accept()[0].recv(1), "the other program receives no data"


def test_sidecar_checks_the_tls_server_name():
    issue_certificate("root", "root", CA_EXTENSIONS)
    issue_certificate("agent", "agent", "subjectAltName=DNS:client.dc1.consul", issuer="root")
    agent = AclAgent(config={**build_acl_config(), "tls": {"grpc": build_tls_files("agent")}})
    for name, text in {"server.dc1.consul": "not server.dc1.consul", "client.dc1.consul": "Listening"}.items():
        proxy = start_sidecar(agent, "-ca-file", "root.pem", "-tls-server-name", name)
        wait_for_log(proxy, text)
        proxy.kill()
