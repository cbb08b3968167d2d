"""Clients and backends that misbehave. Each time the proxy's memory stays bounded, and other callers are served."""

import os
import resource
import socket
import struct
import time
from pathlib import Path

import hpack
import pytest

from harness.http2 import PREFACE, encode_frame
from traffic.agents import allow, deny
from traffic.assertions import assert_outcomes
from traffic.wire import (
    Target,
    build_tls_context,
    closes_within,
    echo,
    echoes,
    encode_request,
    exchange,
    make_noise,
    read,
)

pytestmark = pytest.mark.full(reason="CI has time for only a sample of the scenarios")


# GET / over http, for the host "a", in HPACK.
GET = b"\x82\x84\x86\x01\x01a"


def start_outbound(mesh):
    agent = mesh.start_agent()
    agent.set_protocol("http")
    api = agent.add_native("api")
    web = agent.add_service("web", ["api"])
    mesh.wait_for_outcome(web.get_upstream("api"), "api")
    return api, web, web.get_upstream("api")


def assert_survives(mesh, service, port, before, growth):
    mesh.wait_for_outcome(port, "api", what="another client is served")
    assert service.process.read_memory_mib("RssAnon") - before < growth, f"memory has grown by less than {growth} MiB"
    assert "Unexpected exception" not in service.process.read_log(), "no exception is logged"


def test_hostile_http2_floods(mesh):
    """The proxy survives rapid resets, endless CONTINUATION frames, and floods of settings and pings."""
    api, web, port = start_outbound(mesh)
    before = web.process.read_memory_mib("RssAnon")
    floods = {
        "rapid reset": (
            b"",
            lambda n: encode_frame(1, 5, 2 * n + 1, GET) + encode_frame(3, 0, 2 * n + 1, b"\0\0\0\x08"),
        ),
        "CONTINUATION": (encode_frame(1, 1, 1, GET), lambda n: encode_frame(9, 0, 1, b"\x00\x03x-a\x7e" + b"a" * 126)),
        "settings": (b"", lambda n: encode_frame(4, 0, 0)),
        "pings": (b"", lambda n: encode_frame(6, 0, 0, b"12345678")),
    }
    for what, (first, next_of) in floods.items():
        sent = 0
        with port.connect(2) as sock:
            try:
                sock.sendall(PREFACE + encode_frame(4, 0, 0) + first)
                for sent in range(0, 3_000_000, 1000):
                    sock.sendall(b"".join(next_of(sent + n) for n in range(1000)))
            except OSError:
                pass
        assert sent < 2_999_000, f"{what}: the proxy closes the connection or stops reading"
    assert_survives(mesh, web, port, before, 200)


def test_hostile_slow_sides(mesh):
    """The sender of an endless body stalls if the backend or the client reads nothing."""
    api, web, port = start_outbound(mesh)
    before = web.process.read_memory_mib("RssAnon")
    piece = make_noise(1 << 20)

    def push_until_stalled(sock):
        sock.settimeout(2)
        try:
            for count in range(300):
                sock.sendall(piece)
        except TimeoutError:
            return count

    counts = []
    api.backend.respond = lambda request: (
        request.sock.sendall(b"HTTP/1.1 200 OK\r\n\r\n") or counts.append(push_until_stalled(request.sock)) or "close"
    )
    with port.connect() as sock:
        sock.sendall(encode_request())
        assert mesh.wait_until(lambda: counts, "the backend stops sending")[0] is not None, (
            "the backend stalls before 300 MiB"
        )
    api.backend.respond = None
    api.backend.tcp = lambda sock: time.sleep(30)
    with port.connect() as sock:
        sock.sendall(encode_request("/", {"content-length": 1 << 40}, "POST"))
        assert push_until_stalled(sock) is not None, "the client stalls before 300 MiB"
    api.backend.tcp = None
    assert_survives(mesh, web, port, before, 64)


