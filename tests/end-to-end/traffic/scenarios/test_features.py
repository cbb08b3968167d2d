"""Further rules of HTTP, and what came to Consul after 1.16."""

from traffic import *


@scenario
def http_odd_requests(t):
    "What the README's table says of requests that are unusual or malformed."
    agent = t.agent()
    agent.protocol("http")
    api = agent.native("api")
    port = agent.service("web", ["api"]).to("api")
    t.reaches(port, "api")
    upgrade = lambda protocol: request_bytes("/", {"connection": "upgrade", "upgrade": protocol})
    for what, data, outcome in [
        ("HTTP/1.0", b"GET / HTTP/1.0\r\nhost: a\r\n\r\n", "api"),
        ("no host", b"GET / HTTP/1.1\r\n\r\n", 400),
        ("a fragment", request_bytes("/a#b"), 400),
        ("a method in lower case", request_bytes(method="get"), 400),
        ("CONNECT", b"CONNECT a:1 HTTP/1.1\r\nhost: a:1\r\n\r\n", 404),
        ("an unknown coding", b"POST / HTTP/1.1\r\nhost: a\r\ntransfer-encoding: gzip, chunked\r\n\r\n0\r\n\r\n", 501),
        ("a folded field", b"GET / HTTP/1.1\r\nhost: a\r\nx-a: 1\r\n 2\r\n\r\n", 400),
        ("two hosts", request_bytes("/", {"host": "b"}), 400),
        ("an upgrade to h2c", upgrade("h2c"), "api"),
        ("another upgrade", upgrade("irc"), 403),
        ("a long path", request_bytes("/" + "a" * 20000), "api"),
        ("50,000 bytes", request_bytes("/", {"x-a": "a" * 50000}), "api"),
        ("70,000 bytes", request_bytes("/", {"x-a": "a" * 70000}), 431),
        ("80 fields", request_bytes("/", {f"x-{n}": n for n in range(80)}), "api"),
        ("120 fields", request_bytes("/", {f"x-{n}": n for n in range(120)}), 431),
    ]:
        t.equal(port.raw(data).outcome, outcome, what)

    def arrives(data):
        t.equal(port.raw(data).outcome, "api", repr(data[:40]))
        return api.backend.requests[-1]

    seen = arrives(b"GET http://shop.test/a?b HTTP/1.1\r\nhost: other\r\n\r\n")
    t.equal((seen.headers.get("host"), seen.path), ("shop.test", "/a?b"), "an absolute target")
    t.equal(
        arrives(request_bytes("/x%2f..%2fa/../%3B%zz//")).path,
        "/x%2f..%2fa/../%3B%zz//",
        "a path at an outbound listener",
    )
    seen = arrives(
        request_bytes(
            "/",
            {
                "x-name": "Zo\xc3\xab",
                "connection": "close, x-hop, host",
                "x-hop": "1",
                "content-type": "a/b",
                "x-forwarded-client-cert": "URI=forged",
            },
        )
    )
    t.equal(
        [seen.headers.get(n) for n in ("x-name", "x-hop", "host", "content-type", "x-forwarded-client-cert")],
        ["Zo\xc3\xab", None, "service.test", "a/b", None],
        "fields",
    )
    with port.connect() as sock:
        sock.sendall(request_bytes("/", {"expect": "100-continue", "content-length": 3}, "POST"))
        t.equal(read(sock, 25), b"HTTP/1.1 100 Continue\r\n\r\n", "the answer to expect")
        t.equal(exchange(sock, b"abc").body, b"abc", "and then the body")
        sock.sendall(
            request_bytes("/", {"x-delay": 0.3}, "POST", b"first")
            + request_bytes("/", {"connection": "close"}, "POST", b"second")
        )
        both = read(sock)
        t.check(0 < both.find(b"first") < both.find(b"second"), "pipelined requests are answered in order", both)
    head = b"HTTP/1.1 200 OK\r\nset-cookie: a=1\r\nset-cookie: b=2\r\nstrict-transport-security: max-age=1\r\nconnection: x-hop\r\nx-hop: 1\r\nx-name: Zo\xc3\xab\r\n\r\n"
    api.backend.answer = lambda request: request.sock.sendall(head + b"until the end") or "close"
    reply = port.get()
    t.equal(
        [reply.body, *(reply.headers.all(n) for n in ("set-cookie", "strict-transport-security", "x-hop", "x-name"))],
        [b"until the end", ["a=1", "b=2"], ["max-age=1"], [], ["Zo\xc3\xab"]],
        "an answer that ends with its connection",
    )
    left = threading.Event()
    api.backend.answer = lambda request: ended(request.sock, 60) and left.set() or "close"
    with port.connect() as sock:
        sock.sendall(request_bytes("/leaves"))
        t.until(lambda: api.backend.seen("/leaves"), "a request is in progress")
    t.check(left.wait(10), "when the client leaves, so does the proxy")


