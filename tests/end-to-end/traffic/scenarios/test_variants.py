"""Settings, applications and failures that the other scenarios leave out."""

from traffic import *
import contextlib

TRACE_FIELDS = (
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


def says(t, service, cause):
    t.until(lambda: cause in t.text(f"{service.id}-sidecar-dc1.log"), f"the log of {service.id} says: {cause}")


def reset(sock):
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


@scenario
def application_of_http_1_0(t):
    "An answer of HTTP/1.0 ends its connection, so the next request does not use it, however late the application closes."
    api = t.agent().service("api", config={"protocol": "http"})

    def answer(request):
        request.sock.sendall(
            b"HTTP/1.0 200 OK\r\nx-who: api\r\ncontent-length: %d\r\n\r\n%s" % (len(request.body), request.body)
        )
        request.sock.recv(1)
        return "close"

    api.backend.answer = answer
    web = api.called_by("web")
    t.until(web.who, "a request is answered", "api")
    with web.connect() as sock:
        bodies = [b"", b"a", noise(100000), b"b"]
        t.equal(
            [exchange(sock, request_bytes("/", {}, "POST", body)).body == body for body in bodies],
            [True] * 4,
            "answers on one connection of the caller",
        )


@scenario
def application_on_unix_socket(t):
    "LocalServiceSocketPath, for tcp and for http."
    agent, path = t.agent(), t.path("api.sock")
    web = agent.service("api", local=path, proxy={"LocalServiceSocketPath": path}).called_by("web")
    t.reaches(web, "api")
    agent.protocol("http")
    t.until(lambda: web.get().headers.get("date"), "the proxy speaks http")
    t.reaches(web, "api")


@scenario
def application_resets(t):
    "A reset of tcp is in the log and the metrics. An answer of http that breaks off is never taken for a whole one."
    agent = t.agent()
    agent.config("service-defaults", "api", Protocol="http")
    store, api = agent.service("store", tcp=echo, start=False), agent.service("api")
    store.start(["-sidecar-for", "store", "-metrics-bind", f"{store.ip}:9102"])
    metrics, web = Target((store.ip, 9102)), store.called_by("web")
    counted = lambda outcome: (
        f'connections_total{{direction="inbound",source="web",destination="store",outcome="{outcome}"}} 1\n'
        in metrics.get("/metrics").body.decode()
    )
    with t.until(web.echoing, "an echo comes") as sock:
        reset(sock)
    t.until(lambda: counted("passed"), "a client's reset is no failure")
    store.backend.tcp = lambda sock: sock.recv(1) and reset(sock)
    t.equal(web.echoing(), None, "a connection that the application resets")
    says(t, store, f"the application at 127.0.0.1:{store.port} has reset the connection")
    t.until(lambda: counted("failed"), "the metrics count it")
    t.equal(
        [metrics.get(page).status for page in ("/ready", "/config")], [200, 404], "the other pages of -metrics-bind"
    )
    t.reaches(api.called_by("web"), "api")
    api.backend.answer = lambda request: reset(request.sock) or "close"
    t.equal(api.called_by("web").who(), 503, "a reset before the answer")
    says(t, api, "closed the connection before its response was complete")
    api.backend.answer = lambda request: (
        request.sock.sendall(b"HTTP/1.1 200 OK\r\n\r\nthe first half") or reset(request.sock) or "close"
    )
    t.check(
        (reply := api.called_by("web").get()).error or reply.status == 503,
        "a reset in an answer without a length",
        reply,
    )


@scenario
def balance_locality(t):
    "PrioritizeByLocality: the caller's zone, then its region, then the others. The policy random spreads within one."
    agent = t.agent()
    agent.protocol("http")
    place = lambda region, zone: {"Locality": {"Region": region, "Zone": zone}}
    instances = {
        id: agent.native("api", id=id, **place(*where))
        for id, where in {"a": ("eu", "1"), "b": ("eu", "1"), "region": ("eu", "2"), "far": ("us", "1")}.items()
    }
    agent.config(
        "service-resolver", "api", PrioritizeByLocality={"Mode": "failover"}, LoadBalancer={"Policy": "random"}
    )
    port = agent.service("web", ["api"], **place("eu", "1")).to("api")
    t.until(port.who, "a request is answered", "a")
    row = [port.who() for _ in range(100)]
    t.shares(collections.Counter(row), {"a": 1, "b": 1}, "the caller's zone")
    t.check(any(len(set(row[n : n + 3])) == 1 for n in range(98)), "they do not take turns")
    for gone, left in [("ab", "region"), (["region"], "far")]:
        [instances[id].health("critical") for id in gone]
        t.reaches(port, left)
    instances["a"].health("passing"), instances["b"].health("passing")
    t.reaches(port, {"a", "b"})


@scenario(needs=["h2"])
def limit_concurrent_requests(t):
    "MaxConcurrentRequests: a third open call gets status 14, and the log says why. A freed place can be used."
    agent = t.agent()
    agent.protocol("grpc")
    agent.config(
        "service-defaults",
        "web",
        Protocol="grpc",
        UpstreamConfig={"Defaults": {"Limits": {"MaxConcurrentRequests": 2}}},
    )
    api, web = agent.native("api"), agent.service("web", ["api"])
    status = lambda: web.to("api").call("/post.Office/Send").grpc
    t.until(status, "a call ends with status 0", "0")
    client = web.to("api").http2()
    [client.start("/post.Office/Hang", GRPC, "POST", frame(b"")) for _ in range(2)]
    t.until(lambda: len(api.backend.seen("/post.Office/Hang")), "two calls are open", 2)
    t.equal(status(), "14", "a third")
    says(t, web, "service api has reached its limit")
    client.sock.close()
    t.until(status, "a call after they have ended", "0")


@scenario(needs=["h2"])
def changes_keep_streams(t):
    "An open stream of gRPC goes on when routes, the settings of its cluster and the intentions change, and when its instance fails its check."
    agent = t.agent()
    agent.protocol("grpc")
    api, _ = agent.service("api"), agent.native("next")
    port = agent.service("web", ["api"]).to("api")
    who = lambda: port.call("/post.Office/Send").who
    agent.config("service-defaults", "api", Protocol="grpc", LocalRequestTimeoutMs=600000)
    agent.config("service-resolver", "api", RequestTimeout="600s")
    t.until(who, "a call is answered", "api")
    client = port.http2()
    reply = client.start("/post.Office/Talk", GRPC, "POST", end=False)

    def goes_on(after):
        goal = reply.body + frame(b"ping")
        client.send(reply.stream, frame(b"ping"))
        t.equal(client.finish(reply, lambda: len(reply.body) >= len(goal)).body, goal, f"the stream after {after}")

    goes_on("its start")
    agent.config("service-resolver", "api", RequestTimeout="600s", ConnectTimeout="9s")
    agent.intentions("api", {"thief": "deny"})
    t.until(lambda: api.called_by("thief").call("/post.Office/Send").grpc, "another caller is denied", "7")
    goes_on("a new cluster and new intentions")
    api.health("critical")
    t.until(who, "the instance gets no new call", None)
    agent.routes("api", ({"PathPrefix": "/"}, {"Service": "next"}))
    t.until(who, "new calls follow a new route", "next")
    goes_on("its cluster is gone")


@scenario
def expose_checks(t):
    "Expose.Checks: the agent's HTTP check passes through a port of the proxy, which serves no other path and no other machine."
    agent = t.agent(advertise_addr="10.77.0.254")  # from which all connections come
    side = Backend("health", ("127.0.0.1", 7001))
    api = agent.service(
        "api",
        proxy={"Expose": {"Checks": True}},
        Check={"CheckID": "alive", "HTTP": "http://127.0.0.1:7001/alive", "Interval": "1s"},
    )
    t.until(lambda: side.seen("/alive")[-1].headers.get("x-request-id"), "a check arrives through the proxy")
    t.until(lambda: agent.api("GET", "/v1/agent/checks")["alive"]["Status"], "it passes", "passing")
    port = Target((api.ip, agent.api("GET", "/v1/agent/checks")["alive"]["ExposedPort"]))
    t.equal(
        [port.who("/alive"), port.who("/"), port.but(source="10.77.9.9").who("/alive")],
        ["health", 404, 0],
        "its path, another one, and another client",
    )
    says(t, api, "matches a connection from 10.77.9.9")


@scenario
def ingress_tls(t):
    "An ingress gateway ends TLS with a leaf for its hosts, and obeys TLSMinVersion. Its own port says whether it is ready, and shows nothing else."
    agent = t.agent()
    agent.protocol("http")
    api = agent.native("api")
    agent.config(
        "ingress-gateway",
        "door",
        TLS={"Enabled": True, "TLSMinVersion": "TLSv1_3"},
        Listeners=[{"Port": 7001, "Protocol": "http", "Services": [{"Name": "api", "Hosts": ["api.town.test"]}]}],
    )
    door = agent.gateway("ingress", "door")
    port = door.port(7001, tls=context(trust=agent.roots(), names=True), sni="api.town.test", host="api.town.test")
    t.reaches(port, "api")
    t.equal(api.backend.requests[-1].headers.get("x-forwarded-proto"), "https", "x-forwarded-proto")
    t.equal(
        [port.but(tls=context(version=ssl.TLSVersion.TLSv1_2)).who(), port.but(tls=None).who()],
        [0, 0],
        "TLS 1.2, and plain text",
    )
    t.equal(
        [door.port(8443).get(page).status for page in ("/ready", "/config", "/metrics")],
        [200, 404, 404],
        "the pages of its own port",
    )


@scenario
def http_passed_and_dropped(t):
    "Trace headers arrive unchanged through two proxies, and repeated fields joined. Status 103 and trailers of HTTP/1.1 are dropped."
    agent, api, port = t.pair("http")
    t.reaches(port, "api")
    traces = {
        name: f"00-{'ab' * 16}-{'cd' * 8}-01" if name == "traceparent" else f"k={len(name)}" for name in TRACE_FIELDS
    }
    port.get("/", [*traces.items(), ("x-twice", "1"), ("x-twice", "2")])
    seen = api.backend.requests[-1].headers
    t.equal(
        ({name: seen.get(name) for name in traces}, seen.all("x-twice")), (traces, ["1,2"]), "fields at the application"
    )
    api.backend.answer = lambda request: (
        request.sock.sendall(
            b"HTTP/1.1 103 Early Hints\r\nlink: </a>\r\n\r\nHTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n4\r\nbody\r\n0\r\nx-sum: 1\r\n\r\n"
        )
        or "done"
    )
    with port.connect() as sock:
        sock.sendall(request_bytes("/", {"connection": "close"}))
        answer = read(sock)
    t.check(answer.startswith(b"HTTP/1.1 200") and b"body" in answer and b"x-sum" not in answer, "the answer", answer)


@scenario
def hostile_slow_heads(t):
    "Requests whose heads arrive a byte a second are ended after 30 s, and others are served meanwhile."
    agent = t.agent()
    agent.protocol("http")
    agent.native("api")
    web = agent.service("web", ["api"])
    t.reaches(web.to("api"), "api")
    socks = [web.to("api").connect() for _ in range(100)]
    [sock.sendall(b"GET / HTTP/1.1\r\nhost: a\r\nx-a: ") for sock in socks]
    t.equal(web.to("api").count(3), {"api": 3}, "other callers")

    def drips(sock):
        with contextlib.suppress(OSError):
            sock.sendall(b"a")
            return not ended(sock, 0.01)

    t.until(lambda: sum(1 for sock in socks if drips(sock)), "all are ended", 0, times=3)
    says(t, web, "rejected an HTTP request from a client")


@scenario
def refuses_foreign_parts(t):
    "A foreign filter in a listener of the user's, and a name that no SNI can hold, are refused by name. Other upstreams go on."
    agent, long = t.agent(), "a" * 64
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
    agent.native("api"), agent.native(long)
    web = agent.service(
        "web", ["api", long, {"DestinationName": "other", "Config": {"envoy_listener_json": json.dumps(hatch)}}]
    )
    t.reaches(web.to("api"), "api")
    says(t, web, "wasm.v3.Wasm is not implemented")
    says(t, web, "a label of the SNI has more than 63 characters")
    t.equal([Target(("127.0.0.1", 7001)).who(), web.to(long).who()], [0, 0], "their ports")


@scenario
def one_identity_each(t):
    "A certificate of the mesh's root with two URIs is neither a caller nor an upstream. A connection that was verified for one service serves no other at that address."
    t.sh("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", "root.key")
    agent = t.agent(ca={"private_key": t.text("root.key")})
    agent.protocol("http")
    signed = lambda *names: t.certificate(
        "-".join(names), ",".join(f"URI:{agent.spiffe(name)}" for name in names), (agent.roots(), t.path("root.key"))
    )
    api, shop = agent.native("api"), agent.native("shop")
    agent.api(
        "PUT",
        "/v1/agent/service/register",
        {"Name": "bank", "Address": api.ip, "Port": api.port, "Connect": {"Native": True}},
    )
    shop.backend.tls = context(True, signed("shop", "bank"), agent.roots())
    web = agent.service("web", ["api", "bank", "shop"])
    t.reaches(Target(web.public, tls=context(pair=signed("api"))), "web")
    t.equal(Target(web.public, tls=context(pair=signed("api", "bank"))).who(), 0, "a caller with two")
    t.reaches(web.to("api"), "api"), t.reaches(web.to("shop"), 503), t.reaches(web.to("bank"), 503)
    says(t, web, f"{agent.spiffe('api')} instead of {agent.spiffe('bank')}")
    says(t, web, f"{agent.spiffe('bank')} instead of {agent.spiffe('shop')}")


@scenario
def servers_down(t):
    "Sidecars of a client agent go on while its server is dead, and through the server's restart. Then changes arrive again."
    server = t.agent(lasting=True)
    agent = t.agent(node_name="client", server=False, retry_join=[server.ip], peering={})
    agent.intentions("api", {"thief": "deny"})
    api, port = agent.service("api"), agent.service("web", ["api"]).to("api")
    thief = api.called_by("thief")
    t.reaches(port, "api")
    flow = Flow(port)
    t.end(server.process)
    t.until(lambda: agent.ask("GET", "/v1/catalog/nodes")[0], "the agent has no server", 500)
    goal = flow.total + 100
    t.until(lambda: flow.total > goal, "100 more requests are made")
    t.equal(thief.who(), 0, "a denied caller stays out")
    server.start()
    server.intentions("api", {"other": "deny"})
    t.reaches(thief, "api", what="a change of the intentions arrives", times=3)
    t.equal(set(flow.stop()), {"api"}, "outcomes")