def test_hostile_vanishing_clients(mesh):
    """Clients leave while they wait, in an upload and in a WebSocket's handshake.

    Their requests are canceled, and the upstream is not blamed.
    """
    api, web, port = start_outbound(mesh)
    api.agent.set_routes(
        "api",
        ({"PathPrefix": "/wait"}, {"NumRetries": 2, "RetryOn": ["reset"]}),
        ({"PathPrefix": "/new"}, {"PrefixRewrite": "/routed"}),
    )
    mesh.wait_until(
        lambda: port.get("/new") and api.backend.find_requests("/routed"), "the route with retries is in force"
    )
    before = web.process.read_memory_mib("RssAnon")
    backend = api.backend
    backend.respond = lambda request: request.path == "/wait" and closes_within(request.sock, 60) and "close"
    requests = [
        encode_request("/wait"),
        encode_request("/wait", {"transfer-encoding": "chunked"}, "POST") + b"2\r\na",
        encode_request("/wait", {"connection": "upgrade", "upgrade": "websocket"}),
    ]
    for _ in range(5):
        goal, socks = len(backend.find_requests("/wait")) + 30, [port.connect() for _ in range(45)]
        for n, sock in enumerate(socks):
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", n % 2, 0))
            sock.sendall(requests[n % 3])
        mesh.wait_until(lambda: len(backend.find_requests("/wait")) >= goal, "the requests without a body have arrived")
        for sock in socks:
            sock.close()
    mesh.wait_for_value(
        lambda: [r for r in backend.find_requests("/wait") if r.sock in backend.open],
        [],
        "the upstream connections of the vanished clients are closed",
    )
    assert_survives(mesh, web, port, before, 64)
    assert [
        line for line in web.process.read_log().splitlines() if "service api" in line and "no healthy" not in line
    ] == [], "the log does not blame the upstream"


def test_hostile_refused_streams(mesh):
    """Only a request that the upstream has not processed is resent. RetryOn refused-stream adds attempts."""

    def serve(sock):
        read(sock, len(PREFACE))
        sock.sendall(encode_frame(4, 0, 0) + encode_frame(4, 1, 0))
        while head := read(sock, 9):
            kind, flags, stream = struct.unpack(">BBI", head[3:])
            read(sock, int.from_bytes(head[:3], "big"))
            if kind in (0, 1) and flags & 1:
                sock.sendall(
                    faults.pop()(stream) if faults else encode_frame(1, 5, stream, b"\x88\x00\x05x-who\x03api")
                )

    agent = mesh.start_agent()
    faults = []
    agent.set_protocol("http2")
    agent.add_native("api", tcp=serve)
    agent.set_routes("api", ({"PathExact": "/retried"}, {"RetryOn": ["refused-stream"]}))
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "api")
    for path, outcome in ("/", 503), ("/retried", "api"):
        faults.extend([lambda n: encode_frame(3, 0, n, struct.pack(">I", 7))] * 4)
        assert port.fetch_outcome(path, {}, "POST", b"parcel") == outcome, (
            f"a POST to {path} that meets REFUSED_STREAM four times has the outcome {outcome}"
        )
    for what, outcome, fault in [
        ("REFUSED_STREAM", "api", lambda n: encode_frame(3, 0, n, struct.pack(">I", 7))),
        ("GOAWAY", "api", lambda n: encode_frame(7, 0, 0, struct.pack(">II", n - 2, 0))),
        ("INTERNAL_ERROR", 503, lambda n: encode_frame(3, 0, n, struct.pack(">I", 2))),
    ]:
        faults.append(fault)
        assert port.fetch_outcome("/", {}, "POST", b"parcel") == outcome, (
            f"a POST that meets {what} has the outcome {outcome}"
        )


def test_hostile_handshakes(mesh):
    """The proxy closes unfinished TLS handshakes after 10 s, and connections with random bytes at once."""
    agent = mesh.start_agent()
    api = agent.add_service("api")
    web = api.call_as("web")
    mesh.wait_for_outcome(web, "api")
    before = api.process.read_memory_mib("RssAnon")
    socks = [Target(api.public).connect() for _ in range(200)]
    for n, sock in enumerate(socks):
        sock.sendall([b"", b"\x16", b"\x16\x03\x01\x3f\xff\x01\x00\x3f\xfb", make_noise(300, n)][n % 4])
    assert_survives(mesh, api, web, before, 64)
    assert all(closes_within(sock, 30) for sock in socks), "all connections without a handshake are closed"
    assert api.process.read_log().count("\n") < 50, "the log is short"


def test_hostile_idle_connections(mesh):
    """The proxy holds 10,000 connections that have sent no request."""
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    api, web, port = start_outbound(mesh)
    before = web.process.read_memory_mib("RssAnon")
    socks = [port.connect() for _ in range(10000)]
    assert_survives(mesh, web, port, before, 200)
    print("MiB:", web.process.read_memory_mib("RssAnon") - before)
    assert exchange(socks[0], encode_request()).outcome == "api", "the oldest idle connection still works"