@scenario
def normalization_settings(t):
    "Doubled and escaped slashes and underscores, as the entry mesh says. The application gets the path that the intentions have seen, and no forged caller."
    agent = t.agent()
    agent.protocol("http")
    agent.intentions(
        "api",
        {
            "web": [
                deny(PathPrefix="/admin"),
                allow(PathPrefix="/", Header=[{"Name": "x-key", "Present": True}]),
                allow(PathPrefix="/open"),
                deny(PathPrefix="/"),
            ]
        },
    )
    rules = lambda **fields: agent.config("mesh", HTTP={"Incoming": {"RequestNormalization": fields}})
    rules(
        MergeSlashes=True,
        PathWithEscapedSlashesAction="UNESCAPE_AND_FORWARD",
        HeadersWithUnderscoresAction="DROP_HEADER",
    )
    api = agent.service("api")
    web, key = (
        api.called_by("web"),
        {"x-key": "1", "x_low": "1", "x-forwarded-client-cert": 'URI=spiffe://forged;Subject="'},
    )
    t.reaches(web, "api", "/open")
    t.table(
        web,
        [(403, path, key) for path in ("//admin", "/x%2f..%2fadmin", "/x\\..\\admin", "/%2e/%61dmin")]
        + [(400, "/%%361dmin", key), (403, "/", {**key, "connection": "x-key"})],
    )
    web.get("/a//b/./c/../%7Ed%3B?e=/../", key)
    seen = api.backend.requests[-1]
    t.equal(
        (seen.path, seen.headers.get("x_low"), "forged" in seen.headers.get("x-forwarded-client-cert")),
        ("/a/b/~d%3B?e=/../", None, False),
        "at the application",
    )
    rules(PathWithEscapedSlashesAction="REJECT_REQUEST", HeadersWithUnderscoresAction="REJECT_REQUEST")
    t.reaches(web, 400, "/open%2Fa")
    t.table(web, [(400, "/open", key), ("api", "/open")])


@scenario
def rate_limits_and_faults(t):
    "A rate limit of the service and one of a route; an injected status and an injected delay."
    agent = t.agent()
    agent.protocol("http")
    agent.config(
        "service-defaults",
        "api",
        Protocol="http",
        RateLimits={
            "InstanceLevel": {
                "RequestsPerSecond": 10000,
                "Routes": [{"PathPrefix": "/scarce", "RequestsPerSecond": 1, "RequestsMaxBurst": 3}],
            }
        },
    )
    web = agent.service("api").called_by("web")
    t.reaches(web, "api")
    start = time.monotonic()
    with web.connect() as sock:
        counts = collections.Counter(exchange(sock, request_bytes("/scarce")).outcome for _ in range(60))
    t.check(
        3 <= counts["api"] <= 4 + time.monotonic() - start and counts["api"] + counts[429] == 60,
        "the route passes its burst and its rate",
        counts,
    )
    t.equal(web.count(10), {"api": 10}, "other paths")
    faults = {"Abort": {"HTTPStatus": 418, "Percentage": 100}, "Delay": {"Duration": "300ms", "Percentage": 100}}
    agent.config(
        "service-defaults",
        "api",
        Protocol="http",
        EnvoyExtensions=[
            {
                "Name": "builtin/fault-injection",
                "Required": True,
                "Arguments": {"ListenerType": "inbound", "Config": faults},
            }
        ],
    )
    t.reaches(web, 418)
    t.timed(web.get(), 418, 0.3, "the delay")


