"""Compares each constant of MemoryCosts with the live memory of real agents and proxies.

A test opens many objects of one kind, and divides the growth of the heap by their number. A constant below the measured
bytes lets a process exhaust its heap. A constant far above them rejects clients for nothing. The memory
of OpenSSL is outside of the heap. The stage `overload` checks it against the limit of a container.
"""

import ast
import itertools
import math
import os
import re
import socket
import struct
import threading
from pathlib import Path

import pytest

from harness import msgpack, pki
from harness.acl import ROOT_TOKEN
from harness.files import REPOSITORY
from harness.http2 import PREFACE, SETTINGS, encode_frame, encode_headers
from harness.mesh import register_sidecar, write_config_entry
from harness.waiting import wait_until
from overload import listeners
from overload.agents import build_proxy, register, start_agent
from overload.clients import MANY_CONNECTIONS
from overload.listeners import APPLICATION_PORT, GATEWAY_PORT, connect
from overload.sidecars import Sidecar

SOURCE = Path(REPOSITORY, "src/Praetor.Foundation/Limits/MemoryCosts.cs").read_text()
COSTS = {name: math.prod(map(int, value.split("*"))) for name, value in re.findall(r"const int (\w+) = (.*);", SOURCE)}
MOSTLY_OPENSSL = {"HttpsConnection", "TlsHandshake"}
COUNT = 200
TOKEN = f"X-Consul-Token: {ROOT_TOKEN}\r\n"
GREETING = PREFACE + encode_frame(SETTINGS, 0, 0)
# Everything that a test has opened stays open until its process exits.
kept = []
numbers = itertools.count()


@pytest.fixture(autouse=True)
def load_the_probe():
    os.environ["DOTNET_STARTUP_HOOKS"] = f"{REPOSITORY}/artifacts/bin/Praetor.HeapProbe/debug/Praetor.HeapProbe.dll"


def read_heap(process):
    """Waits until the process has handled what was sent to it, which shows as a heap that no longer changes."""
    readings = []

    def is_settled():
        with socket.socket(socket.AF_UNIX) as probe:
            probe.connect(f"\0heap-{process.pid}")
            readings.append(int(probe.recv(100)))
        return len(readings) > 2 and max(readings[-3:]) - min(readings[-3:]) < 50_000

    wait_until(is_settled, "the heap settles", seconds=60, pause=0.15, show=lambda: readings)
    return readings[-1]