def test_hostile_descriptors(mesh):
    """With a limit of 400 descriptors, further connections are closed, and the log says why.

    Open connections still work.
    """
    agent = mesh.start_agent()
    agent.add_native("api", tcp=echo)
    web = agent.add_service("web", ["api"], start=False)
    web.start(launcher=["prlimit", "--nofile=400"])
    port = web.get_upstream("api")
    first = mesh.wait_until(port.try_echo, "a connection echoes")
    socks = [port.try_echo() for _ in range(250)]
    assert None in socks and echoes(first), (
        f"some new connections are closed, and the first connection still works\nSeen: {socks.count(None)}"
    )
    assert "Raise the limit" in web.process.read_log(), "the log recommends a higher limit"
    for sock in socks:
        if sock:
            sock.close()
    mesh.wait_until(port.try_echo, "a new connection is served afterwards")


def start_guarded(mesh, permissions=()):
    agent = mesh.start_agent()
    agent.set_protocol("http")
    agent.set_intentions("api", {"thief": "deny", "web": [*permissions, allow(PathPrefix="/")]})
    api = agent.add_service("api")
    mesh.wait_for_outcome(api.call_as("web"), "api")
    return api, api.call_as("web")


def test_hostile_attack_header_values(mesh):
    """Intentions decide on the value that the application reads."""
    api, web = start_guarded(
        mesh,
        [
            deny(Header=[{"Name": name, "Exact": value}])
            for name, value in {"x-role": "admin", "cookie": "a=1; b=2", "content-type": "a,b"}.items()
        ],
    )
    for value, status in {" admin": 403, "admin\t": 403, "admin\x0b": 400}.items():
        assert web.get_http2("/bad", {"x-role": value}).status == status, (
            f"the HTTP/2 header value {value!r} gets status {status}"
        )
    assert_outcomes(
        web,
        [
            (400, "/bad", {"x-role": "\x0cadmin"}),
            (403, "/bad", [("cookie", "a=1"), ("cookie", "b=2")]),
            (403, "/bad", [("content-type", "a"), ("content-type", "b")]),
        ],
    )
    web.get("/port", host="inner:99999999999")
    assert [seen.headers.get_all("host") for seen in api.backend.find_requests("/port")] == [["inner:99999999999"]], (
        "the application gets one Host header, although .NET's client would send two"
    )
    assert api.backend.find_requests("/bad") == [], "no rejected request reaches the application"
    assert {web.fetch_outcome(host=host) for host in ("my_api", "[::1]:80", "api.test.", "10.0.0.1:1", "-a")} == {
        "api"
    }, "requests with unusual hosts succeed"


def test_hostile_attack_impossible_responses(mesh):
    """An application cannot switch to a protocol that was not asked for."""
    api, web = start_guarded(mesh)
    switch = b"101 x\r\nconnection: upgrade\r\nupgrade: h2c"
    websocket = {"connection": "upgrade", "upgrade": "websocket"}
    for response, headers in [
        (switch, {}),
        (switch, websocket),
        (b"099 x\r\ncontent-length: 0", {}),
        (b"204 x\r\ncontent-length: 3", {}),
    ]:
        api.backend.respond = lambda request: request.sock.sendall(b"HTTP/1.1 " + response + b"\r\n\r\n") or "close"
        assert web.fetch_outcome("/", headers) == 502, (
            f"the response {response} to the headers {headers} becomes status 502"
        )
    assert "Unexpected exception" not in api.process.read_log(), "no exception is logged"


def test_hostile_attack_compressed_headers(mesh):
    """A denied client sends 57 KB of headers in 30 bytes, 6,000 times, and takes no response."""
    api, web = start_guarded(mesh)
    before = api.process.read_memory_mib("RssAnon")
    socks = [api.call_as("thief").connect() for _ in range(6)]
    headers = [
        (":method", "GET"),
        (":scheme", "https"),
        (":authority", "a"),
        (":path", "/"),
        *[("user-agent", "a" * 3800)] * 15,
    ]
    for sock in socks:
        encoder = hpack.Encoder()
        sock.sendall(PREFACE + encode_frame(4, 0, 0, struct.pack(">HI", 4, 0)))
        for first in range(1, 2000, 200):
            sock.sendall(b"".join(encode_frame(1, 5, first + 2 * n, encoder.encode(headers)) for n in range(100)))
            heads = 0
            while heads < 100:
                frame_head = read(sock, 9)
                read(sock, int.from_bytes(frame_head[:3], "big"))
                heads += frame_head[3] == 1
    assert_survives(mesh, api, web, before, 300)


