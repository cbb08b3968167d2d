"""What people have reported of Envoy under Consul, of YARP and of Kestrel. A check names its report: yarp 618 is issue 618 of dotnet/yarp."""

import collections
import re
import threading
import time
from functools import partial

import h2.events
import pytest

from harness.waiting import run_in_background
from traffic.assertions import assert_outcomes, assert_status_after
from traffic.wire import Headers, Link, echo, echoes, encode_request, exchange, read

pytestmark = pytest.mark.full(reason="CI has time for only a sample of the scenarios")


def test_reported_messages(mesh):
    """Requests and responses that other proxies have rejected or changed pass two sidecars."""
    agent, api, port = mesh.start_pair("http")
    mesh.wait_for_outcome(port, "api")

    def assert_arrives(what, path="/", headers={}, method="GET", body=None, host="service.test"):
        reply, seen = port.get(path, headers, method, body, host), api.backend.requests[-1]
        assert (
            reply.outcome,
            seen.path,
            seen.headers.get("host"),
            {name: seen.headers.get(name) for name in headers},
            bytes(seen.body),
        ) == ("api", path, host, headers, body or b""), f"{what}: the request arrives unchanged"
        return seen.headers

    assert_arrives(
        "yarp 1502, 2488, Kestrel 1076, 1125, 2803, aspnetcore 9874: bytes over 127",
        headers={"cookie": "n=Jos\xe9", "referer": "http://a/\xe6", "user-agent": "\xef\xbc\x89"},
    )
    assert_arrives("yarp 618: a type without a body", headers={"content-type": "a/b"}, method="POST", body=b"")
    assert assert_arrives("yarp 574: GET").get("transfer-encoding") is None, (
        "the proxy adds no Transfer-Encoding to GET"
    )
    assert_arrives("GET with a type", headers={"content-type": "a/b"})
    assert assert_arrives("DELETE", method="DELETE").get("content-length") is None, (
        "the proxy adds no Content-Length to DELETE"
    )
    assert_arrives("GET with a body", body=b"{}")
    assert_arrives("yarp 1875: a long header", headers={"accept": "application/json," * 1200 + "a/b"})
    assert_arrives(
        "values that .NET would parse",
        headers={
            "user-agent": "a(b  c/",
            "accept": "a/b;q=1.00,c",
            "if-modified-since": "0",
            "range": "x",
            "authorization": "a  b,c",
            "content-type": "x;;",
        },
    )
    assert_arrives(
        "headers that YARP treats as hop-by-hop",
        headers={name: "1" for name in ("proxy-authorization", "upgrade-insecure-requests", "trailer")},
    )
    for path in ("/a?b=%00", "/a%ff%c3", '/a?b={c}|[d]^`"', "/a?", "//a//b/", "/a|b[c]"):
        assert_arrives(f"the path {path}", path)
    for host in (
        "my_service",
        "my_service:8080",
        "a.test.",
        "[::1]:80",
        "a.test:80",
        "-a.test",
        "1a.2",
        "a" * 70 + ".test",
    ):
        assert_arrives(f"the host {host}", host=host)
    assert (
        port.get(
            "/", {"connection": "Upgrade, HTTP2-Settings", "upgrade": "h2c", "http2-settings": "AAMAAABk"}, "POST", b"a"
        ).body
        == b"a"
    ), "a request with Java's offer of h2c succeeds"
    with mesh.excuse_envoy():
        assert port.fetch_outcome("/", {"connection": "Upgrade", "upgrade": "TLS/1.2"}) == "api", (
            "envoy 36305, istio 53239, dropwizard 9597: a request with Apache HttpClient's offer of TLS succeeds"
        )
    assert port.fetch_outcome("/", {"connection": "upgrade"}, "POST", b"a") == "api", (
        "nginx's `Connection: upgrade` without an upgrade succeeds"
    )
    assert port.fetch_outcome("/", {}, "POST") == "api", "a POST without a length succeeds"
    with port.connect() as sock:
        sock.sendall(encode_request("/pieces", {"transfer-encoding": "chunked"}, "POST") + b"1\r\na\r\n")
        mesh.wait_for_value(
            lambda: api.backend.find_requests("/pieces")[0].body,
            b"a",
            "a piece of an upload reaches the application before the next is sent",
        )
        assert exchange(sock, b"1\r\nb\r\n0\r\n\r\n").body == b"ab", "the whole upload arrives"

    def assert_passes(what, head, status=200, headers={}, body=b"", method="GET", sent=None):
        response = (
            f"HTTP/1.1 {status} Status\r\n{head}".encode("latin-1")
            + b"".join(f"{k}: {v}\r\n".encode("latin-1") for k, v in headers.items())
            + b"\r\n"
        )
        api.backend.respond = lambda request: (
            request.sock.sendall(response + (body if sent is None else sent)) or "done"
        )
        reply = port.get(method=method, timeout=8)
        assert (reply.status, reply.error, {name: reply.headers.get(name) for name in headers}, reply.body) == (
            status,
            None,
            headers,
            body,
        ), f"{what}: the response arrives unchanged"

    empty = "content-length: 0\r\n"
    assert_passes(
        "yarp 1346, 2076, 2478, 2647: bytes over 127",
        empty,
        302,
        {"content-disposition": "attachment; filename=1\xc2\xb0", "location": "/\xe6\x96\x87", "set-cookie": "a=\xe9"},
    )
    assert_passes("yarp 1762: 204 with a length of 0", empty, 204)
    assert_passes("aspnetcore 40883: 304 with a length", "", 304, {"content-length": "11"})
    assert_passes("304 with chunks", "transfer-encoding: chunked\r\n", 304)
    assert_passes("205 with chunks", "transfer-encoding: chunked\r\n", 205, sent=b"0\r\n\r\n")
    assert_passes("HEAD with chunks", "transfer-encoding: chunked\r\n", method="HEAD")
    assert_passes("consul 6657: Apache's offer of h2", empty + "upgrade: h2\r\nconnection: Upgrade\r\n")
    assert_passes(
        "values that .NET would parse",
        empty,
        200,
        {"expires": "-1", "etag": "bare", "cache-control": "a,b", "server": "a  (b", "x-empty": "", "date": "now"},
    )
    assert_passes("a long header", empty, 200, {"x-long": "a" * 50000})
    assert_passes("status 999", empty, 999)
    assert_passes("a compressed body", "content-length: 3\r\n", 200, {"content-encoding": "gzip"}, b"abc")
    api.backend.respond = lambda request: (
        request.sock.sendall(
            b'HTTP/1.1 401 No\r\nwww-authenticate: A\r\nwww-authenticate: B c="d,e"\r\ncontent-length: 0\r\n\r\n'
        )
        or "done"
    )
    assert port.get().headers.get_all("www-authenticate") == ["A", 'B c="d,e"'], "two challenges are not joined"

    upgrade = {
        "connection": "keep-alive, Upgrade",
        "upgrade": "websocket",
        "sec-websocket-key": "dGhlIHNhbXBsZSBub25jZQ==",
        "sec-websocket-version": 13,
    }
    api.backend.respond = lambda request: (
        request.sock.sendall(
            b"HTTP/1.1 101 Go\r\nconnection: upgrade\r\nupgrade: WebSocket\r\ncontent-length: 0\r\n\r\nhello"
        )
        or echo(request.sock)
        or "close"
    )
    for what, more in [
        ("consul 8283, yarp 1073, aspnetcore 40882: Firefox's upgrade, and 101 with a length", {}),
        ("an upgrade with a length of 0", {"content-length": 0}),
    ]:
        with port.connect(8) as sock:
            sock.sendall(encode_request("/", {**upgrade, **more}))
            head = b""
            while not head.endswith(b"hello") and (byte := read(sock, 1)):
                head += byte
            assert head.startswith(b"HTTP/1.1 101") and echoes(sock), f"{what}: the WebSocket works"
    api.backend.respond = lambda request: 401
    assert port.fetch_outcome("/", upgrade) == 401, "the application's rejection of an upgrade reaches the client"
    api.backend.stop()
    assert port.fetch_outcome("/", upgrade) == 503, (
        "envoy gateway 9452: an upgrade without an application gets status 503"
    )


