"""Clients and backends that misbehave. Each time the proxy's memory stays bounded, and other callers are served."""

from traffic import *
import resource

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
# GET / over http, for the host "a", in HPACK.
GET = b"\x82\x84\x86\x01\x01a"


def h2_frame(kind, flags, stream, payload=b""):
    return struct.pack(">I", len(payload))[1:] + struct.pack(">BBI", kind, flags, stream) + payload


def mib(process):
    with open(f"/proc/{process.pid}/status") as status:
        return next(int(line.split()[1]) for line in status if line.startswith("RssAnon")) / 1024


def outbound(t):
    agent = t.agent()
    agent.protocol("http")
    api = agent.native("api")
    web = agent.service("web", ["api"])
    t.reaches(web.to("api"), "api")
    return api, web, web.to("api")


def survives(t, service, port, before, growth):
    t.reaches(port, "api", what="another caller is served")
    t.check(
        mib(service.process) - before < growth,
        f"memory has grown by less than {growth} MiB",
        round(mib(service.process) - before),
    )
    t.check("Unexpected exception" not in t.text(f"{service.id}-sidecar-dc1.log"), "no exception is logged")


@scenario
def hostile_http2_floods(t):
    "Rapid reset, CONTINUATION without end, and floods of settings and pings from a client that reads nothing."
    api, web, port = outbound(t)
    before = mib(web.process)
    floods = {
        "rapid reset": (b"", lambda n: h2_frame(1, 5, 2 * n + 1, GET) + h2_frame(3, 0, 2 * n + 1, b"\0\0\0\x08")),
        "CONTINUATION": (h2_frame(1, 1, 1, GET), lambda n: h2_frame(9, 0, 1, b"\x00\x03x-a\x7e" + b"a" * 126)),
        "settings": (b"", lambda n: h2_frame(4, 0, 0)),
        "pings": (b"", lambda n: h2_frame(6, 0, 0, b"12345678")),
    }
    for what, (first, next_of) in floods.items():
        sent = 0
        with port.connect(2) as sock:
            try:
                sock.sendall(PREFACE + h2_frame(4, 0, 0) + first)
                for sent in range(0, 3_000_000, 1000):
                    sock.sendall(b"".join(next_of(sent + n) for n in range(1000)))
            except OSError:
                pass
        t.check(sent < 2_999_000, f"{what}: the proxy ends the connection or stops reading", sent)
    survives(t, web, port, before, 200)


@scenario
def hostile_slow_sides(t):
    "An endless body for a backend that reads nothing, and an endless answer for a client that reads nothing: the sender stalls."
    api, web, port = outbound(t)
    before, piece = mib(web.process), noise(1 << 20)

    def pushed(sock):
        sock.settimeout(2)
        try:
            for count in range(300):
                sock.sendall(piece)
        except TimeoutError:
            return count

    counts = []
    api.backend.answer = lambda request: (
        request.sock.sendall(b"HTTP/1.1 200 OK\r\n\r\n") or counts.append(pushed(request.sock)) or "close"
    )
    with port.connect() as sock:
        sock.sendall(request_bytes())
        t.check(
            t.until(lambda: counts, "the backend has ended")[0] is not None, "the backend stalls before 300 MiB", counts
        )
    api.backend.answer, api.backend.tcp = None, lambda sock: time.sleep(30)
    with port.connect() as sock:
        sock.sendall(request_bytes("/", {"content-length": 1 << 40}, "POST"))
        t.check(pushed(sock) is not None, "the client stalls before 300 MiB")
    api.backend.tcp = None
    survives(t, web, port, before, 64)


