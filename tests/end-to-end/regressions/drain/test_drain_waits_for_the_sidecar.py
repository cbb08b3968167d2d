"""Maintenance mode did not say when an instance had finished its requests."""

import socket
import threading
import urllib.request

import pytest

from harness.agents import Agent
from harness.mesh import GRPC_PORT, register_sidecar, start_proxy, write_config_entry
from harness.waiting import happens_within, run_in_background, wait_until
from harness.web import serve_http
from regressions.drain.instances import (
    SHORT_WAIT,
    list_maintenance,
    list_passing,
    register,
    start_drain,
    wait_for_exit,
    wait_for_line,
    wait_for_passing,
)


@pytest.mark.full(reason="a request takes 40 seconds")
@pytest.mark.parametrize("protocol", ["http", "tcp"])
def test_drain_waits_for_a_request_and_reports_a_connection(protocol):
    agent = Agent(config=GRPC_PORT)
    arrived, finished = threading.Event(), threading.Event()

    def respond(request):
        if request.path == "/slow":
            arrived.set()
            finished.wait()
        return 200, ""

    def fetch(path):
        return urllib.request.urlopen(f"http://127.0.0.1:9000{path}", timeout=200).status

    serve_http(respond, ("127.0.0.1", 8001))
    write_config_entry(agent, "service-defaults", "web", Protocol=protocol, LocalRequestTimeoutMs=300_000)
    write_config_entry(agent, "service-resolver", "web", RequestTimeout="5m")
    register(agent, "a", Port=8001, Connect={"SidecarService": {}})
    start_proxy(agent, "-sidecar-for", "a")
    start_proxy(agent, "-proxy-id", register_sidecar(agent, "client", ["web"]))
    wait_until(lambda: fetch("/"), "the mesh works", retry_on=OSError)
    register(agent, "b")

    if protocol == "tcp":
        with socket.create_connection(("127.0.0.1", 9000)) as connection:
            connection.sendall(b"GET / HTTP/1.1\r\n\r\n")
            assert connection.recv(100), "the connection reaches the application"
            drain = start_drain(agent, "-service", "a", *SHORT_WAIT, "-timeout", "20s")
            assert wait_for_exit(drain) == 2 and "open requests or connections: 1" in drain.read_log()
            assert list_maintenance(agent), "the instance stays drained"
        drain = start_drain(agent, "-service", "a", *SHORT_WAIT)
    else:
        slow = run_in_background(lambda: fetch("/slow"))
        wait_until(arrived.is_set, "the request reaches the application")
        drain = start_drain(agent, "-service", "a", *SHORT_WAIT)
        wait_for_line(drain, "Waiting for open requests and connections: 1")
        assert not happens_within(lambda: not drain.is_running(), seconds=34), drain.read_log()
        finished.set()
        assert slow.result(60) == 200

    assert wait_for_exit(drain) == 0 and "only -wait applied" not in drain.read_log()
    assert list_passing(agent, endpoint="connect") == []
    assert agent.run_cli("drain", "-end", "-service", "a").returncode == 0
    wait_for_passing(agent, "n0/a-sidecar-proxy", endpoint="connect")
