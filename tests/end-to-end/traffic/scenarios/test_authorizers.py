"""builtin/ext-authz, from the config entry to the traffic. The unit tests of the proxy have the details of both protocols."""

from traffic import *


def extend(agent, protocol, **config):
    agent.config(
        "service-defaults",
        "api",
        Protocol=protocol,
        EnvoyExtensions=[{"Name": "builtin/ext-authz", "Required": True, "Arguments": {"Config": config}}],
    )


@scenario
def authorizer_over_http(t):
    "A local HTTP service sees the start of the body and names the user. The application gets the whole body. A slow or stopped service denies."
    agent, service = t.agent(), Backend("alice", ("127.0.0.1", 9191))
    service.answer = lambda request: 200 if request.headers.get("authorization") == "right" else 401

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
    api = agent.service("api")
    web, right = api.called_by("web"), {"authorization": "right"}
    t.reaches(web, 401), t.reaches(web, "api", "/", right)
    for size in (10, 300000):
        t.check(
            web.get(f"/{size}", {**right, "x-who": "root"}, "POST", noise(size)).body == noise(size),
            f"the application gets all {size} bytes",
        )
        t.check(service.seen(f"/check/{size}")[0].body == noise(size)[:1000], "the service gets their start")
        t.equal(api.backend.seen(f"/{size}")[0].headers.get("x-who"), "alice", "the user that the application sees")
    service.stop()
    t.reaches(web, 403, "/", right)
    Backend("a service that hangs", ("127.0.0.1", 9191), tcp=read)
    configure("200ms")
    t.until(
        lambda: (
            web.who("/", right, timeout=2) == 403 and "did not respond within 0.2 s" in t.text("api-sidecar-dc1.log")
        ),
        "a service that hangs denies the request",
    )


@scenario(needs=["h2"])
def authorizer_over_grpc(t):
    "A gRPC service in the mesh decides about TCP connections by the client's identity, and then about requests."
    agent = t.agent()

    def check(sock):
        link, bodies = Link(sock, client=False), {}
        while data := sock.recv(65536):
            for event in link.take(data):
                if isinstance(event, h2.events.DataReceived):
                    bodies[event.stream_id] = bodies.get(event.stream_id, b"") + event.data
                elif isinstance(event, h2.events.StreamEnded):
                    code = 0 if agent.spiffe("web").encode() in bodies[event.stream_id] else 7
                    link.send(event.stream_id, [(":status", "200"), ("content-type", "application/grpc")])
                    link.send(event.stream_id, frame(bytes([0x0A, 2, 0x08, code])))  # CheckResponse.status.code
                    link.send(event.stream_id, [("grpc-status", "0")], True)
            link.flush()

    agent.config("service-defaults", "authz", Protocol="grpc")
    authz, api = agent.native("authz", tcp=check), agent.service("api", ["authz"])
    for protocol, denial in {"tcp": 0, "http": 403}.items():
        extend(agent, protocol, GrpcService={"Target": {"Service": {"Name": "authz"}, "Timeout": "20s"}})
        t.reaches(api.called_by("shop"), denial), t.reaches(api.called_by("web"), "api")
    t.equal(set(authz.backend.callers), {agent.spiffe("api")}, "who has called the service")
    extend(agent, "http", GrpcService={"Target": {"Service": {"Name": "not-an-upstream"}}})
    t.reaches(api.called_by("web"), 0, what="a required extension that the agent cannot apply closes the listener")
    extend(agent, "http", GrpcService={"Target": {"Service": {"Name": "authz"}, "Timeout": "20s"}})
    t.reaches(api.called_by("web"), "api", what="the listener opens after the repair", times=2)
    authz.backend.stop()
    t.reaches(api.called_by("web"), 403)
