"""Settings, applications and failures that the other scenarios leave out."""

import collections
import contextlib
import json
import os
import socket
import ssl
import struct
from pathlib import Path

import pytest

from harness.http2 import encode_message
from harness.pki import run_openssl
from traffic.assertions import assert_shares
from traffic.credentials import create_certificate
from traffic.wire import (
    GRPC,
    Backend,
    Flow,
    Target,
    build_tls_context,
    closes_within,
    echo,
    encode_request,
    exchange,
    make_noise,
    read,
)

pytestmark = pytest.mark.full(reason="CI has time for only a sample of the scenarios")


TRACE_HEADERS = (
    "traceparent",
    "tracestate",
    "baggage",
    "b3",
    "x-b3-traceid",
    "x-b3-sampled",
    "uber-trace-id",
    "x-datadog-trace-id",
    "x-amzn-trace-id",
)


def wait_for_log(mesh, service, cause):
    mesh.wait_until(lambda: cause in service.process.read_log(), f"the log of {service.id} says: {cause}")


def reset(sock):
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


def test_application_of_http_1_0(mesh):
    """The proxy does not reuse a connection after an HTTP/1.0 response, however late the application closes."""
    api = mesh.start_agent().add_service("api", config={"protocol": "http"})

    def respond(request):
        request.sock.sendall(
            b"HTTP/1.0 200 OK\r\nx-who: api\r\ncontent-length: %d\r\n\r\n%s" % (len(request.body), request.body)
        )
        request.sock.recv(1)
        return "close"

    api.backend.respond = respond
    web = api.call_as("web")
    mesh.wait_for_value(web.fetch_outcome, "api", "a request gets a response")
    with web.connect() as sock:
        bodies = [b"", b"a", make_noise(100000), b"b"]
        assert [exchange(sock, encode_request("/", {}, "POST", body)).body == body for body in bodies] == [True] * 4, (
            "all requests on one client connection succeed"
        )


def test_application_on_unix_socket(mesh):
    """LocalServiceSocketPath works for TCP and for HTTP."""
    agent = mesh.start_agent()
    path = os.path.abspath("api.sock")
    web = agent.add_service("api", local=path, proxy={"LocalServiceSocketPath": path}).call_as("web")
    mesh.wait_for_outcome(web, "api")
    agent.set_protocol("http")
    mesh.wait_until(lambda: web.get().headers.get("date"), "the proxy speaks http")
    mesh.wait_for_outcome(web, "api")


def test_application_resets(mesh):
    """A TCP reset appears in the log and in the metrics. An HTTP response that breaks off never looks complete."""
    agent = mesh.start_agent()
    agent.write_config("service-defaults", "api", Protocol="http")
    store = agent.add_service("store", tcp=echo, start=False)
    api = agent.add_service("api")
    store.start(["-sidecar-for", "store", "-metrics-bind", f"{store.address}:9102"])
    metrics = Target((store.address, 9102))
    web = store.call_as("web")

    def is_counted(outcome):
        return (
            f'connections_total{{direction="inbound",source="web",destination="store",outcome="{outcome}"}} 1\n'
            in metrics.get("/metrics").body.decode()
        )

    with mesh.wait_until(web.try_echo, "a connection echoes") as sock:
        reset(sock)
    mesh.wait_until(lambda: is_counted("passed"), "a client's reset is no failure")
    store.backend.tcp = lambda sock: sock.recv(1) and reset(sock)
    assert web.try_echo() is None, "a connection that the application resets gives no echo"
    wait_for_log(mesh, store, f"the application at 127.0.0.1:{store.port} has reset the connection")
    mesh.wait_until(lambda: is_counted("failed"), "the metrics count the application's reset as a failure")
    assert [metrics.get(page).status for page in ("/ready", "/config")] == [200, 404], (
        "-metrics-bind serves /ready, but not /config"
    )
    mesh.wait_for_outcome(api.call_as("web"), "api")
    api.backend.respond = lambda request: reset(request.sock) or "close"
    assert api.call_as("web").fetch_outcome() == 503, "a reset before the response gives status 503"
    wait_for_log(mesh, api, "closed the connection before its response was complete")
    api.backend.respond = lambda request: (
        request.sock.sendall(b"HTTP/1.1 200 OK\r\n\r\nthe first half") or reset(request.sock) or "close"
    )
    reply = api.call_as("web").get()
    assert reply.error or reply.status == 503, "the client notices a reset in a response without a length"