def test_hostile_attack_unfinished_handshakes(mesh):
    """Unfinished TLS hellos that announce 30 KB hold no memory.

    The proxy closes the oldest, and serves other clients. A hello of 130 KB is rejected.
    """
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    api, web = start_guarded(mesh)
    before = api.process.read_memory_mib("RssAnon")
    socks = []
    for n in range(9000):
        socks.append(Target(api.public).connect())
        socks[-1].sendall(
            b"\x16\x03\x01\x00\x30\x01" + (b"\x00\x75\x00" if n % 3 else b"\x01\xff\x00") + b"\x03\x03" + bytes(42)
        )
    mesh.wait_until(
        lambda: "too many unfinished handshakes" in api.process.read_log(), "the log reports the unfinished handshakes"
    )
    assert closes_within(socks[0], 30) and closes_within(socks[1], 30), (
        "the oversized handshake and the oldest handshake are closed"
    )
    assert_survives(mesh, api, web, before, 100)
    print("MiB:", api.process.read_memory_mib("RssAnon") - before)


def test_hostile_attack_costly_routes(mesh):
    """The routes of one service cannot take the memory or the time of a shared gateway, and a costly request passes no
    deny.
    """
    costly, path = "/" + "(.*a.{200})" * 20 + "x", "/" + "ab" * 25000
    api, web = start_guarded(mesh, [deny(PathRegex=costly)])
    assert web.fetch_outcome(path + "x") == 403, "a deny rule whose evaluation is cut short denies the request"
    assert web.fetch_outcome(path) == 403, (
        "a deny rule whose evaluation is cut short also denies a path that would not match"
    )
    agent, copies = api.agent, {"Set": {"x-b": "%REQ(x-a)%" * 40, "x-c": "%REQ(x-b)%" * 40}}
    agent.add_native("evil")
    agent.set_routes(
        "evil",
        ({"PathExact": "/request"}, {"RequestHeaders": copies}),
        ({"PathExact": "/answer"}, {"ResponseHeaders": copies}),
        ({"PathExact": "/many"}, {"RequestHeaders": {"Set": {"x-b": "%REQ(x-a):0%" * 101}}}),
        ({"PathRegex": costly}, {"Service": "evil"}),
    )
    agent.write_config(
        "ingress-gateway",
        "door",
        Listeners=[{"Port": 7001, "Protocol": "http", "Services": [{"Name": "evil", "Hosts": ["evil"]}]}],
    )
    port = agent.start_gateway("ingress", "door").get_port(7001, host="evil")
    mesh.wait_for_outcome(port, "evil", "/request", {"x-a": "a"})
    assert_outcomes(
        port,
        [(500, "/request", {"x-a": "a" * 100}), (502, "/answer", {"x-a": "a" * 5000}), (500, "/many"), (400, path)],
    )


def test_hostile_attack_log_lines(mesh):
    """A line break in an SNI begins no line of an access log."""
    agent = mesh.start_agent()
    agent.set_protocol(
        "tcp",
        AccessLogs={
            "Enabled": True,
            "Type": "file",
            "Path": os.path.abspath("access"),
            "TextFormat": "<%REQUESTED_SERVER_NAME%>\n",
        },
    )
    agent.add_external("bank")
    agent.write_config("terminating-gateway", "exit", Services=[{"Name": "bank"}])
    port = agent.start_gateway("terminating", "exit").get_port(8443, tls=build_tls_context(), sni="a\nforged")
    mesh.wait_until(lambda: port.fetch_outcome() or "forged" in Path("access").read_text(), "the connection is logged")
    assert "<a forged>" in Path("access").read_text(), "the SNI is logged on one line"


def test_hostile_idle_after_bulk(mesh):
    """400 TCP connections that fall silent after a large message keep no buffer of the relay, which would take 50 MiB."""
    agent = mesh.start_agent()
    agent.add_native("store", tcp=echo)
    web = agent.add_service("web", ["store"])
    mesh.wait_until(web.get_upstream("store").try_echo, "a connection echoes")
    socks, message = [web.get_upstream("store").try_echo() for _ in range(400)], make_noise(60_000)
    before = web.process.read_memory_mib("RssAnon")
    assert all(echoes(sock, message) for sock in socks), "each connection echoes a large message"
    assert web.process.read_memory_mib("RssAnon") - before < 50, "memory has grown by less than 50 MiB"