def measure(process, open_one, count=COUNT):
    """Returns the bytes for each call of `open_one`. The first calls load code and fill pools, and do not count."""
    kept.extend(open_one() for _ in range(count // 4))
    before = read_heap(process)
    kept.extend(open_one() for _ in range(count))
    return (read_heap(process) - before) / count


def check(**measured):
    print(f"Measured bytes: {measured}")
    for name, it in measured.items():
        least = 0 if name in MOSTLY_OPENSSL else COSTS[name] / 4
        # The measurement is exact to a few percent.
        assert least < it <= COSTS[name] * 1.05, f"MemoryCosts.{name} is {COSTS[name]}, and the heap grew by {it:.0f}"


def start_server():
    return start_agent(0, None, {**listeners.build_config(), **MANY_CONNECTIONS})


def open_http(address, port):
    connection = connect(address, port, protocol="http/1.1")
    connection.sendall(f"GET /v1/status/leader HTTP/1.1\r\nHost: app.test\r\n{TOKEN}\r\n".encode())
    assert connection.recv(4000).startswith(b"HTTP/1.1 200")
    return connection


def build_query():
    return f"/v1/kv/config/{next(numbers)}?index=1000000"


def measure_requests(agent, headers=""):
    idle = [open_http(agent.address, 8500) for _ in range(COUNT + COUNT // 4)]
    kept.extend(idle)
    return measure(
        agent, lambda: idle.pop().sendall(f"GET {build_query()} HTTP/1.1\r\nHost: x\r\n{TOKEN}{headers}\r\n".encode())
    )


def measure_streams(process, address, port, build_path):
    connection, streams = connect(address, port), itertools.count(1, 2)
    connection.sendall(GREETING)
    kept.append(connection)
    scheme = "https" if port == pki.HTTPS_PORT else "http"

    def open_stream():
        fields = {":method": "GET", ":scheme": scheme, ":authority": "app.test", ":path": build_path()}
        connection.sendall(encode_headers({**fields, "x-consul-token": ROOT_TOKEN}, ends=True, stream=next(streams)))

    return measure(process, open_stream, count=80)


def test_every_constant_is_measured():
    calls = [it for it in ast.walk(ast.parse(Path(__file__).read_text())) if isinstance(it, ast.Call)]
    assert {word.arg for it in calls if ast.unparse(it.func) == "check" for word in it.keywords} == set(COSTS)


def test_http_port():
    server = start_server()
    plain = measure(server, lambda: open_http(server.address, 8500))
    secure = measure(server, lambda: open_http(server.address, pki.HTTPS_PORT))
    request = measure_requests(server)
    check(
        HttpConnection=plain,
        HttpsConnection=secure,
        HttpHeader=(measure_requests(server, "".join(f"{n}: b\r\n" for n in range(90))) - request) / 90,
        Http2Stream=measure_streams(server, server.address, pki.HTTPS_PORT, build_query) - request,
    )


def test_request_that_calls_a_server():
    start_server()
    client = start_agent(1, None, {**listeners.build_config(), **MANY_CONNECTIONS}, role=())
    check(Request=measure_requests(client))


def test_server_port():
    server, streams = start_server(), itertools.count(1, 2)
    ping = msgpack.pack({"ServiceMethod": "Status.Ping", "Seq": 1}) + msgpack.pack({})

    def open_connection(sent):
        connection = connect(server.address, pki.RPC_PORT, source=f"127.9.8.{next(numbers) % 250 + 1}")
        connection.sendall(sent)
        assert connection.recv(100)
        return connection

    def open_stream():
        session.sendall(struct.pack(">BBHII", 0, 0, 1, next(streams), len(ping)) + ping)

    session = open_connection(b"\x04" + struct.pack(">BBHII", 0, 2, 1, 0, 0))
    # A gRPC connection takes three times as much as a yamux connection.
    check(
        MultiplexedConnection=measure(server, lambda: open_connection(b"\x08" + GREETING)),
        RpcStream=measure(server, open_stream),
    )


def test_xds_streams():
    """The proxies are registered first, so that the state does not count."""
    server, upstream_count, count = start_server(), 60, 24
    upstreams = [f"upstream-{n}" for n in range(upstream_count)]
    write_config_entry(server, "proxy-defaults", "global", Config={"protocol": "http"})
    for name in upstreams:
        assert register(server, "node", build_proxy(name)).status == 200

    def measure_proxies(build_name, upstreams):
        ids = [f"proxy-{next(numbers)}" for _ in range(count + count // 4)]
        for it in ids:
            assert register(server, "node", {"ID": it, **build_proxy(build_name(it), upstreams)}).status == 200

        def open_stream():
            sidecar = Sidecar(server, ids.pop(), "node", ROOT_TOKEN)
            wait_until(lambda: len(sidecar.listeners) > len(upstreams), "the proxy gets its listeners")
            return sidecar

        return measure(server, open_stream, count)

    alone = measure_proxies(lambda it: it, [])
    sharing = measure_proxies(lambda _: "web", upstreams) - measure_proxies(lambda _: "api", [])
    check(
        Proxy=alone - COSTS["MultiplexedConnection"] - COSTS["Request"] - COSTS["Http2Stream"],
        ProxyUpstream=sharing / upstream_count,
        RenderedUpstream=(measure_proxies(lambda it: it, upstreams) - alone - sharing) / upstream_count,
    )


def start_mesh(protocol, greeting):
    """Starts an agent, and a listener that sends the greeting and never responds. Also returns its connections."""
    agent, accepted = start_server(), []
    write_config_entry(agent, "proxy-defaults", "global", Config={"protocol": protocol})
    write_config_entry(agent, "service-resolver", "web", ConnectTimeout="5m", RequestTimeout="5m")
    write_config_entry(agent, "service-intentions", "web", Sources=[{"Name": "*", "Action": "allow"}])
    listener = socket.create_server(("127.0.0.1", APPLICATION_PORT), backlog=1000)

    def accept():
        while True:
            accepted.append(listener.accept()[0])
            accepted[-1].sendall(greeting)

    threading.Thread(target=accept, daemon=True).start()
    return agent, accepted


def send_request(connection):
    connection.sendall(b"GET / HTTP/1.1\r\nHost: app.test\r\n\r\n")
    return connection


def wait_for_upstream(open_connection, accepted):
    def is_reached():
        kept.append(send_request(open_connection()))
        return accepted

    wait_until(is_reached, "the proxy reaches its upstream", retry_on=OSError, pause=0.5, seconds=60)


def test_tls_connections_of_the_proxy():
    """The silent listener takes the place of the upstream's sidecar, so no handshake finishes."""
    agent, accepted = start_mesh("http", b"")
    register(agent, "node", {**build_proxy("web"), "Address": "127.0.0.1", "Port": APPLICATION_PORT})
    gateway = listeners.start_gateway(agent)

    def open_connection():
        return connect(agent.address, GATEWAY_PORT, protocol="http/1.1")

    def open_with_unfinished_record():
        connection = open_connection()
        os.write(connection.fileno(), b"\x17\x03\x03" + struct.pack(">H", 16_400) + bytes(16_000))
        return connection

    wait_for_upstream(open_connection, accepted)
    downstream = measure(gateway, open_with_unfinished_record, count=60)
    idle = [open_connection() for _ in range(75)]
    upstream = measure(gateway, lambda: send_request(idle.pop()), count=60)
    check(TlsDownstream=downstream, TlsHandshake=upstream)


def test_http2_requests_of_the_proxy():
    agent, accepted = start_mesh("http2", encode_frame(SETTINGS, 0, 0))
    listeners.start_proxy(agent, 1024, "-proxy-id", register_sidecar(agent, "web", Port=APPLICATION_PORT))
    proxy = listeners.start_proxy(agent, 1024, "-proxy-id", register_sidecar(agent, "shop", ["web"]))

    wait_for_upstream(lambda: connect("127.0.0.1", 9000), accepted)
    check(ProxiedRequest=measure_streams(proxy, "127.0.0.1", 9000, lambda: "/"))
