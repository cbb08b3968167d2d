"""How the built-in proxy treats connections where Envoy's defaults, or .NET's, would fail users of Consul's own proxy."""

import collections
import contextlib
import glob
import queue
import re
import resource
import socket
import ssl
import threading
import time
from functools import partial

import pytest

from harness.waiting import run_in_background
from traffic.commands import run_command
from traffic.wire import (
    closes_within,
    compute_digest,
    echo,
    echoes,
    encode_request,
    exchange,
    make_noise,
    read,
    read_head,
)


def parse_length(head):
    return int((re.search(rb"(?i)\ncontent-length: (\d+)", head) or [0, 0])[1])


def test_connections_full_duplex(mesh):
    """An HTTP/1.1 application responds while it reads, rejects an upload and keeps the connection, or accepts an upload
    before it reads it.
    """
    accepted = []

    def serve(sock):
        while head := read_head(sock):
            left = parse_length(head)
            if b" /rejects " in head:
                sock.sendall(b"HTTP/1.1 401 No\r\ncontent-length: 0\r\n\r\n")
                return time.sleep(30)
            if b" /accepts " in head:
                sock.sendall(b"HTTP/1.1 202 Later\r\ncontent-length: 0\r\n\r\n")
                return accepted.append(compute_digest(read(sock, left)))
            sock.sendall(b"HTTP/1.1 200 OK\r\nx-who: api\r\ncontent-length: %d\r\n\r\n" % left)
            while left and (data := sock.recv(min(left, 65536))):
                left -= len(data)
                sock.sendall(data)

    agent, api, port = mesh.start_pair("http", tcp=serve)
    mesh.wait_for_outcome(port, "api")
    data = make_noise(32 << 20)

    def upload(sock, path):
        sending = run_in_background(partial(sock.sendall, encode_request(path, {}, "POST", data)))
        return exchange(sock, b""), sending

    with port.connect(60) as sock:
        assert compute_digest(upload(sock, "/")[0].body) == compute_digest(data), "32 MiB come back as they are sent"
    with port.connect(60) as sock:
        assert upload(sock, "/rejects")[0].status == 401, "the client gets the rejection during its upload"
    with port.connect(60) as sock:
        assert upload(sock, "/accepts")[0].status == 202, "the client gets the acceptance during its upload"
        mesh.wait_for_value(
            lambda: accepted, [compute_digest(data)], "the application gets the whole upload after its response"
        )
    with port.connect() as sock:
        sock.sendall(encode_request("/", {"content-length": 4}, "POST"))
        assert read_head(sock).startswith(b"HTTP/1.1 200"), "the headers arrive before any byte of the upload"
        assert echoes(sock, b"ab") and echoes(sock, b"cd"), "both directions move piece by piece"


def test_connections_http2_requests(mesh):
    """An HTTP/2 request may name a Unix socket as its host, but may not have Transfer-Encoding.

    A WebSocket crosses the HTTP versions.
    """
    agent, api, port = mesh.start_pair("http")
    mesh.wait_for_outcome(port, "api")
    for authority in ("run%2Fstore.sock", "/run/store.sock"):
        reply = port.copy_with(host=authority).get_http2("/socket")
        assert (reply.outcome, api.backend.requests[-1].headers.get("host")) == ("api", "localhost"), (
            f"the authority {authority} becomes localhost"
        )
    assert (
        port.get_http2("/chunks", {"transfer-encoding": "chunked"}).status,
        api.backend.find_requests("/chunks"),
    ) == (0, []), "Transfer-Encoding is a protocol error in HTTP/2, which gets no response"

    def upgrade(request):
        request.sock.sendall(
            b"HTTP/1.1 101 Go\r\nupgrade: websocket\r\nconnection: upgrade\r\nsec-websocket-accept: a\r\n\r\n"
        )
        return echo(request.sock) or "close"

    api.backend.respond, client = upgrade, port.connect_http2()
    reply = client.start("/chat", [(":protocol", "websocket"), ("sec-websocket-version", "13")], "CONNECT", end=False)
    assert client.finish(reply, lambda: reply.status).status == 200, "an extended CONNECT succeeds"
    client.send(reply.stream, b"ping")
    assert client.finish(reply, lambda: reply.body).body == b"ping", "bytes go both ways"
    assert len(api.backend.requests[-1].headers.get("sec-websocket-key")) == 24, (
        "the proxy adds the key that HTTP/1.1 requires"
    )
    agent.set_protocol("http")
    agent.set_routes("api", ({"Header": [{"Name": "upgrade", "Exact": "websocket"}]}, {"Service": "absent"}))

    def request_upgrade():
        client = port.connect_http2()
        with client.sock:
            reply = client.start("/chat", [(":protocol", "websocket")], "CONNECT", end=False)
            return client.finish(reply, lambda: reply.status).status

    mesh.wait_for_value(request_upgrade, 503, "a rule on the header Upgrade applies to an extended CONNECT")