@scenario
def hostile_vanishing_clients(t):
    "Clients leave while they wait, in an upload and in a WebSocket's handshake. Their requests are ended, and the upstream is not blamed."
    api, web, port = outbound(t)
    api.agent.routes(
        "api",
        ({"PathPrefix": "/wait"}, {"NumRetries": 2, "RetryOn": ["reset"]}),
        ({"PathPrefix": "/new"}, {"PrefixRewrite": "/routed"}),
    )
    t.until(lambda: port.get("/new") and api.backend.seen("/routed"), "the route with retries is in force")
    before, backend = mib(web.process), api.backend
    backend.answer = lambda request: request.path == "/wait" and ended(request.sock, 60) and "close"
    requests = [
        request_bytes("/wait"),
        request_bytes("/wait", {"transfer-encoding": "chunked"}, "POST") + b"2\r\na",
        request_bytes("/wait", {"connection": "upgrade", "upgrade": "websocket"}),
    ]
    for _ in range(5):
        goal, socks = len(backend.seen("/wait")) + 30, [port.connect() for _ in range(45)]
        for n, sock in enumerate(socks):
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", n % 2, 0))
            sock.sendall(requests[n % 3])
        t.until(lambda: len(backend.seen("/wait")) >= goal, "the requests without a body have arrived")
        [sock.close() for sock in socks]
    t.until(
        lambda: [r for r in backend.seen("/wait") if r.sock in backend.open],
        "their connections to the upstream are closed",
        [],
    )
    survives(t, web, port, before, 64)
    t.equal(
        [
            line
            for line in t.text("web-sidecar-dc1.log").splitlines()
            if "service api" in line and "no healthy" not in line
        ],
        [],
        "causes that name the upstream",
    )


@scenario
def hostile_refused_streams(t):
    "A call that the upstream has not processed is sent again, and no other; RetryOn refused-stream adds attempts."

    def backend(sock):
        read(sock, len(PREFACE))
        sock.sendall(h2_frame(4, 0, 0) + h2_frame(4, 1, 0))
        while head := read(sock, 9):
            kind, flags, stream = struct.unpack(">BBI", head[3:])
            read(sock, int.from_bytes(head[:3], "big"))
            if kind in (0, 1) and flags & 1:
                sock.sendall(faults.pop()(stream) if faults else h2_frame(1, 5, stream, b"\x88\x00\x05x-who\x03api"))

    agent, faults = t.agent(), []
    agent.protocol("http2")
    agent.native("api", tcp=backend)
    agent.routes("api", ({"PathExact": "/retried"}, {"RetryOn": ["refused-stream"]}))
    port = agent.service("web", ["api"]).to("api")
    t.reaches(port, "api")
    for path, outcome in ("/", 503), ("/retried", "api"):
        faults.extend([lambda n: h2_frame(3, 0, n, struct.pack(">I", 7))] * 4)
        t.equal(port.who(path, {}, "POST", b"parcel"), outcome, f"a POST to {path} that is refused four times")
    for what, outcome, fault in [
        ("REFUSED_STREAM", "api", lambda n: h2_frame(3, 0, n, struct.pack(">I", 7))),
        ("GOAWAY", "api", lambda n: h2_frame(7, 0, 0, struct.pack(">II", n - 2, 0))),
        ("INTERNAL_ERROR", 503, lambda n: h2_frame(3, 0, n, struct.pack(">I", 2))),
    ]:
        faults.append(fault)
        t.equal(port.who("/", {}, "POST", b"parcel"), outcome, f"a POST that meets {what}")


@scenario
def hostile_handshakes(t):
    "Hellos that never end are closed after 10 s, and noise at once."
    agent = t.agent()
    api = agent.service("api")
    web = api.called_by("web")
    t.reaches(web, "api")
    before, socks = mib(api.process), [Target(api.public).connect() for _ in range(200)]
    for n, sock in enumerate(socks):
        sock.sendall([b"", b"\x16", b"\x16\x03\x01\x3f\xff\x01\x00\x3f\xfb", noise(300, n)][n % 4])
    survives(t, api, web, before, 64)
    t.check(all(ended(sock, 30) for sock in socks), "all are closed")
    t.check(t.text("api-sidecar-dc1.log").count("\n") < 50, "the log is short")


@scenario
def hostile_idle_connections(t):
    "10,000 connections that have made no request."
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    api, web, port = outbound(t)
    before, socks = mib(web.process), [port.connect() for _ in range(10000)]
    survives(t, web, port, before, 200)
    t.note("MiB", mib(web.process) - before)
    t.equal(exchange(socks[0], request_bytes()).outcome, "api", "the first of them")