def test_balance_locality(mesh):
    """PrioritizeByLocality prefers the client's zone, and then its region.

    The policy random spreads requests within a zone.
    """
    agent = mesh.start_agent()
    agent.set_protocol("http")

    def place(region, zone):
        return {"Locality": {"Region": region, "Zone": zone}}

    instances = {
        id: agent.add_native("api", id=id, **place(*where))
        for id, where in {"a": ("eu", "1"), "b": ("eu", "1"), "region": ("eu", "2"), "far": ("us", "1")}.items()
    }
    agent.write_config(
        "service-resolver", "api", PrioritizeByLocality={"Mode": "failover"}, LoadBalancer={"Policy": "random"}
    )
    port = agent.add_service("web", ["api"], **place("eu", "1")).get_upstream("api")
    mesh.wait_for_value(port.fetch_outcome, "a", "a request gets a response")
    row = [port.fetch_outcome() for _ in range(100)]
    assert_shares(collections.Counter(row), {"a": 1, "b": 1}, "the instances in the client's zone share all requests")
    assert any(len(set(row[n : n + 3])) == 1 for n in range(98)), "the instances do not take turns"
    for gone, left in [("ab", "region"), (["region"], "far")]:
        for id in gone:
            instances[id].set_health("critical")
        mesh.wait_for_outcome(port, left)
    instances["a"].set_health("passing")
    instances["b"].set_health("passing")
    mesh.wait_for_outcome(port, {"a", "b"})


def test_limit_concurrent_requests(mesh):
    """MaxConcurrentRequests: a third open call gets status 14, and the log says why. A freed place can be used."""
    agent = mesh.start_agent()
    agent.set_protocol("grpc")
    agent.write_config(
        "service-defaults",
        "web",
        Protocol="grpc",
        UpstreamConfig={"Defaults": {"Limits": {"MaxConcurrentRequests": 2}}},
    )
    api = agent.add_native("api")
    web = agent.add_service("web", ["api"])

    def fetch_status():
        return web.get_upstream("api").call("/post.Office/Send").grpc

    mesh.wait_for_value(fetch_status, "0", "a call ends with status 0")
    client = web.get_upstream("api").connect_http2()
    for _ in range(2):
        client.start("/post.Office/Hang", GRPC, "POST", encode_message(b""))
    mesh.wait_for_value(lambda: len(api.backend.find_requests("/post.Office/Hang")), 2, "two calls are open")
    assert fetch_status() == "14", "a third call gets status 14"
    wait_for_log(mesh, web, "service api has reached its limit")
    client.sock.close()
    mesh.wait_for_value(fetch_status, "0", "a call succeeds after the open calls are canceled")


def test_changes_keep_streams(mesh):
    """An open stream of gRPC keeps working when routes, the settings of its cluster and the intentions change, and when
    its instance fails its check.
    """
    agent = mesh.start_agent()
    agent.set_protocol("grpc")
    api = agent.add_service("api")
    agent.add_native("next")
    port = agent.add_service("web", ["api"]).get_upstream("api")

    def fetch_instance():
        return port.call("/post.Office/Send").who

    agent.write_config("service-defaults", "api", Protocol="grpc", LocalRequestTimeoutMs=600000)
    agent.write_config("service-resolver", "api", RequestTimeout="600s")
    mesh.wait_for_value(fetch_instance, "api", "a call gets a response")
    client = port.connect_http2()
    reply = client.start("/post.Office/Talk", GRPC, "POST", end=False)

    def assert_stream_works(after):
        goal = reply.body + encode_message(b"ping")
        client.send(reply.stream, encode_message(b"ping"))
        assert client.finish(reply, lambda: len(reply.body) >= len(goal)).body == goal, (
            f"the stream works after {after}"
        )

    assert_stream_works("its start")
    agent.write_config("service-resolver", "api", RequestTimeout="600s", ConnectTimeout="9s")
    agent.set_intentions("api", {"thief": "deny"})
    mesh.wait_for_value(lambda: api.call_as("thief").call("/post.Office/Send").grpc, "7", "another client is denied")
    assert_stream_works("a new cluster and new intentions")
    api.set_health("critical")
    mesh.wait_for_value(fetch_instance, None, "the instance gets no new call")
    agent.set_routes("api", ({"PathPrefix": "/"}, {"Service": "next"}))
    mesh.wait_for_value(fetch_instance, "next", "new calls follow a new route")
    assert_stream_works("its cluster is gone")