def test_connections_last_words(mesh):
    """A TCP server sends an error and closes while the client is still uploading.

    The client reads the error every time.
    """

    def reject(sock):
        sock.recv(1)
        sock.sendall(b"too large")

    agent, api, port = mesh.start_pair(tcp=reject)

    def upload(size):
        with port.connect() as sock:
            with contextlib.suppress(OSError):
                sock.sendall(bytes(size))
            return read(sock)

    mesh.wait_for_value(lambda: upload(1), b"too large", "the server is reached")
    assert collections.Counter(upload(3 << 20) for _ in range(30)) == {b"too large": 30}, (
        "the client reads the error every time"
    )
    with port.connect() as sock:

        def upload_until_reset():
            with contextlib.suppress(ConnectionError):
                while True:
                    sock.sendall(bytes(65536))
            return True

        assert upload_until_reset(), "an endless upload is reset"


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_connections_closed_while_idle(mesh):
    """A server closes a kept connection without reading the next request.

    A GET is resent, with and without TLS, and a POST is not.
    """

    def serve_once(sock):
        if read_head(sock):
            sock.sendall(b"HTTP/1.1 200 OK\r\nx-who: once\r\ncontent-length: 0\r\n\r\n")
            socket.socket.recv(sock, 1, socket.MSG_PEEK)

    agent = mesh.start_agent()
    agent.set_protocol("http")
    agent.add_service("api", tcp=serve_once)
    agent.add_native("native", tcp=serve_once)
    web = agent.add_service("web", ["api", "native"])
    for name in ("api", "native"):
        mesh.wait_for_outcome(web.get_upstream(name), "once")
        with web.get_upstream(name).connect() as sock:
            assert {exchange(sock, encode_request()).outcome for _ in range(10)} == {"once"}, (
                f"GET requests to {name} are resent"
            )
            assert 503 in [exchange(sock, encode_request(method="POST")).outcome for _ in range(10)], (
                f"POST requests to {name} are not resent"
            )


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_connections_beyond_1024(mesh):
    """An upstream can have 1,100 connections, and each of them has TCP keep-alive at both ends."""
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    agent, api, port = mesh.start_pair(tcp=echo)
    socks = [mesh.wait_until(port.try_echo, "a connection echoes"), *(port.try_echo() for _ in range(1099))]
    assert socks.count(None) == 0, "no connection is closed"
    for side in ("dport", "sport"):

        def count_probed():
            return run_command("ss", "-Htno", "state", "established", side, str(api.public[1])).count("keepalive")

        mesh.wait_until(lambda: count_probed() >= 1100, f"all sockets whose {side} is the public port have keep-alive")


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_connections_quiet_for_an_hour(mesh):
    """A TCP connection that is quiet for more than an hour stays open. The proxy's clock runs 120 times as fast."""
    library = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    assert library, "libfaketime is installed"
    agent = mesh.start_agent()
    agent.write_config("service-resolver", "store", ConnectTimeout="1h")
    agent.add_native("store", tcp=echo)
    web = agent.add_service("web", ["store"], start=False)
    web.start(env={"LD_PRELOAD": library[0], "FAKETIME": "+0 x120"})
    sock = mesh.wait_until(web.get_upstream("store").try_echo, "a connection echoes")
    assert not closes_within(sock, 34) and echoes(sock), "the connection works after 68 minutes"


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_connections_retry_during_an_upload(mesh):
    """An upstream asks for a retry just as the upload outgrows the retry buffer.

    A second attempt has the whole body, or there is none.
    """
    first, lengths, sent = queue.Queue(), [], b"a" * (1 << 20)

    def serve(sock):
        head, length = read_head(sock), 0
        file = sock.makefile("rb")
        while b"chunked" in head and (size := int(file.readline(), 16)):
            length += len(file.read(size + 2)) - 2
            if length == len(sent) and expects_first.acquire(blocking=False):
                return first.put(sock) or read(sock)
        if b"chunked" in head:
            file.readline()
            lengths.append(length)
        sock.sendall(b"HTTP/1.1 200 OK\r\nx-who: api\r\nconnection: close\r\ncontent-length: 0\r\n\r\n")

    agent = mesh.start_agent()
    expects_first = threading.Semaphore(0)
    agent.set_protocol("http")
    agent.set_routes("api", ({"PathPrefix": "/"}, {"NumRetries": 1, "RetryOnStatusCodes": [409]}))
    agent.add_native("api", tcp=serve)
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "api")
    for round in range(30):
        expects_first.release()
        with port.connect() as sock, contextlib.suppress(ConnectionError, ssl.SSLError):
            sock.sendall(encode_request("/", {"transfer-encoding": "chunked"}, "POST") + b"100000\r\n" + sent + b"\r\n")
            upstream = first.get(timeout=60)
            steps = [(sock, b"4\r\nTAIL\r\n"), (upstream, b"HTTP/1.1 409 Again\r\ncontent-length: 0\r\n\r\n")]
            for side, data in steps[:: 1 if round % 2 else -1]:
                side.sendall(data)
            time.sleep(0.02)
            assert exchange(sock, b"3\r\nEND\r\n0\r\n\r\n").outcome != "timeout", "the upload does not hang"
    assert set(lengths) == {len(sent) + 7}, "each retry has the whole body"