@scenario
def hostile_descriptors(t):
    "With 400 descriptors, connections beyond them are closed, the log says why, and open ones go on."
    agent = t.agent()
    agent.native("api", tcp=echo)
    web = agent.service("web", ["api"], start=False)
    t.options.binary = t.write("limited", f'#!/bin/sh\nulimit -n 400\nexec {t.options.binary} "$@"\n')
    os.chmod(t.options.binary, 0o755)
    web.start()
    port = web.to("api")
    first, socks = t.until(port.echoing, "an echo comes"), [port.echoing() for _ in range(250)]
    t.check(None in socks and echoes(first), "some are closed, and the first goes on", socks.count(None))
    t.check("Raise the limit" in t.text("web-sidecar-dc1.log"), "the log says what to do")
    [sock.close() for sock in socks if sock]
    t.until(port.echoing, "a new connection is served afterwards")


def guarded(t, permissions=()):
    agent = t.agent()
    agent.protocol("http")
    agent.intentions("api", {"thief": "deny", "web": [*permissions, allow(PathPrefix="/")]})
    api = agent.service("api")
    t.reaches(api.called_by("web"), "api")
    return api, api.called_by("web")


@scenario(needs=["h2"])
def hostile_attack_field_values(t):
    "Intentions decide on the value that the application reads."
    api, web = guarded(
        t,
        [
            deny(Header=[{"Name": name, "Exact": value}])
            for name, value in {"x-role": "admin", "cookie": "a=1; b=2", "content-type": "a,b"}.items()
        ],
    )
    for value, status in {" admin": 403, "admin\t": 403, "admin\x0b": 400}.items():
        t.equal(web.get2("/bad", {"x-role": value}).status, status, f"HTTP/2 with {value!r}")
    t.table(
        web,
        [
            (400, "/bad", {"x-role": "\x0cadmin"}),
            (403, "/bad", [("cookie", "a=1"), ("cookie", "b=2")]),
            (403, "/bad", [("content-type", "a"), ("content-type", "b")]),
        ],
    )
    web.get("/port", host="inner:99999999999")
    t.equal(
        [seen.headers.all("host") for seen in api.backend.seen("/port")],
        [["inner:99999999999"]],
        "a host that .NET's client would send as two",
    )
    t.equal(api.backend.seen("/bad"), [], "refused requests at the application")
    t.equal(
        {web.who(host=host) for host in ("my_api", "[::1]:80", "api.test.", "10.0.0.1:1", "-a")},
        {"api"},
        "unusual hosts",
    )


@scenario
def hostile_attack_impossible_answers(t):
    "An application cannot switch to a protocol that was not asked for."
    api, web = guarded(t)
    switch, websocket = (
        b"101 x\r\nconnection: upgrade\r\nupgrade: h2c",
        {"connection": "upgrade", "upgrade": "websocket"},
    )
    for answer, fields in [
        (switch, {}),
        (switch, websocket),
        (b"099 x\r\ncontent-length: 0", {}),
        (b"204 x\r\ncontent-length: 3", {}),
    ]:
        api.backend.answer = lambda request: request.sock.sendall(b"HTTP/1.1 " + answer + b"\r\n\r\n") or "close"
        t.equal(web.who("/", fields), 502, f"{answer} to {fields}")
    t.check("Unexpected exception" not in t.text("api-sidecar-dc1.log"), "no exception is logged")


@scenario(needs=["h2"])
def hostile_attack_compressed_fields(t):
    "A denied caller sends 57 KB of fields in 30 bytes, 6,000 times, and takes no answer."
    import hpack

    api, web = guarded(t)
    before, socks = mib(api.process), [api.called_by("thief").connect() for _ in range(6)]
    fields = [
        (":method", "GET"),
        (":scheme", "https"),
        (":authority", "a"),
        (":path", "/"),
        *[("user-agent", "a" * 3800)] * 15,
    ]
    for sock in socks:
        encoder = hpack.Encoder()
        sock.sendall(PREFACE + h2_frame(4, 0, 0, struct.pack(">HI", 4, 0)))
        for first in range(1, 2000, 200):
            sock.sendall(b"".join(h2_frame(1, 5, first + 2 * n, encoder.encode(fields)) for n in range(100)))
            heads = 0
            while heads < 100:
                frame_head = read(sock, 9)
                read(sock, int.from_bytes(frame_head[:3], "big"))
                heads += frame_head[3] == 1
    survives(t, api, web, before, 300)


