"""How the built-in proxy finds its agent."""

import os
import socket
import threading
from pathlib import Path

from harness.acl import ROOT_TOKEN
from traffic.wire import Backend


def start_sidecar(mesh, name, *flags):
    return mesh.start_process(name, [mesh.binary, "connect", "proxy", *flags])


def test_agent_on_another_address(mesh):
    """A proxy that has only the HTTP address uses xDS on that host, with or without agent:read, and not a gRPC port on
    localhost.
    """
    agent = mesh.start_agent(acl=True)
    agent.set_protocol("http")
    agent.set_intentions("api", {"*": "allow"})
    agent.add_native("api")
    other = Backend("another agent", ("127.0.0.1", 8502))
    for name, can_read in {"web": False, "cron": True}.items():
        service = agent.add_service(name, ["api"], start=False)
        start_sidecar(
            mesh,
            name,
            "-sidecar-for",
            name,
            "-http-addr",
            f"{agent.address}:8500",
            "-token",
            ROOT_TOKEN if can_read else service.token,
        )
        mesh.wait_for_outcome(service.get_upstream("api"), "api")
        assert "x-envoy-upstream-service-time" in dict(service.get_upstream("api").get().headers), (
            f"{name} carries HTTP, which needs xDS"
        )
    assert other.accepted == 0, "no proxy connects to the gRPC port on localhost"


def test_agent_through_a_grpc_socket(mesh):
    """As in Nomad's bridge mode, a proxy runs with only a Unix socket for gRPC.

    With -service it does not try the HTTP API.
    """
    agent = mesh.start_agent()
    agent.add_native("api")

    def relay(near):
        far = socket.create_connection((agent.address, 8502))

        def copy(source, to):
            while data := source.recv(65536):
                to.sendall(data)

        threading.Thread(target=copy, args=[far, near], daemon=True).start()
        copy(near, far)

    path = os.path.abspath("consul_grpc.sock")
    application = Backend("an application on the HTTP port", ("127.0.0.1", 8500))
    Backend("Nomad", path, tcp=relay)
    for name, flags in {"web": ["-service", "web"], "cron": ["-http-addr", "127.0.0.1:1"]}.items():
        service = agent.add_service(name, ["api"], start=False)
        start_sidecar(mesh, name, "-proxy-id", f"{name}-sidecar-proxy", "-grpc-addr", f"unix://{path}", *flags)
        mesh.wait_for_outcome(service.get_upstream("api"), "api")
    assert application.accepted == 0, "no proxy connects to the HTTP port"
    assert ["pass -service" in Path(f"{name}.log").read_text() for name in ("web", "cron")] == [False, True], (
        "only the proxy without -service recommends that flag"
    )