def test_reported_early_responses(mesh):
    """yarp 617, 2731: an application rejects an upload that it has not read.

    The client gets that response, and 503 if there is none.
    """

    def reject(sock):
        head = sock.recv(65536)
        if b"/silent" in head:
            return
        sock.sendall(b"HTTP/1.1 413 Too Large\r\nconnection: close\r\ncontent-length: 2\r\n\r\nno")
        if b"/drains" in head:
            read(sock)

    agent, api, port = mesh.start_pair("http", tcp=reject)
    mesh.wait_for_outcome(port, 413)
    for path in ("/drains", "/closes"):
        for size in (100_000, 30 << 20):
            with port.connect() as sock:
                run_in_background(partial(sock.sendall, encode_request(path, {}, "POST", bytes(size))))
                reply = exchange(sock, b"")
            assert (reply.status, reply.body) == (413, b"no"), (
                f"the rejection of {size} bytes for {path} reaches the client"
            )
    assert port.fetch_outcome("/silent", {}, "POST", bytes(8 << 20)) == 503, (
        "the client gets status 503 if the application closes without a response"
    )
    with port.connect(60) as sock:

        def upload_forever():
            sock.sendall(encode_request("/silent", {"transfer-encoding": "chunked"}, "POST"))
            while not time.sleep(0.1):
                sock.sendall(b"1\r\na\r\n")

        run_in_background(upload_forever)
        assert exchange(sock, b"").status == 503, "an endless upload gets status 503 if the application closes"


