"""How the built-in proxy treats connections where Envoy's defaults, or .NET's, would fail users of Consul's own proxy."""

from traffic import *
import contextlib
import glob
import queue
import re
import resource


def length_of(head):
    return int((re.search(rb"(?i)\ncontent-length: (\d+)", head) or [0, 0])[1])


@scenario
def connections_full_duplex(t):
    "An HTTP/1.1 application responds while it reads, rejects an upload and keeps the connection, or accepts an upload before it reads it."
    accepted = []

    def application(sock):
        while head := head_of(sock):
            left = length_of(head)
            if b" /rejects " in head:
                sock.sendall(b"HTTP/1.1 401 No\r\ncontent-length: 0\r\n\r\n")
                return time.sleep(30)
            if b" /accepts " in head:
                sock.sendall(b"HTTP/1.1 202 Later\r\ncontent-length: 0\r\n\r\n")
                return accepted.append(digest(read(sock, left)))
            sock.sendall(b"HTTP/1.1 200 OK\r\nx-who: api\r\ncontent-length: %d\r\n\r\n" % left)
            while left and (data := sock.recv(min(left, 65536))):
                left -= len(data)
                sock.sendall(data)

    agent, api, port = t.pair("http", tcp=application)
    t.reaches(port, "api")
    data = noise(32 << 20)

    def upload(sock, path):
        sending = background(sock.sendall, request_bytes(path, {}, "POST", data))
        return exchange(sock, b""), sending

    with port.connect(60) as sock:
        t.equal(digest(upload(sock, "/")[0].body), digest(data), "32 MiB come back as they are sent")
    with port.connect(60) as sock:
        t.equal(upload(sock, "/rejects")[0].status, 401, "a rejection")
    with port.connect(60) as sock:
        t.equal(upload(sock, "/accepts")[0].status, 202, "an early acceptance")
        t.until(lambda: accepted, "the whole upload follows it", [digest(data)])
    with port.connect() as sock:
        sock.sendall(request_bytes("/", {"content-length": 4}, "POST"))
        t.check(head_of(sock).startswith(b"HTTP/1.1 200"), "the headers arrive before any byte of the upload")
        t.check(echoes(sock, b"ab") and echoes(sock, b"cd"), "both directions move piece by piece")


@scenario(needs=["h2"])
def connections_http2_requests(t):
    "An HTTP/2 request may name a Unix socket as its host, but may not have Transfer-Encoding. A WebSocket crosses the HTTP versions."
    agent, api, port = t.pair("http")
    t.reaches(port, "api")
    for authority in ("run%2Fstore.sock", "/run/store.sock"):
        reply = port.but(host=authority).get2("/socket")
        t.equal((reply.outcome, api.backend.requests[-1].headers.get("host")), ("api", "localhost"), authority)
    t.equal(
        (port.get2("/chunks", {"transfer-encoding": "chunked"}).status, api.backend.seen("/chunks")),
        (400, []),
        "Transfer-Encoding",
    )

    def upgrade(request):
        request.sock.sendall(
            b"HTTP/1.1 101 Go\r\nupgrade: websocket\r\nconnection: upgrade\r\nsec-websocket-accept: a\r\n\r\n"
        )
        return echo(request.sock) or "close"

    api.backend.answer, client = upgrade, port.http2()
    reply = client.start("/chat", [(":protocol", "websocket"), ("sec-websocket-version", "13")], "CONNECT", end=False)
    t.equal(client.finish(reply, lambda: reply.status).status, 200, "an extended CONNECT")
    client.send(reply.stream, b"ping")
    t.equal(client.finish(reply, lambda: reply.body).body, b"ping", "bytes go both ways")
    t.equal(len(api.backend.requests[-1].headers.get("sec-websocket-key")), 24, "the key that HTTP/1.1 requires")
    agent.protocol("http")
    agent.routes("api", ({"Header": [{"Name": "upgrade", "Exact": "websocket"}]}, {"Service": "absent"}))

    def upgrades():
        client = port.http2()
        with client.sock:
            reply = client.start("/chat", [(":protocol", "websocket")], "CONNECT", end=False)
            return client.finish(reply, lambda: reply.status).status

    t.until(upgrades, "a rule on the header Upgrade applies to an extended CONNECT", 503)


@scenario
def connections_last_words(t):
    "A TCP server sends an error and closes while the client is still uploading. The client reads the error every time."

    def reject(sock):
        sock.recv(1)
        sock.sendall(b"too large")

    agent, api, port = t.pair(tcp=reject)

    def upload(size):
        with port.connect() as sock:
            with contextlib.suppress(OSError):
                sock.sendall(bytes(size))
            return read(sock)

    t.until(lambda: upload(1), "the server is reached", b"too large")
    t.equal(collections.Counter(upload(3 << 20) for _ in range(30)), {b"too large": 30}, "what the client reads")
    with port.connect() as sock:

        def endless():
            with contextlib.suppress(ConnectionError):
                while True:
                    sock.sendall(bytes(65536))
            return True

        t.check(endless(), "an endless upload is reset")


