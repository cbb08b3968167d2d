"""What people have reported of Envoy under Consul, of YARP and of Kestrel. A check names its report: yarp 618 is issue 618 of dotnet/yarp."""

import re

from traffic import *


@scenario(beyond="proxy")
def reported_messages(t):
    "Requests and answers that other proxies have refused or changed pass two sidecars."
    agent, api, port = t.pair("http")
    t.reaches(port, "api")

    def arrives(what, path="/", fields={}, method="GET", body=None, host="service.test"):
        reply, seen = port.get(path, fields, method, body, host), api.backend.requests[-1]
        t.equal(
            (
                reply.outcome,
                seen.path,
                seen.headers.get("host"),
                {name: seen.headers.get(name) for name in fields},
                bytes(seen.body),
            ),
            ("api", path, host, fields, body or b""),
            what,
        )
        return seen.headers

    arrives(
        "yarp 1502, 2488, Kestrel 1076, 1125, 2803, aspnetcore 9874: bytes over 127",
        fields={"cookie": "n=Jos\xe9", "referer": "http://a/\xe6", "user-agent": "\xef\xbc\x89"},
    )
    arrives("yarp 618: a type without a body", fields={"content-type": "a/b"}, method="POST", body=b"")
    t.equal(arrives("yarp 574: GET").get("transfer-encoding"), None, "and no chunks")
    arrives("GET with a type", fields={"content-type": "a/b"})
    t.equal(arrives("DELETE", method="DELETE").get("content-length"), None, "and no length")
    arrives("GET with a body", body=b"{}")
    arrives("yarp 1875: a long field", fields={"accept": "application/json," * 1200 + "a/b"})
    arrives(
        "values that .NET would parse",
        fields={
            "user-agent": "a(b  c/",
            "accept": "a/b;q=1.00,c",
            "if-modified-since": "0",
            "range": "x",
            "authorization": "a  b,c",
            "content-type": "x;;",
        },
    )
    arrives(
        "fields that YARP takes for those of one hop",
        fields={name: "1" for name in ("proxy-authorization", "upgrade-insecure-requests", "trailer")},
    )
    for path in ("/a?b=%00", "/a%ff%c3", '/a?b={c}|[d]^`"', "/a?", "//a//b/", "/a|b[c]"):
        arrives(f"the path {path}", path)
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
        arrives(f"the host {host}", host=host)
    t.equal(
        port.get(
            "/", {"connection": "Upgrade, HTTP2-Settings", "upgrade": "h2c", "http2-settings": "AAMAAABk"}, "POST", b"a"
        ).body,
        b"a",
        "Java's offer of h2c",
    )
    t.better(
        port.who("/", {"connection": "Upgrade", "upgrade": "TLS/1.2"}) == "api",
        "envoy 36305, istio 53239, dropwizard 9597: Apache HttpClient's offer of TLS",
    )
    t.equal(
        port.who("/", {"connection": "upgrade"}, "POST", b"a"),
        "api",
        "nginx's `Connection: upgrade` without an upgrade",
    )
    t.equal(port.who("/", {}, "POST"), "api", "POST without a length")
    with port.connect() as sock:
        sock.sendall(request_bytes("/pieces", {"transfer-encoding": "chunked"}, "POST") + b"1\r\na\r\n")
        t.until(
            lambda: api.backend.seen("/pieces")[0].body,
            "a piece of an upload reaches the application before the next is sent",
            b"a",
        )
        t.equal(exchange(sock, b"1\r\nb\r\n0\r\n\r\n").body, b"ab", "the whole upload")

    def passes(what, head, status=200, fields={}, body=b"", method="GET", sent=None):
        answer = (
            f"HTTP/1.1 {status} Status\r\n{head}".encode("latin-1")
            + b"".join(f"{k}: {v}\r\n".encode("latin-1") for k, v in fields.items())
            + b"\r\n"
        )
        api.backend.answer = lambda request: request.sock.sendall(answer + (body if sent is None else sent)) or "done"
        reply = port.get(method=method, timeout=8)
        t.equal(
            (reply.status, reply.error, {name: reply.headers.get(name) for name in fields}, reply.body),
            (status, None, fields, body),
            what,
        )

    empty = "content-length: 0\r\n"
    passes(
        "yarp 1346, 2076, 2478, 2647: bytes over 127",
        empty,
        302,
        {"content-disposition": "attachment; filename=1\xc2\xb0", "location": "/\xe6\x96\x87", "set-cookie": "a=\xe9"},
    )
    passes("yarp 1762: 204 with a length of 0", empty, 204)
    passes("aspnetcore 40883: 304 with a length", "", 304, {"content-length": "11"})
    passes("304 with chunks", "transfer-encoding: chunked\r\n", 304)
    passes("205 with chunks", "transfer-encoding: chunked\r\n", 205, sent=b"0\r\n\r\n")
    passes("HEAD with chunks", "transfer-encoding: chunked\r\n", method="HEAD")
    passes("consul 6657: Apache's offer of h2", empty + "upgrade: h2\r\nconnection: Upgrade\r\n")
    passes(
        "values that .NET would parse",
        empty,
        200,
        {"expires": "-1", "etag": "bare", "cache-control": "a,b", "server": "a  (b", "x-empty": "", "date": "now"},
    )
    passes("a long field", empty, 200, {"x-long": "a" * 50000})
    passes("status 999", empty, 999)
    passes("a compressed body", "content-length: 3\r\n", 200, {"content-encoding": "gzip"}, b"abc")
    api.backend.answer = lambda request: (
        request.sock.sendall(
            b'HTTP/1.1 401 No\r\nwww-authenticate: A\r\nwww-authenticate: B c="d,e"\r\ncontent-length: 0\r\n\r\n'
        )
        or "done"
    )
    t.equal(port.get().headers.all("www-authenticate"), ["A", 'B c="d,e"'], "two challenges")

    upgrade = {
        "connection": "keep-alive, Upgrade",
        "upgrade": "websocket",
        "sec-websocket-key": "dGhlIHNhbXBsZSBub25jZQ==",
        "sec-websocket-version": 13,
    }
    api.backend.answer = lambda request: (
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
            sock.sendall(request_bytes("/", {**upgrade, **more}))
            head = b""
            while not head.endswith(b"hello") and (byte := read(sock, 1)):
                head += byte
            t.check(head.startswith(b"HTTP/1.1 101") and echoes(sock), what, head)
    api.backend.answer = lambda request: 401
    t.equal(port.who("/", upgrade), 401, "an upgrade that the application refuses")
    api.backend.stop()
    t.equal(port.who("/", upgrade), 503, "envoy gateway 9452: an upgrade without an application")


@scenario
def reported_early_answers(t):
    "yarp 617, 2731: an application refuses an upload that it has not read. The client gets that answer, and 503 if there is none."

    def refuse(sock):
        head = sock.recv(65536)
        if b"/silent" in head:
            return
        sock.sendall(b"HTTP/1.1 413 Too Large\r\nconnection: close\r\ncontent-length: 2\r\n\r\nno")
        if b"/drains" in head:
            read(sock)

    agent, api, port = t.pair("http", tcp=refuse)
    t.reaches(port, 413)
    for path in ("/drains", "/closes"):
        for size in (100_000, 30 << 20):
            with port.connect() as sock:
                background(sock.sendall, request_bytes(path, {}, "POST", bytes(size)))
                reply = exchange(sock, b"")
            t.equal((reply.status, reply.body), (413, b"no"), f"{path}, {size} bytes")
    t.equal(port.who("/silent", {}, "POST", bytes(8 << 20)), 503, "an application that closes without an answer")
    with port.connect(60) as sock:

        def endless():
            sock.sendall(request_bytes("/silent", {"transfer-encoding": "chunked"}, "POST"))
            while not time.sleep(0.1):
                sock.sendall(b"1\r\na\r\n")

        background(endless)
        t.equal(exchange(sock, b"").status, 503, "and an upload without an end")


@scenario(needs=["h2"])
def reported_early_answers_http2(t):
    "yarp 1090, 1624: an application of HTTP/2 answers an open request and resets it, as nginx and servers of gRPC do. With NO_ERROR the answer counts."

    # The library h2 resets a stream again, with STREAM_CLOSED, for each DATA frame that was already in flight.
    # RFC 9113, section 5.1, says to discard those frames, so this application omits the second reset.
    # A second reset can make the proxy lose the response. docs/compatibility/proxy.md describes that defect.
    # The pattern is one frame: length 4, type 3 (RST_STREAM), no flags, any stream, and error code 5 (STREAM_CLOSED).
    second_reset = re.compile(rb"\0\0\x04\x03\0.{4}\0\0\0\x05", re.DOTALL)

    def refuse(sock):
        link = Link(sock, client=False)
        while data := sock.recv(65536):
            events = link.take(data)
            sock.sendall(second_reset.sub(b"", link.h2.data_to_send()))
            for event in events:
                if isinstance(event, h2.events.RequestReceived):
                    fails = Fields(event.headers).get(":path") == "/fails"
                    if not fails:
                        link.h2.send_headers(event.stream_id, [(":status", "413")])
                        link.h2.send_data(event.stream_id, b"no", end_stream=True)
                    if not event.stream_ended:
                        link.h2.reset_stream(event.stream_id, 2 if fails else 0)
            link.flush()

    agent, api, port = t.pair("http2", tcp=refuse)
    t.reaches(port, 413)
    client = port.http2()

    def answers(path):
        replies = [client.finish(client.start(path, {}, "POST", b"a", end=False)) for _ in range(100)]
        return collections.Counter((reply.status, reply.body[:8], reply.error) for reply in replies)

    t.equal(answers("/"), {(413, b"no", None): 100}, "a client of HTTP/2")
    reply = port.raw(request_bytes("/", {"content-length": 2}, "POST") + b"a")
    t.equal((reply.status, reply.body, reply.headers.get("connection")), (413, b"no", "close"), "a client of HTTP/1.1")
    t.equal(answers("/fails"), {(503, b"upstream", None): 100}, "a reset without an answer is not the client's fault")


@scenario
def reported_routes(t):
    "Rules of the README for matching, retries and hosts that no other scenario asks for."
    agent = t.agent()
    agent.protocol("http")
    api = agent.native("api")
    agent.native("hit")
    retried = lambda condition: ({"PathPrefix": f"/{condition}/"}, {"RetryOn": [condition]})
    agent.routes(
        "api",
        ({"QueryParam": [{"Name": "a", "Exact": "1"}]}, {"Service": "hit"}),
        ({"Header": [{"Name": "x-a", "Exact": "1,2"}]}, {"Service": "hit"}),
        ({"PathPrefix": "/v1/"}, {"PrefixRewrite": "/"}),
        ({"PathPrefix": "/all"}, {"RequestTimeout": "1s", "NumRetries": 100, "RetryOnStatusCodes": [409]}),
        ({"PathPrefix": "/open"}, {"RetryOnStatusCodes": [409]}),
        *map(retried, ["5xx", "gateway-error", "reset", "retriable-4xx"]),
    )
    port = agent.service("web", ["api"]).to("api")
    t.reaches(port, "hit", "/?a=1"), t.reaches(port, "api")
    t.table(port, [("hit", "/?a=1&a=2"), ("api", "/?a=2&a=1"), ("hit", "/", [("x-a", 1), ("x-a", 2)])])
    port.get("/v1/a?b", {"te": "gzip"})
    seen = api.backend.requests[-1]
    t.equal(
        (seen.path, seen.headers.get("x-envoy-original-path"), seen.headers.get("te")),
        ("/a?b", "/v1/a?b", None),
        "consul 11000: a rewrite; and te",
    )
    t.equal(
        port.who("/", {"x-delay": 0.3, "x-envoy-upstream-rq-timeout-ms": 1, "grpc-timeout": "1m"}),
        "api",
        "a client's time-outs have no effect",
    )
    t.equal(
        (port.who("/own", {"x-status": 503, "x-envoy-retry-on": "5xx"}), len(api.backend.seen("/own"))),
        (503, 1),
        "nor have its retries",
    )
    api.backend.answer = lambda request: "close" if request.path.endswith("close") else int(request.path[-3:])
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
        t.equal(len(api.backend.seen(path)), tries, f"consul 10274: tries of {path}")
    t.timed(port.get("/all/409"), 504, 1, "the time-out covers all retries")
    go = threading.Event()
    api.backend.answer = lambda request: 409 if len(api.backend.seen(request.path)) == 1 else go.wait(60) and 200
    jobs = [background(port.who, f"/open/{n}") for n in range(6)]
    t.until(lambda: sum(job.done() for job in jobs), "requests beyond three open retries get their first answer", 3)
    go.set()
    t.equal(collections.Counter(job.result() for job in jobs), {409: 3, "api": 3}, "the others their second")
