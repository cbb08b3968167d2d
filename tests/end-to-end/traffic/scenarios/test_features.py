"""Further rules of HTTP, and what came to Consul after 1.16."""

import collections
import threading
import time

import pytest

from harness.http2 import encode_message
from traffic.agents import allow, deny
from traffic.assertions import assert_outcomes, assert_status_after
from traffic.wire import GRPC, closes_within, encode_request, exchange, make_noise, read


def test_http_odd_requests(mesh):
    """Unusual and malformed requests get the responses in the README's table."""
    agent = mesh.start_agent()
    agent.set_protocol("http")
    api = agent.add_native("api")
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "api")

    def encode_upgrade(protocol):
        return encode_request("/", {"connection": "upgrade", "upgrade": protocol})

    for what, data, outcome in [
        ("HTTP/1.0", b"GET / HTTP/1.0\r\nhost: a\r\n\r\n", "api"),
        ("no host", b"GET / HTTP/1.1\r\n\r\n", 400),
        ("a fragment", encode_request("/a#b"), 400),
        ("a method in lower case", encode_request(method="get"), 400),
        ("CONNECT", b"CONNECT a:1 HTTP/1.1\r\nhost: a:1\r\n\r\n", 404),
        ("an unknown coding", b"POST / HTTP/1.1\r\nhost: a\r\ntransfer-encoding: gzip, chunked\r\n\r\n0\r\n\r\n", 501),
        ("a folded header", b"GET / HTTP/1.1\r\nhost: a\r\nx-a: 1\r\n 2\r\n\r\n", 400),
        ("two hosts", encode_request("/", {"host": "b"}), 400),
        ("an upgrade to h2c", encode_upgrade("h2c"), "api"),
        ("another upgrade", encode_upgrade("irc"), 403),
        ("a long path", encode_request("/" + "a" * 20000), "api"),
        ("50,000 bytes", encode_request("/", {"x-a": "a" * 50000}), "api"),
        ("70,000 bytes", encode_request("/", {"x-a": "a" * 70000}), 431),
        ("80 headers", encode_request("/", {f"x-{n}": n for n in range(80)}), "api"),
        ("120 headers", encode_request("/", {f"x-{n}": n for n in range(120)}), 431),
    ]:
        assert port.send_raw(data).outcome == outcome, f"a request with {what} has the outcome {outcome}"

    def deliver(data):
        assert port.send_raw(data).outcome == "api", f"the request {data[:40]} reaches the application"
        return api.backend.requests[-1]

    seen = deliver(b"GET http://shop.test/a?b HTTP/1.1\r\nhost: other\r\n\r\n")
    assert (seen.headers.get("host"), seen.path) == ("shop.test", "/a?b"), (
        "an absolute target becomes the host and the path"
    )
    assert deliver(encode_request("/x%2f..%2fa/../%3B%zz//")).path == "/x%2f..%2fa/../%3B%zz//", (
        "an outbound listener does not change the path"
    )
    seen = deliver(
        encode_request(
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
    assert [seen.headers.get(n) for n in ("x-name", "x-hop", "host", "content-type", "x-forwarded-client-cert")] == [
        "Zo\xc3\xab",
        None,
        "service.test",
        "a/b",
        None,
    ], "the proxy removes only the hop-by-hop header and the forged certificate"
    with port.connect() as sock:
        sock.sendall(encode_request("/", {"expect": "100-continue", "content-length": 3}, "POST"))
        assert read(sock, 25) == b"HTTP/1.1 100 Continue\r\n\r\n", "the client gets status 100 before it sends the body"
        assert exchange(sock, b"abc").body == b"abc", "the body passes after status 100"
        sock.sendall(
            encode_request("/", {"x-delay": 0.3}, "POST", b"first")
            + encode_request("/", {"connection": "close"}, "POST", b"second")
        )
        both = read(sock)
        assert 0 < both.find(b"first") < both.find(b"second"), "pipelined requests get their responses in order"
    head = b"HTTP/1.1 200 OK\r\nset-cookie: a=1\r\nset-cookie: b=2\r\nstrict-transport-security: max-age=1\r\nconnection: x-hop\r\nx-hop: 1\r\nx-name: Zo\xc3\xab\r\n\r\n"
    api.backend.respond = lambda request: request.sock.sendall(head + b"until the end") or "close"
    reply = port.get()
    assert [
        reply.body,
        *(reply.headers.get_all(n) for n in ("set-cookie", "strict-transport-security", "x-hop", "x-name")),
    ] == [b"until the end", ["a=1", "b=2"], ["max-age=1"], [], ["Zo\xc3\xab"]], (
        "a response without a length keeps its body and its end-to-end headers"
    )
    left = threading.Event()
    api.backend.respond = lambda request: closes_within(request.sock, 60) and left.set() or "close"
    with port.connect() as sock:
        sock.sendall(encode_request("/leaves"))
        mesh.wait_until(lambda: api.backend.find_requests("/leaves"), "a request is in progress")
    assert left.wait(10), "the proxy closes the upstream connection when the client leaves"


def test_normalization_settings(mesh):
    """The config entry mesh decides about doubled slashes, escaped slashes and underscores.

    The application gets the path that the intentions have seen, and no forged identity.
    """
    agent = mesh.start_agent()
    agent.set_protocol("http")
    agent.set_intentions(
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

    def set_rules(**fields):
        return agent.write_config("mesh", HTTP={"Incoming": {"RequestNormalization": fields}})

    set_rules(
        MergeSlashes=True,
        PathWithEscapedSlashesAction="UNESCAPE_AND_FORWARD",
        HeadersWithUnderscoresAction="DROP_HEADER",
    )
    api = agent.add_service("api")
    web = api.call_as("web")
    key = {"x-key": "1", "x_low": "1", "x-forwarded-client-cert": 'URI=spiffe://forged;Subject="'}
    mesh.wait_for_outcome(web, "api", "/open")
    assert_outcomes(
        web,
        [(403, path, key) for path in ("//admin", "/x%2f..%2fadmin", "/x\\..\\admin", "/%2e/%61dmin")]
        + [(400, "/%%361dmin", key), (403, "/", {**key, "connection": "x-key"})],
    )
    web.get("/a//b/./c/../%7Ed%3B?e=/../", key)
    seen = api.backend.requests[-1]
    assert (seen.path, seen.headers.get("x_low"), "forged" in seen.headers.get("x-forwarded-client-cert")) == (
        "/a/b/~d%3B?e=/../",
        None,
        False,
    ), "the application gets the normalized path, and neither x_low nor the forged identity"
    set_rules(PathWithEscapedSlashesAction="REJECT_REQUEST", HeadersWithUnderscoresAction="REJECT_REQUEST")
    mesh.wait_for_outcome(web, 400, "/open%2Fa")
    assert_outcomes(web, [(400, "/open", key), ("api", "/open")])


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_rate_limits_and_faults(mesh):
    """A route has its own rate limit. Fault injection adds a status and a delay."""
    agent = mesh.start_agent()
    agent.set_protocol("http")
    agent.write_config(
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
    web = agent.add_service("api").call_as("web")
    mesh.wait_for_outcome(web, "api")
    start = time.monotonic()
    with web.connect() as sock:
        counts = collections.Counter(exchange(sock, encode_request("/scarce")).outcome for _ in range(60))
    assert 3 <= counts["api"] <= 4 + time.monotonic() - start and counts["api"] + counts[429] == 60, (
        "the route passes its burst and its rate"
    )
    assert web.count(10) == {"api": 10}, "the route's limit does not apply to other paths"
    faults = {"Abort": {"HTTPStatus": 418, "Percentage": 100}, "Delay": {"Duration": "300ms", "Percentage": 100}}
    agent.write_config(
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
    mesh.wait_for_outcome(web, 418)
    assert_status_after(web.get(), 418, 0.3, "the injected status follows the injected delay")


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_cookie_and_header_changes(mesh):
    """A cookie that the proxy sets keeps the instance. Routes and splits change headers, also by Envoy's operators."""
    agent = mesh.start_agent()
    agent.set_protocol("http")
    instances = {i: agent.add_native("api", id=i) for i in "abc"}
    agent.write_config(
        "service-resolver",
        "api",
        LoadBalancer={
            "Policy": "ring_hash",
            "HashPolicies": [
                {"Field": "cookie", "FieldValue": "cart", "CookieConfig": {"TTL": "90s", "Path": "/cart"}}
            ],
        },
    )
    agent.set_routes(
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
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, set("abc"))
    first = port.get("/", {"x-list": "1", "x-gone": "1", "x-from": "mine"})
    seen = instances[first.who].backend.requests[-1].headers
    (cookie, attributes) = first.headers.get("set-cookie").split("; ", 1)
    assert [seen.get(n) for n in ("x-list", "x-gone", "x-from")] + [first.headers.get("x-backend-note")] == [
        "1,2",
        None,
        "127.0.0.1",
        "changed",
    ], "the route adds, removes and sets headers"
    assert (len(cookie), attributes) == (len('cart=""') + 16, "Max-Age=90; Path=/cart; HttpOnly"), (
        "the cookie has 16 digits and the configured attributes"
    )
    assert port.count(12, "/", {"cookie": f"a=1; {cookie}"}) == {first.who: 12}, (
        "requests with the cookie reach the same instance"
    )


def test_grpc_streams_and_retries(mesh):
    """Both directions of a stream move while it is open, and a cancel arrives.

    A status is retried. A client of HTTP/1.1 gets the status as a header.
    """
    agent = mesh.start_agent()
    agent.set_protocol("grpc")
    agent.set_routes("api", ({"PathPrefix": "/"}, {"NumRetries": 2, "RetryOn": ["unavailable"]}))
    api = agent.add_service("api")
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_value(lambda: port.call("/post.Office/Send").grpc, "0", "a call ends with status 0")
    client = port.connect_http2()
    reply = client.start("/post.Office/Talk", GRPC, "POST", end=False)
    assert client.finish(reply, lambda: reply.status).status == 200, "the response headers arrive before any message"
    for n in range(1, 4):
        client.send(reply.stream, encode_message(b"ping"))
        assert client.finish(reply, lambda: len(reply.body) >= 9 * n).body == encode_message(b"ping") * n, (
            f"message {n} comes back"
        )
    client.h2.reset_stream(reply.stream, 8)
    client.flush()
    mesh.wait_until(lambda: api.backend.find_requests("/post.Office/Talk")[0].reset, "the application sees the cancel")
    assert (
        port.call("/post.Office/Fail", headers={"x-code": "14"}).grpc,
        len(api.backend.find_requests("/post.Office/Fail")),
    ) == ("14", 3), "the client gets status 14 after three attempts"
    old = port.get("/post.Office/Send", {"content-type": "application/grpc"}, "POST", encode_message(b"letter"))
    assert (old.status, old.headers.get("grpc-status"), old.body) == (200, "0", encode_message(b"letter")), (
        "an HTTP/1.1 client gets the gRPC status as a header"
    )


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_retry_with_large_bodies(mesh):
    """A body up to 1 MiB is sent again, and a longer one passes once."""
    agent = mesh.start_agent()
    agent.set_protocol("http")
    api = agent.add_native("api")
    agent.set_routes("api", ({"PathPrefix": "/"}, {"NumRetries": 1, "RetryOn": ["5xx"]}))
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "api")
    for size, tries in [(1 << 20, 2), ((1 << 20) + 1, 1), (5 << 20, 1)]:
        reply = port.get(f"/{size}", {"x-status": 500}, "POST", make_noise(size))
        assert (reply.status, [r.body == make_noise(size) for r in api.backend.find_requests(f"/{size}")]) == (
            500,
            [True] * tries,
        ), f"a body of {size} bytes is sent {tries} times"
    api.backend.respond = lambda request: "close" if len(api.backend.find_requests(request.path)) == 1 else 200
    assert port.get("/reset", {}, "POST", b"again").body == b"again", (
        "the body is resent after the upstream has closed the connection"
    )


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_timeout_with_a_body(mesh):
    """RequestTimeout does not run during an upload, but runs while a request with a body waits for a connection."""
    agent = mesh.start_agent()
    agent.set_protocol("http")
    agent.write_config(
        "service-defaults", "web", Protocol="http", UpstreamConfig={"Defaults": {"Limits": {"MaxConnections": 1}}}
    )
    agent.set_routes("api", ({"PathPrefix": "/brief"}, {"RequestTimeout": "1s"}))
    api = agent.add_native("api")
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "api")
    with port.connect() as sock:
        sock.sendall(encode_request("/brief/upload", {"content-length": 2}, "POST") + b"a")
        mesh.wait_until(lambda: api.backend.find_requests("/brief/upload"), "an upload has the only connection")
        assert_status_after(
            port.get("/brief", {}, "POST", b"waits"), 504, 1, "a request that waits for the connection times out"
        )
        assert exchange(sock, b"b").body == b"ab", "the upload succeeds after more than a second"
