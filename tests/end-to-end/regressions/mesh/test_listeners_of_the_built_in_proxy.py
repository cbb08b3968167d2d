"""Listeners on a Unix socket and on a host name."""

import socket

from harness.agents import Agent
from harness.files import make_directory
from harness.mesh import GRPC_PORT, register_sidecar, start_proxy
from harness.waiting import wait_until


def can_connect(family, address):
    with socket.socket(family) as connection:
        return connection.connect_ex(address) == 0


def test_proxy_takes_its_unix_socket_back_when_a_successor_exits():
    """Bug: after a failed upgrade, the old process kept listening on a socket that had no name."""
    agent, path = Agent(config=GRPC_PORT), f"{make_directory()}/s"
    sidecar = register_sidecar(
        agent, "web", [{"DestinationName": "db", "LocalBindPort": 0, "LocalBindSocketPath": path}]
    )
    for _ in "old", "new":
        proxy = start_proxy(agent, "-proxy-id", sidecar)
        wait_until(lambda: any("Listening" in it and path in it for it in proxy.read_log().splitlines()), "it listens")

    proxy.kill()

    wait_until(lambda: can_connect(socket.AF_UNIX, path), "the old process listens again")


def test_proxy_listens_on_a_host_name():
    agent = Agent(config=GRPC_PORT)
    start_proxy(agent, "-proxy-id", register_sidecar(agent, "web", Address="localhost"))

    wait_until(lambda: can_connect(socket.AF_INET, ("127.0.0.1", 21000)), "the public listener is open")