@scenario
def cookie_and_header_changes(t):
    "A cookie that the proxy sets keeps the instance. Routes and splits change fields, also by Envoy's operators."
    agent = t.agent()
    agent.protocol("http")
    instances = {i: agent.native("api", id=i) for i in "abc"}
    agent.config(
        "service-resolver",
        "api",
        LoadBalancer={
            "Policy": "ring_hash",
            "HashPolicies": [
                {"Field": "cookie", "FieldValue": "cart", "CookieConfig": {"TTL": "90s", "Path": "/cart"}}
            ],
        },
    )
    agent.routes(
        "api",
        (
            {"PathPrefix": "/"},
            {
                "RequestHeaders": {
                    "Add": {"x-list": "2"},
                    "Set": {"x-from": "%DOWNSTREAM_REMOTE_ADDRESS_WITHOUT_PORT%"},
                    "Remove": ["x-gone"],
                },
                "ResponseHeaders": {"Set": {"x-backend-note": "changed"}},
            },
        ),
    )
    port = agent.service("web", ["api"]).to("api")
    t.reaches(port, set("abc"))
    first = port.get("/", {"x-list": "1", "x-gone": "1", "x-from": "mine"})
    seen, (cookie, attributes) = (
        instances[first.who].backend.requests[-1].headers,
        first.headers.get("set-cookie").split("; ", 1),
    )
    t.equal(
        [seen.get(n) for n in ("x-list", "x-gone", "x-from")] + [first.headers.get("x-backend-note")],
        ["1,2", None, "127.0.0.1", "changed"],
        "fields",
    )
    t.equal((len(cookie), attributes), (len('cart=""') + 16, "Max-Age=90; Path=/cart; HttpOnly"), "the cookie")
    t.equal(port.count(12, "/", {"cookie": f"a=1; {cookie}"}), {first.who: 12}, "requests with it")


@scenario(needs=["h2"])
def grpc_streams_and_retries(t):
    "Both directions of a stream move while it is open, and a cancel arrives. A status is retried. A client of HTTP/1.1 gets the status as a field."
    agent = t.agent()
    agent.protocol("grpc")
    agent.routes("api", ({"PathPrefix": "/"}, {"NumRetries": 2, "RetryOn": ["unavailable"]}))
    api = agent.service("api")
    port = agent.service("web", ["api"]).to("api")
    t.until(lambda: port.call("/post.Office/Send").grpc, "a call ends with status 0", "0")
    client = port.http2()
    reply = client.start("/post.Office/Talk", GRPC, "POST", end=False)
    t.equal(client.finish(reply, lambda: reply.status).status, 200, "the head, before any message")
    for n in range(1, 4):
        client.send(reply.stream, frame(b"ping"))
        t.equal(
            client.finish(reply, lambda: len(reply.body) >= 9 * n).body, frame(b"ping") * n, f"message {n} comes back"
        )
    client.h2.reset_stream(reply.stream, 8)
    client.flush()
    t.until(lambda: api.backend.seen("/post.Office/Talk")[0].reset, "the application sees the cancel")
    t.equal(
        (port.call("/post.Office/Fail", headers={"x-code": "14"}).grpc, len(api.backend.seen("/post.Office/Fail"))),
        ("14", 3),
        "status and tries",
    )
    old = port.get("/post.Office/Send", {"content-type": "application/grpc"}, "POST", frame(b"letter"))
    t.equal(
        (old.status, old.headers.get("grpc-status"), old.body), (200, "0", frame(b"letter")), "a client of HTTP/1.1"
    )


@scenario
def retry_with_large_bodies(t):
    "A body up to 1 MiB is sent again, and a longer one passes once."
    agent = t.agent()
    agent.protocol("http")
    api = agent.native("api")
    agent.routes("api", ({"PathPrefix": "/"}, {"NumRetries": 1, "RetryOn": ["5xx"]}))
    port = agent.service("web", ["api"]).to("api")
    t.reaches(port, "api")
    for size, tries in [(1 << 20, 2), ((1 << 20) + 1, 1), (5 << 20, 1)]:
        reply = port.get(f"/{size}", {"x-status": 500}, "POST", noise(size))
        t.equal(
            (reply.status, [r.body == noise(size) for r in api.backend.seen(f"/{size}")]),
            (500, [True] * tries),
            f"{size} bytes",
        )
    api.backend.answer = lambda request: "close" if len(api.backend.seen(request.path)) == 1 else 200
    t.equal(port.get("/reset", {}, "POST", b"again").body, b"again", "after a connection that was closed")


@scenario
def timeout_with_a_body(t):
    "RequestTimeout does not run during an upload. It does while a request with a body waits for a connection."
    agent = t.agent()
    agent.protocol("http")
    agent.config(
        "service-defaults", "web", Protocol="http", UpstreamConfig={"Defaults": {"Limits": {"MaxConnections": 1}}}
    )
    agent.routes("api", ({"PathPrefix": "/brief"}, {"RequestTimeout": "1s"}))
    api = agent.native("api")
    port = agent.service("web", ["api"]).to("api")
    t.reaches(port, "api")
    with port.connect() as sock:
        sock.sendall(request_bytes("/brief/upload", {"content-length": 2}, "POST") + b"a")
        t.until(lambda: api.backend.seen("/brief/upload"), "an upload has the only connection")
        t.timed(port.get("/brief", {}, "POST", b"waits"), 504, 1, "a second request")
        t.equal(exchange(sock, b"b").body, b"ab", "the upload, after more than a second")