@scenario
def hostile_attack_unfinished_handshakes(t):
    "Hellos that announce 30 KB and never end hold no memory: the oldest give way, and a caller is served. One of 130 KB is refused."
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    api, web = guarded(t)
    before, socks = mib(api.process), []
    for n in range(9000):
        socks.append(Target(api.public).connect())
        socks[-1].sendall(
            b"\x16\x03\x01\x00\x30\x01" + (b"\x00\x75\x00" if n % 3 else b"\x01\xff\x00") + b"\x03\x03" + bytes(42)
        )
    t.until(lambda: "too many unfinished handshakes" in t.text("api-sidecar-dc1.log"), "the log has the cause")
    t.check(ended(socks[0], 30) and ended(socks[1], 30), "the long one and the oldest are closed")
    survives(t, api, web, before, 100)
    t.note("MiB", mib(api.process) - before)


@scenario
def hostile_attack_costly_routes(t):
    "The routes of one service cannot take the memory or the time of a shared gateway, and a costly request passes no deny."
    costly, path = "/" + "(.*a.{200})" * 20 + "x", "/" + "ab" * 25000
    api, web = guarded(t, [deny(PathRegex=costly)])
    t.equal(web.who(path + "x"), 403, "a deny that is cut short")
    t.equal(web.who(path), 403, "also where it would not have matched")
    agent, copies = api.agent, {"Set": {"x-b": "%REQ(x-a)%" * 40, "x-c": "%REQ(x-b)%" * 40}}
    agent.native("evil")
    agent.routes(
        "evil",
        ({"PathExact": "/request"}, {"RequestHeaders": copies}),
        ({"PathExact": "/answer"}, {"ResponseHeaders": copies}),
        ({"PathExact": "/many"}, {"RequestHeaders": {"Set": {"x-b": "%REQ(x-a):0%" * 101}}}),
        ({"PathRegex": costly}, {"Service": "evil"}),
    )
    agent.config(
        "ingress-gateway",
        "door",
        Listeners=[{"Port": 7001, "Protocol": "http", "Services": [{"Name": "evil", "Hosts": ["evil"]}]}],
    )
    port = agent.gateway("ingress", "door").port(7001, host="evil")
    t.reaches(port, "evil", "/request", {"x-a": "a"})
    t.table(
        port,
        [(500, "/request", {"x-a": "a" * 100}), (502, "/answer", {"x-a": "a" * 5000}), (500, "/many"), (400, path)],
    )


@scenario
def hostile_attack_log_lines(t):
    "A line break in an SNI begins no line of an access log."
    agent = t.agent()
    agent.protocol(
        "tcp",
        AccessLogs={
            "Enabled": True,
            "Type": "file",
            "Path": t.path("access"),
            "TextFormat": "<%REQUESTED_SERVER_NAME%>\n",
        },
    )
    agent.outside("bank")
    agent.config("terminating-gateway", "exit", Services=[{"Name": "bank"}])
    port = agent.gateway("terminating", "exit").port(8443, tls=context(), sni="a\nforged")
    t.until(lambda: port.who() or "forged" in t.text("access"), "the connection is logged")
    t.check("<a forged>" in t.text("access"), "in one line", t.text("access"))


@scenario
def hostile_idle_after_bulk(t):
    "400 TCP connections that fall silent after a large message keep no buffer of the relay, which would take 50 MiB."
    agent = t.agent()
    agent.native("store", tcp=echo)
    web = agent.service("web", ["store"])
    t.until(web.to("store").echoing, "an echo comes")
    socks, message = [web.to("store").echoing() for _ in range(400)], noise(60_000)
    before = mib(web.process)
    t.check(all(echoes(sock, message) for sock in socks), "each has a large echo")
    t.check(mib(web.process) - before < 50, "memory has grown by less than 50 MiB", round(mib(web.process) - before))