@scenario
def connections_closed_while_idle(t):
    "A server closes a kept connection without reading the next request. A GET is resent, with and without TLS, and a POST is not."

    def once(sock):
        if head_of(sock):
            sock.sendall(b"HTTP/1.1 200 OK\r\nx-who: once\r\ncontent-length: 0\r\n\r\n")
            socket.socket.recv(sock, 1, socket.MSG_PEEK)

    agent = t.agent()
    agent.protocol("http")
    agent.service("api", tcp=once), agent.native("native", tcp=once)
    web = agent.service("web", ["api", "native"])
    for name in ("api", "native"):
        t.reaches(web.to(name), "once")
        with web.to(name).connect() as sock:
            t.equal({exchange(sock, request_bytes()).outcome for _ in range(10)}, {"once"}, f"GET requests to {name}")
            t.check(
                503 in [exchange(sock, request_bytes(method="POST")).outcome for _ in range(10)],
                f"POST requests to {name}",
            )


@scenario
def connections_beyond_1024(t):
    "An upstream can have 1,100 connections, and each of them has TCP keep-alive at both ends."
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    agent, api, port = t.pair(tcp=echo)
    socks = [t.until(port.echoing, "an echo comes"), *(port.echoing() for _ in range(1099))]
    t.equal(socks.count(None), 0, "connections that were closed")
    for side in ("dport", "sport"):
        probed = lambda: t.sh("ss", "-Htno", "state", "established", side, str(api.public[1])).count("keepalive")
        t.until(lambda: probed() >= 1100, f"the sockets with that {side} are probed")


@scenario
def connections_quiet_for_an_hour(t):
    "A TCP connection that is quiet for more than an hour stays open. The proxy's clock runs 120 times as fast."
    library = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    t.check(library, "libfaketime is installed")
    agent = t.agent()
    agent.config("service-resolver", "store", ConnectTimeout="1h")
    agent.native("store", tcp=echo)
    web = agent.service("web", ["store"], start=False)
    t.options.binary = t.write(
        "fast", f'#!/bin/sh\nLD_PRELOAD={library[0]} FAKETIME="+0 x120" exec {t.options.binary} "$@"\n'
    )
    os.chmod(t.options.binary, 0o755)
    web.start()
    sock = t.until(web.to("store").echoing, "an echo comes")
    t.check(not ended(sock, 34) and echoes(sock), "the connection works after 68 minutes")


@scenario
def connections_retry_during_an_upload(t):
    "An upstream asks for a retry just as the upload outgrows the retry buffer. A second attempt has the whole body, or there is none."
    first, lengths, sent = queue.Queue(), [], b"a" * (1 << 20)

    def application(sock):
        head, length = head_of(sock), 0
        file = sock.makefile("rb")
        while b"chunked" in head and (size := int(file.readline(), 16)):
            length += len(file.read(size + 2)) - 2
            if length == len(sent) and expects_first.acquire(blocking=False):
                return first.put(sock) or read(sock)
        if b"chunked" in head:
            file.readline(), lengths.append(length)
        sock.sendall(b"HTTP/1.1 200 OK\r\nx-who: api\r\nconnection: close\r\ncontent-length: 0\r\n\r\n")

    agent, expects_first = t.agent(), threading.Semaphore(0)
    agent.protocol("http")
    agent.routes("api", ({"PathPrefix": "/"}, {"NumRetries": 1, "RetryOnStatusCodes": [409]}))
    agent.native("api", tcp=application)
    port = agent.service("web", ["api"]).to("api")
    t.reaches(port, "api")
    for round in range(30):
        expects_first.release()
        with port.connect() as sock, contextlib.suppress(OSError):
            sock.sendall(request_bytes("/", {"transfer-encoding": "chunked"}, "POST") + b"100000\r\n" + sent + b"\r\n")
            upstream = first.get(timeout=60)
            steps = [(sock, b"4\r\nTAIL\r\n"), (upstream, b"HTTP/1.1 409 Again\r\ncontent-length: 0\r\n\r\n")]
            for side, data in steps[:: 1 if round % 2 else -1]:
                side.sendall(data)
            time.sleep(0.02)
            exchange(sock, b"3\r\nEND\r\n0\r\n\r\n")
    t.equal(set(lengths), {len(sent) + 7}, "the lengths of the retried bodies")
