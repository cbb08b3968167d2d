"""builtin/ext-authz, from the config entry to the traffic. The unit tests of the proxy have the details of both protocols."""

import h2.events

from harness.http2 import encode_message
from traffic.wire import Backend, Link, compute_digest, make_noise, read


def extend(agent, protocol, **config):
    agent.write_config(
        "service-defaults",
        "api",
        Protocol=protocol,
        EnvoyExtensions=[{"Name": "builtin/ext-authz", "Required": True, "Arguments": {"Config": config}}],
    )


def test_authorizer_over_http(mesh):
    """A local HTTP service sees the start of the body and names the user.

    The application gets the whole body. A slow or stopped service denies.
    """
    agent = mesh.start_agent()
    service = Backend("alice", ("127.0.0.1", 9191))
    service.respond = lambda request: 200 if request.headers.get("authorization") == "right" else 401

    def configure(timeout):
        extend(
            agent,
            "http",
            WithRequestBody={"MaxRequestBytes": 1000, "AllowPartialMessage": True},
            HttpService={
                "Target": {"URI": "127.0.0.1:9191", "Timeout": timeout},
                "PathPrefix": "/check",
                "AuthorizationRequest": {"AllowedHeaders": [{"Exact": "x-delay"}]},
                "AuthorizationResponse": {"AllowedUpstreamHeaders": [{"Exact": "x-who"}]},
            },
        )

    configure("20s")
    api = agent.add_service("api")
    web = api.call_as("web")
    right = {"authorization": "right"}
    mesh.wait_for_outcome(web, 401)
    mesh.wait_for_outcome(web, "api", "/", right)
    for size in (10, 300000):
        reply = web.get(f"/{size}", {**right, "x-who": "root"}, "POST", make_noise(size))
        assert compute_digest(reply.body) == compute_digest(make_noise(size)), f"the application gets all {size} bytes"
        assert service.find_requests(f"/check/{size}")[0].body == make_noise(size)[:1000], (
            "the authorizer gets the start of the body"
        )
        assert api.backend.find_requests(f"/{size}")[0].headers.get("x-who") == "alice", (
            "the application sees the user that the authorizer named"
        )
    service.stop()
    mesh.wait_for_outcome(web, 403, "/", right)
    Backend("a service that hangs", ("127.0.0.1", 9191), tcp=read)
    configure("200ms")
    mesh.wait_until(
        lambda: (
            web.fetch_outcome("/", right, timeout=2) == 403 and "did not respond within 0.2 s" in api.process.read_log()
        ),
        "a service that hangs denies the request",
    )


def test_authorizer_over_grpc(mesh):
    """A gRPC service in the mesh decides about TCP connections by the client's identity, and then about requests."""
    agent = mesh.start_agent()

    def check(sock):
        link, bodies = Link(sock, client=False), {}
        while data := sock.recv(65536):
            for event in link.take(data):
                if isinstance(event, h2.events.DataReceived):
                    bodies[event.stream_id] = bodies.get(event.stream_id, b"") + event.data
                elif isinstance(event, h2.events.StreamEnded):
                    code = 0 if agent.build_spiffe_id("web").encode() in bodies[event.stream_id] else 7
                    link.send(event.stream_id, [(":status", "200"), ("content-type", "application/grpc")])
                    link.send(
                        event.stream_id, encode_message(bytes([0x0A, 2, 0x08, code]))
                    )  # CheckResponse.status.code
                    link.send(event.stream_id, [("grpc-status", "0")], True)
            link.flush()

    agent.write_config("service-defaults", "authz", Protocol="grpc")
    authz = agent.add_native("authz", tcp=check)
    api = agent.add_service("api", ["authz"])
    for protocol, denial in {"tcp": 0, "http": 403}.items():
        extend(agent, protocol, GrpcService={"Target": {"Service": {"Name": "authz"}, "Timeout": "20s"}})
        mesh.wait_for_outcome(api.call_as("shop"), denial)
        mesh.wait_for_outcome(api.call_as("web"), "api")
    assert set(authz.backend.callers) == {agent.build_spiffe_id("api")}, "the authorizer sees the identity of api"
    extend(agent, "http", GrpcService={"Target": {"Service": {"Name": "not-an-upstream"}}})
    mesh.wait_for_outcome(
        api.call_as("web"), 403, what="a required extension that the agent cannot apply denies the requests"
    )
    extend(agent, "http", GrpcService={"Target": {"Service": {"Name": "authz"}, "Timeout": "20s"}})
    mesh.wait_for_outcome(api.call_as("web"), "api", what="requests pass after the repair", seconds=60)
    authz.backend.stop()
    mesh.wait_for_outcome(api.call_as("web"), 403)