def test_expose_checks(mesh):
    """Expose.Checks: the agent's HTTP check passes through a port of the proxy, which serves no other path and no other
    host.
    """
    agent = mesh.start_agent(advertise_addr="10.77.0.254")  # from which all connections come
    side = Backend("health", ("127.0.0.1", 7001))
    api = agent.add_service(
        "api",
        proxy={"Expose": {"Checks": True}},
        Check={"CheckID": "alive", "HTTP": "http://127.0.0.1:7001/alive", "Interval": "1s"},
    )
    mesh.wait_until(
        lambda: side.find_requests("/alive")[-1].headers.get("x-request-id"), "a check arrives through the proxy"
    )
    mesh.wait_for_value(
        lambda: agent.manage("GET", "/v1/agent/checks")["alive"]["Status"], "passing", "the check passes"
    )
    port = Target((api.address, agent.manage("GET", "/v1/agent/checks")["alive"]["ExposedPort"]))
    assert [
        port.fetch_outcome("/alive"),
        port.fetch_outcome("/"),
        port.copy_with(source="10.77.9.9").fetch_outcome("/alive"),
    ] == ["health", 404, 0], "the port serves only the check's path, and only to the agent"
    wait_for_log(mesh, api, "matches a connection from 10.77.9.9")


def test_ingress_tls(mesh):
    """An ingress gateway terminates TLS with a leaf certificate for its hosts, and obeys TLSMinVersion.

    Its own port shows only its readiness.
    """
    agent = mesh.start_agent()
    agent.set_protocol("http")
    api = agent.add_native("api")
    agent.write_config(
        "ingress-gateway",
        "door",
        TLS={"Enabled": True, "TLSMinVersion": "TLSv1_3"},
        Listeners=[{"Port": 7001, "Protocol": "http", "Services": [{"Name": "api", "Hosts": ["api.town.test"]}]}],
    )
    door = agent.start_gateway("ingress", "door")
    port = door.get_port(
        7001, tls=build_tls_context(trust=agent.save_roots(), names=True), sni="api.town.test", host="api.town.test"
    )
    mesh.wait_for_outcome(port, "api")
    assert api.backend.requests[-1].headers.get("x-forwarded-proto") == "https", "the proxy sets x-forwarded-proto"
    assert [
        port.copy_with(tls=build_tls_context(version=ssl.TLSVersion.TLSv1_2)).fetch_outcome(),
        port.copy_with(tls=None).fetch_outcome(),
    ] == [0, 0], "the gateway rejects TLS 1.2 and plain text"
    assert [door.get_port(8443).get(page).status for page in ("/ready", "/config", "/metrics")] == [200, 404, 404], (
        "the gateway's own port serves only /ready"
    )


def test_http_passed_and_dropped(mesh):
    """Trace headers arrive unchanged through two proxies, and repeated headers joined.

    Status 103 and trailers of HTTP/1.1 are dropped.
    """
    agent, api, port = mesh.start_pair("http")
    mesh.wait_for_outcome(port, "api")
    traces = {
        name: f"00-{'ab' * 16}-{'cd' * 8}-01" if name == "traceparent" else f"k={len(name)}" for name in TRACE_HEADERS
    }
    port.get("/", [*traces.items(), ("x-twice", "1"), ("x-twice", "2")])
    seen = api.backend.requests[-1].headers
    assert ({name: seen.get(name) for name in traces}, seen.get_all("x-twice")) == (traces, ["1,2"]), (
        "trace headers arrive unchanged, and repeated headers are joined"
    )
    api.backend.respond = lambda request: (
        request.sock.sendall(
            b"HTTP/1.1 103 Early Hints\r\nlink: </a>\r\n\r\nHTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n4\r\nbody\r\n0\r\nx-sum: 1\r\n\r\n"
        )
        or "done"
    )
    with port.connect() as sock:
        sock.sendall(encode_request("/", {"connection": "close"}))
        response = read(sock)
    assert response.startswith(b"HTTP/1.1 200") and b"body" in response and b"x-sum" not in response, (
        "the response has its body, but neither status 103 nor the trailer"
    )


def test_hostile_slow_heads(mesh):
    """The proxy closes connections whose request headers take more than 30 s, and serves other clients meanwhile."""
    agent = mesh.start_agent()
    agent.set_protocol("http")
    agent.add_native("api")
    web = agent.add_service("web", ["api"])
    mesh.wait_for_outcome(web.get_upstream("api"), "api")
    socks = [web.get_upstream("api").connect() for _ in range(100)]
    for sock in socks:
        sock.sendall(b"GET / HTTP/1.1\r\nhost: a\r\nx-a: ")
    assert web.get_upstream("api").count(3) == {"api": 3}, "other clients are served"

    def try_drip(sock):
        with contextlib.suppress(OSError):
            sock.sendall(b"a")
            return not closes_within(sock, 0.01)

    mesh.wait_for_value(
        lambda: sum(1 for sock in socks if try_drip(sock)), 0, "all slow connections are closed", seconds=90
    )
    wait_for_log(mesh, web, "rejected an HTTP request from a client")