def test_reported_early_responses_http2(mesh):
    """yarp 1090, 1624: an HTTP/2 application responds to an open request, and resets the stream.

    nginx and gRPC servers do that. With NO_ERROR, the response is valid.
    """

    # The library h2 resets a stream again, with STREAM_CLOSED, for each DATA frame that was already in flight.
    # RFC 9113, section 5.1, says to discard those frames, so this application omits the second reset.
    # A second reset can make the proxy lose the response. The next test shows that defect.
    # The pattern is one frame: length 4, type 3 (RST_STREAM), no flags, any stream, and error code 5 (STREAM_CLOSED).
    second_reset = re.compile(rb"\0\0\x04\x03\0.{4}\0\0\0\x05", re.DOTALL)

    def reject(sock):
        link = Link(sock, client=False)
        while data := sock.recv(65536):
            events = link.take(data)
            sock.sendall(second_reset.sub(b"", link.h2.data_to_send()))
            for event in events:
                if isinstance(event, h2.events.RequestReceived):
                    fails = Headers(event.headers).get(":path") == "/fails"
                    if not fails:
                        link.h2.send_headers(event.stream_id, [(":status", "413")])
                        link.h2.send_data(event.stream_id, b"no", end_stream=True)
                    if not event.stream_ended:
                        link.h2.reset_stream(event.stream_id, 2 if fails else 0)
            link.flush()

    agent, api, port = mesh.start_pair("http2", tcp=reject)
    mesh.wait_for_outcome(port, 413)
    client = port.connect_http2()

    def count_responses(path):
        replies = [client.finish(client.start(path, {}, "POST", b"a", end=False)) for _ in range(100)]
        return collections.Counter((reply.status, reply.body[:8], reply.error) for reply in replies)

    assert count_responses("/") == {(413, b"no", None): 100}, "an HTTP/2 client gets every early response"
    reply = port.send_raw(encode_request("/", {"content-length": 2}, "POST") + b"a")
    assert (reply.status, reply.body, reply.headers.get("connection")) == (413, b"no", "close"), (
        "an HTTP/1.1 client gets the early response with Connection: close"
    )
    assert count_responses("/fails") == {(503, b"upstream", None): 100}, (
        "a reset without a response is not the client's fault"
    )


