"""An agent with HTTPS and a public gateway, and raw connections to them."""

import contextlib
import socket
import ssl
from pathlib import Path

from harness import pki
from harness.acl import ROOT_TOKEN, build_acl_config
from harness.http2 import (
    encode_literal,
)
from harness.mesh import register_sidecar, write_config_entry
from harness.processes import Process
from harness.waiting import wait_until
from harness.web import serve_http
from overload import memory_limits
from overload.agents import call, start_agent

GRPC_PORT, GATEWAY_PORT, APPLICATION_PORT = 8502, 8443, 8080
CONTINUATION = 9


def build_config():
    pki.issue_certificate("root", "root", pki.CA_EXTENSIONS)
    pki.issue_certificate("agent", "agent", "subjectAltName=DNS:app.test", issuer="root")
    return {
        **build_acl_config(),
        "tls": {"https": pki.build_tls_files("agent")},
        "ports": {"grpc": GRPC_PORT, "https": pki.HTTPS_PORT},
        "ui_config": {"enabled": True},
    }


def connect(address, port, source="127.0.0.1", protocol="h2"):
    connection = socket.create_connection((address, port), 10, (source, 0))
    if port not in (pki.HTTPS_PORT, GATEWAY_PORT):
        return connection
    context = ssl.create_default_context(cafile="root.pem")
    context.set_alpn_protocols([protocol])
    return context.wrap_socket(connection, server_hostname="app.test")


def get(address, port, path="/", headers=""):
    """Sends an HTTP/1.1 request on a new connection, and returns whether its status is 200."""
    with contextlib.suppress(OSError), connect(address, port, protocol="http/1.1") as connection:
        connection.sendall(f"GET {path} HTTP/1.1\r\nHost: app.test\r\n{headers}\r\n".encode())
        return connection.recv(100).startswith(b"HTTP/1.1 200")
    return False


def encode_head(method, path):
    return b"\x02" + encode_literal(method) + b"\x87\x01" + encode_literal("app.test") + b"\x04" + encode_literal(path)


def build_renewal(agent):
    session = wait_until(
        lambda: agent.manage("PUT", "/v1/session/create", {"TTL": "60s"})["ID"],
        "the agent's node is registered",
        retry_on=AssertionError,
    )
    token = f"X-Consul-Token: {ROOT_TOKEN}\r\n"
    return lambda: (
        call(agent, "PUT", f"/v1/session/renew/{session}").status == 200
        and get(agent.address, pki.HTTPS_PORT, "/v1/catalog/nodes", token)
    )


def start_proxy(agent, mib, *flags):
    env = {
        "CONSUL_HTTP_ADDR": f"{agent.address}:8500",
        "CONSUL_GRPC_ADDR": f"{agent.address}:{GRPC_PORT}",
        "CONSUL_HTTP_TOKEN": ROOT_TOKEN,
    }
    command = [*memory_limits.create_launcher(mib), agent.binary, "connect", "proxy", *flags]
    return Process("proxy", command, env=env).start()


def start_mesh():
    """Starts an agent and the service `web` with its sidecar."""
    agent = start_agent(0, None, build_config())
    serve_http(lambda _: (200, "web"), ("127.0.0.1", APPLICATION_PORT)).socket.listen(1000)
    write_config_entry(agent, "proxy-defaults", "global", Config={"protocol": "http"})
    write_config_entry(agent, "service-intentions", "web", Sources=[{"Name": "*", "Action": "allow"}])
    start_proxy(agent, 1024, "-proxy-id", register_sidecar(agent, "web", Port=APPLICATION_PORT))
    return agent


def start_gateway(agent):
    files = {"Certificate": Path("agent.pem").read_text(), "PrivateKey": Path("agent.key").read_text()}
    write_config_entry(agent, "inline-certificate", "site", **files)
    tls = {"Certificates": [{"Kind": "inline-certificate", "Name": "site"}]}
    listener = {"Name": "public", "Port": GATEWAY_PORT, "Protocol": "http", "TLS": tls}
    write_config_entry(agent, "api-gateway", "edge", Listeners=[listener])
    write_config_entry(agent, "http-route", "all", Parents=[{"Name": "edge"}], Rules=[{"Services": [{"Name": "web"}]}])
    return start_proxy(agent, 512, "-gateway", "api", "-register", "-service", "edge")