def test_rejects_foreign_parts(mesh):
    """A foreign filter in a listener of the user's, and a name that no SNI can hold, are rejected by name.

    Other upstreams keep working.
    """
    agent = mesh.start_agent()
    long = "a" * 64
    hatch = {
        "@type": "type.googleapis.com/envoy.config.listener.v3.Listener",
        "name": "own",
        "address": {"socketAddress": {"address": "127.0.0.1", "portValue": 7001}},
        "filterChains": [
            {
                "filters": [
                    {
                        "name": "mine",
                        "typedConfig": {"@type": "type.googleapis.com/envoy.extensions.filters.network.wasm.v3.Wasm"},
                    }
                ]
            }
        ],
    }
    agent.add_native("api")
    agent.add_native(long)
    web = agent.add_service(
        "web", ["api", long, {"DestinationName": "other", "Config": {"envoy_listener_json": json.dumps(hatch)}}]
    )
    mesh.wait_for_outcome(web.get_upstream("api"), "api")
    wait_for_log(mesh, web, "wasm.v3.Wasm is not implemented")
    wait_for_log(mesh, web, "a label of the SNI has more than 63 characters")
    assert [Target(("127.0.0.1", 7001)).fetch_outcome(), web.get_upstream(long).fetch_outcome()] == [0, 0], (
        "the rejected upstreams serve nothing"
    )


def test_one_identity_each(mesh):
    """A certificate with two URIs is valid for neither a client nor an upstream.

    A connection that was verified for one service serves no other service at that address.
    """
    run_openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", "root.key")
    agent = mesh.start_agent(ca={"private_key": Path("root.key").read_text()})
    agent.set_protocol("http")

    def sign(*names):
        return create_certificate(
            "-".join(names),
            ",".join(f"URI:{agent.build_spiffe_id(name)}" for name in names),
            (agent.save_roots(), os.path.abspath("root.key")),
        )

    api = agent.add_native("api")
    shop = agent.add_native("shop")
    agent.manage(
        "PUT",
        "/v1/agent/service/register",
        {"Name": "bank", "Address": api.address, "Port": api.port, "Connect": {"Native": True}},
    )
    shop.backend.tls = build_tls_context(True, sign("shop", "bank"), agent.save_roots())
    web = agent.add_service("web", ["api", "bank", "shop"])
    mesh.wait_for_outcome(Target(web.public, tls=build_tls_context(pair=sign("api"))), "web")
    assert Target(web.public, tls=build_tls_context(pair=sign("api", "bank"))).fetch_outcome() == 0, (
        "a client certificate with two URIs is rejected"
    )
    mesh.wait_for_outcome(web.get_upstream("api"), "api")
    mesh.wait_for_outcome(web.get_upstream("shop"), 503)
    mesh.wait_for_outcome(web.get_upstream("bank"), 503)
    wait_for_log(mesh, web, f"{agent.build_spiffe_id('api')} instead of {agent.build_spiffe_id('bank')}")
    wait_for_log(mesh, web, f"{agent.build_spiffe_id('bank')} instead of {agent.build_spiffe_id('shop')}")


def test_servers_down(mesh):
    """Sidecars of a client agent keep working while its server is dead, and through the server's restart.

    Then changes arrive again.
    """
    server = mesh.start_agent(persistent=True)
    agent = mesh.start_agent(node_name="client", server=False, retry_join=[server.address], peering={})
    agent.set_intentions("api", {"thief": "deny"})
    api = agent.add_service("api")
    port = agent.add_service("web", ["api"]).get_upstream("api")
    thief = api.call_as("thief")
    mesh.wait_for_outcome(port, "api")
    flow = Flow(port)
    mesh.kill(server)
    mesh.wait_for_value(lambda: agent.get("/v1/catalog/nodes").status, 500, "the agent has no server")
    goal = flow.total + 100
    mesh.wait_until(lambda: flow.total > goal, "100 more requests are made")
    assert thief.fetch_outcome() == 0, "a denied client is still denied"
    server.start()
    server.set_intentions("api", {"other": "deny"})
    mesh.wait_for_outcome(thief, "api", what="a change of the intentions arrives", seconds=90)
    assert set(flow.stop()) == {"api"}, "no request fails"