def test_early_http2_response_survives_a_second_reset(mesh):
    """The application follows its reset with a second one, as the library h2 does if the body is in flight."""

    def reject(sock):
        link = Link(sock, client=False)
        while data := sock.recv(65536):
            second_resets = b""
            for event in link.take(data):
                if isinstance(event, h2.events.RequestReceived):
                    link.h2.send_headers(event.stream_id, [(":status", "413")])
                    link.h2.send_data(event.stream_id, b"no", end_stream=True)
                    if not event.stream_ended:
                        link.h2.reset_stream(event.stream_id, 0)
                        # Length 4, type 3 (RST_STREAM), no flags, the stream, and the error code 5 (STREAM_CLOSED).
                        second_resets += b"\0\0\4\3\0" + event.stream_id.to_bytes(4, "big") + b"\0\0\0\5"
            sock.sendall(link.h2.data_to_send() + second_resets)

    agent, api, port = mesh.start_pair("http2", tcp=reject)
    mesh.wait_for_outcome(port, 413)
    client = port.connect_http2()
    replies = [client.finish(client.start("/", {}, "POST", b"a", end=False)) for _ in range(100)]
    assert {(reply.status, reply.body, reply.error) for reply in replies} == {(413, b"no", None)}


def test_reported_routes(mesh):
    """The proxy follows the README's rules for matching and retries that no other scenario covers."""
    agent = mesh.start_agent()
    agent.set_protocol("http")
    api = agent.add_native("api")
    agent.add_native("hit")

    def define_retry(condition):
        return ({"PathPrefix": f"/{condition}/"}, {"RetryOn": [condition]})

    agent.set_routes(
        "api",
        ({"QueryParam": [{"Name": "a", "Exact": "1"}]}, {"Service": "hit"}),
        ({"Header": [{"Name": "x-a", "Exact": "1,2"}]}, {"Service": "hit"}),
        ({"PathPrefix": "/v1/"}, {"PrefixRewrite": "/"}),
        ({"PathPrefix": "/all"}, {"RequestTimeout": "1s", "NumRetries": 100, "RetryOnStatusCodes": [409]}),
        ({"PathPrefix": "/open"}, {"RetryOnStatusCodes": [409]}),
        *map(define_retry, ["5xx", "gateway-error", "reset", "retriable-4xx"]),
    )
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "hit", "/?a=1")
    mesh.wait_for_outcome(port, "api")
    assert_outcomes(port, [("hit", "/?a=1&a=2"), ("api", "/?a=2&a=1"), ("hit", "/", [("x-a", 1), ("x-a", 2)])])
    port.get("/v1/a?b", {"te": "gzip"})
    seen = api.backend.requests[-1]
    assert (seen.path, seen.headers.get("x-envoy-original-path"), seen.headers.get("te")) == (
        "/a?b",
        "/v1/a?b",
        None,
    ), "consul 11000: the proxy rewrites the path, reports the original path, and removes TE"
    assert (
        port.fetch_outcome("/", {"x-delay": 0.3, "x-envoy-upstream-rq-timeout-ms": 1, "grpc-timeout": "1m"}) == "api"
    ), "a client's timeouts have no effect"
    assert (
        port.fetch_outcome("/own", {"x-status": 503, "x-envoy-retry-on": "5xx"}),
        len(api.backend.find_requests("/own")),
    ) == (503, 1), "a client's retry header has no effect"
    api.backend.respond = lambda request: "close" if request.path.endswith("close") else int(request.path[-3:])
    for path, tries in {
        "/5xx/500": 2,
        "/5xx/close": 2,
        "/5xx/409": 1,
        "/gateway-error/500": 1,
        "/gateway-error/502": 2,
        "/gateway-error/504": 2,
        "/gateway-error/close": 2,
        "/reset/close": 2,
        "/reset/503": 1,
        "/retriable-4xx/409": 2,
        "/retriable-4xx/429": 1,
    }.items():
        port.get(path)
        assert len(api.backend.find_requests(path)) == tries, f"consul 10274: {path} is attempted {tries} times"
    assert_status_after(port.get("/all/409"), 504, 1, "the timeout covers all retries")
    go = threading.Event()
    api.backend.respond = lambda request: (
        409 if len(api.backend.find_requests(request.path)) == 1 else go.wait() and 200
    )
    jobs = [run_in_background(partial(port.fetch_outcome, f"/open/{n}")) for n in range(6)]
    mesh.wait_for_value(
        lambda: sum(job.done() for job in jobs), 3, "requests beyond three open retries get their first response"
    )
    go.set()
    assert collections.Counter(job.result() for job in jobs) == {409: 3, "api": 3}, "the three retried requests succeed"
