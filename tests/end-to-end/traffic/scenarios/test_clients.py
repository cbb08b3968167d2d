"""Real clients and servers, and public bug reports about HTTP/1.1. A check names its report: envoy 2929 is issue 2929 of envoyproxy/envoy."""

import collections
import http.client
import os
import re
import socket
import struct
import subprocess
import threading
import time
from functools import partial

import pytest

from harness.files import write_file
from harness.waiting import run_in_background
from traffic.assertions import assert_outcomes
from traffic.commands import run_command
from traffic.wire import Backend, Target, compute_digest, encode_request, exchange, make_noise, read, read_head

pytestmark = pytest.mark.full(reason="CI has time for only a sample of the scenarios")


def run(*command):
    """Returns the exit code and the output of a program."""
    result = subprocess.run(command, capture_output=True, timeout=90)
    return result.returncode, result.stdout


def run_curl(*arguments):
    return run("curl", "-s", "-m", "60", *arguments)


def build_url(target, path="/"):
    return "http://%s:%d%s" % (*target.address, path)


def read_last_words(target):
    """Half-closes a new connection. Returns the first four bytes that arrive, and how the connection ends."""
    with target.connect() as sock:
        sock.shutdown(socket.SHUT_WR)
        data = read(sock, 4)
        try:
            return data, sock.recv(1) or "close"
        except ConnectionResetError:
            return data, "reset"


def start_nginx(mesh, servers):
    directories = "".join(
        f"{kind}_temp_path {os.path.abspath(kind)};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    )
    config = f"daemon off; master_process off; pid nginx.pid; events {{ worker_connections 900; }} http {{ access_log off; {directories} {servers} }}"
    mesh.start_process("nginx", ["nginx", "-p", os.getcwd(), "-e", "stderr", "-c", write_file("nginx.conf", config)])


def test_clients_reported_messages(mesh):
    """nginx with its default settings, and clients that write bytes, call an application that sends unusual responses."""
    agent, api, port = mesh.start_pair("http")
    start_nginx(mesh, f"server {{ listen 127.0.0.1:7000; location / {{ proxy_pass {build_url(port, '')}; }} }}")
    front = Target(("127.0.0.1", 7000))
    mesh.wait_for_outcome(port, "api")
    mesh.wait_for_outcome(front, "api")
    for method in ("POST", "PUT", "PATCH", "DELETE"):
        assert run_curl("-X", method, "-w", "%{http_code}", build_url(front)) == (0, b"200"), (
            f"Kestrel 1234: curl sends {method} without a body through nginx"
        )
    assert (
        front.send_raw(encode_request("/", {"transfer-encoding": "chunked"}, "POST") + b"1\r\na\r\n0\r\n\r\n").body
        == b"a"
    ), "a chunked upload passes nginx"
    assert front.fetch_outcome("/", {}, "POST", b"") == "api", "an empty upload passes nginx"
    for connection, stays_open in {
        "Keep-Alive": True,
        "keep-alive, TE": False,
        "TE, close": False,
        "Upgrade, HTTP2-Settings": False,
    }.items():
        reply = port.send_raw(f"GET / HTTP/1.0\r\nConnection: {connection}\r\n\r\n".encode())
        assert (reply.outcome, reply.headers.get("connection") == "keep-alive") == ("api", stays_open), (
            f"HTTP/1.0 with Connection: {connection} succeeds, and stays open only for a plain Keep-Alive"
        )
    with port.connect() as sock:
        sock.sendall(b"POST / HTTP/1.0\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\na")
        assert read_head(sock)[9:12] == b"200", "envoy 2325: an HTTP/1.0 client gets no interim response"
    with port.connect() as sock:
        sock.sendall(encode_request("/", {"expect": "100-Continue", "content-length": 1}, "PUT"))
        assert (read_head(sock)[9:12], exchange(sock, b"a").body) == (b"100", b"a"), (
            "envoy 2325: an HTTP/1.1 client waits for status 100"
        )
    reply = port.send_raw(
        encode_request("/", {"transfer-encoding": "chunked"}, "POST") + b"1;a=b\r\na\r\n0\r\nx-sum: 1\r\n\r\n"
    )
    assert (reply.status, reply.body) == (200, b"a"), "a chunked upload with an extension and a trailer passes"

    chunked = "transfer-encoding: chunked\r\n"
    chunks = "2\r\nok\r\n0\r\n\r\n"
    plain = "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok"
    for what, response, status, body in [
        (
            "envoy 10566: an offer of h2 with chunks",
            f"HTTP/1.1 200 OK\r\nconnection: upgrade\r\nupgrade: h2\r\n{chunked}\r\n{chunks}",
            200,
            b"ok",
        ),
        ("envoy 9274: status 304 with a body", "HTTP/1.1 304 Same\r\ncontent-length: 2\r\n\r\nok", 304, b""),
        ("envoy 16071: status 304 without a length", "HTTP/1.1 304 Same\r\n\r\n", 304, b""),
        ("envoy 11458: status 204 with chunks", f"HTTP/1.1 204 None\r\n{chunked}\r\n", 204, b""),
        (
            "envoy 9016: a length and chunks",
            f"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n{chunked}\r\n{chunks}",
            502,
            None,
        ),
        ("istio 36711: Transfer-Encoding twice", f"HTTP/1.1 200 OK\r\n{chunked}{chunked}\r\n{chunks}", 502, None),
        ("envoy 18844: status 102 twice", "HTTP/1.1 102 Processing\r\n\r\n" * 2 + plain, 200, b"ok"),
        ("envoy 35263: early hints", "HTTP/1.1 103 Early Hints\r\nlink: </a>\r\n\r\n" + plain, 200, b"ok"),
        ("the same length twice", "HTTP/1.1 200 OK\r\ncontent-length: 2\r\ncontent-length: 02\r\n\r\nok", 200, b"ok"),
        ("no reason phrase, and bare line feeds", "HTTP/1.0 200\ncontent-length: 2\n\nok", 200, b"ok"),
        ("a line break after the body", plain + "\r\n", 200, b"ok"),
        ("90 cookies", "HTTP/1.1 200 OK\r\n" + "set-cookie: a=b\r\n" * 90 + "content-length: 2\r\n\r\nok", 200, b"ok"),
    ]:
        api.backend.respond = lambda request: request.sock.sendall(response.encode()) or "done"
        for client, get in {"HTTP/1.1": port.get, "HTTP/2": port.get_http2, "nginx": front.get}.items():
            reply = get()
            assert (reply.status, reply.error, body and reply.body) == (status, None, body), (
                f"{what}: the {client} client gets status {status}"
            )
    api.backend.respond = lambda request: (
        request.sock.sendall(b"HTTP/1.1 200 OK\r\ncontent-length: 0\r\n" + b"content-type: a/b\r\n" * 2 + b"\r\n")
        or "done"
    )
    assert port.get().headers.get_all("content-type") == ["a/b"] * 2, "envoy 9019: two content types are not joined"

    # The application closes the connection in the middle of a chunked response, after the client has read the first chunk.
    for version in ("1.1", "1.0"):
        has_read = threading.Event()
        api.backend.respond = lambda request: (
            request.sock.sendall(f"HTTP/1.1 200 OK\r\n{chunked}\r\n4\r\nhalf\r\n".encode())
            or has_read.wait()
            and "close"
        )
        with port.connect() as sock, http.client.HTTPResponse(sock) as response:
            sock.sendall(f"GET / HTTP/{version}\r\nhost: a\r\n\r\n".encode())
            response.begin()
            response.read(4)
            has_read.set()
            try:
                outcome = response.read()
            except (ConnectionResetError, http.client.IncompleteRead):
                outcome = "an error"
        assert outcome == "an error", f"an HTTP/{version} client can tell that a response is incomplete"
    api.backend.respond = lambda request: (
        request.sock.sendall(f"HTTP/1.1 200 OK\r\n{chunked}\r\n4\r\nhalf\r\n".encode()) or "close"
    )
    complete = [reply for reply in (front.get() for _ in range(10)) if reply.outcome is None]
    assert len(complete) == 0, "nginx does not pass an incomplete response on as complete"


NODE_SERVER = """
require("http").createServer({ keepAliveTimeout: 0 }, (request, response) => {
    if (request.url == "/echo") return request.pipe(response);
    response.statusCode = request.url == "/rejects" ? 401 : 200;
    response.end("node");
}).listen(7002, "127.0.0.1");
"""

WSGI_APPLICATION = """
def application(environ, start):
    body = environ["wsgi.input"].read() if environ["PATH_INFO"] == "/echo" else b"gunicorn"
    start("401 No" if environ["PATH_INFO"] == "/rejects" else "200 OK", [])
    return [body]
"""


@pytest.mark.timeout(480, func_only=True)
def test_clients_real_programs(mesh):
    """curl, ab, h2load and Python's client call nginx, Node and gunicorn through two sidecars."""
    agent = mesh.start_agent()
    data = make_noise(3 << 20)
    agent.set_protocol("http")
    with open(os.path.abspath("data"), "wb") as file:
        file.write(data)
    write_file("small", "a" * 2000)
    write_file("site_wsgi.py", WSGI_APPLICATION)
    start_nginx(
        mesh,
        f"server {{ listen 127.0.0.1:7001; root {os.getcwd()}; keepalive_requests 50; location = / {{ return 200 nginx; }} }}",
    )
    mesh.start_process("node", ["node", "-e", NODE_SERVER])
    mesh.start_process("gunicorn", ["gunicorn", "-b", "127.0.0.1:7003", "site_wsgi:application"])
    servers = {"nginx": 7001, "node": 7002, "gunicorn": 7003}
    for name, number in servers.items():
        agent.write_config("service-resolver", name, ConnectTimeout="60s", RequestTimeout="90s")
        agent.add_service(
            name,
            proxy={"LocalServicePort": number},
            config={"local_connect_timeout_ms": 60000, "local_request_timeout_ms": 90000},
        )
    web = agent.add_service("web", list(servers))
    nginx, node, gunicorn = map(web.get_upstream, servers)
    for name in servers:
        mesh.wait_for_value(lambda: web.get_upstream(name).get().body, name.encode(), f"{name} is reached")
    for version in ("--http1.0", "--http1.1", "--http2-prior-knowledge"):
        code, body = run_curl(version, "-r", "5-2000000", build_url(nginx, "/data"))
        assert (code, compute_digest(body)) == (0, compute_digest(data[5:2000001])), (
            f"curl {version} downloads a range from nginx"
        )
        for name in ("node", "gunicorn"):
            code, body = run_curl(version, "--data-binary", "@data", build_url(web.get_upstream(name), "/echo"))
            assert (code, compute_digest(body)) == (0, compute_digest(data)), (
                f"envoy 13240: curl {version} gets its upload back from {name}\nSeen: {len(body)} bytes"
            )
    for report, name, path, status in [
        ("envoy 2929", "nginx", "/data", b"413"),
        ("istio 60479", "node", "/rejects", b"401"),
        ("envoy 18213", "gunicorn", "/rejects", b"401"),
        ("istio 25734", "gunicorn", "/", b"200"),
    ]:
        output = run_curl(
            "-F", "file=@data", "-w", "<%{http_code} %{exitcode}>", *[build_url(web.get_upstream(name), path)] * 20
        )[1]
        assert collections.Counter(re.findall(rb"<(\d+ \d+)>", output)) == {status + b" 0": 20}, (
            f"{report}: {name} responds to an upload that it has not read"
        )

    def upload_slowly(address):
        """Python's client reads the response only after it has sent the whole body. A slower host only makes the upload
        longer."""
        link = http.client.HTTPConnection(*address, timeout=60)
        try:
            link.request(
                "POST", "/data", (time.sleep(0.1) or bytes(65536) for _ in range(40)), {"content-length": 40 * 65536}
            )
            return link.getresponse().status
        except OSError as error:
            return error

    direct = run_in_background(partial(upload_slowly, ("127.0.0.1", 7001)))
    assert (upload_slowly(nginx.address), direct.result()) == (413, 413), (
        "envoy 2929: Python's client reads the rejection of a slow upload, with and without sidecars"
    )

    for name, flags in [("nginx", ["-k"]), ("gunicorn", ["-p", "small"])]:
        output = run("ab", "-n", "500", "-c", "20", *flags, build_url(web.get_upstream(name)))[1].decode()
        assert re.search(r"Complete requests: +500\nFailed requests: +0\n", output) and "Non-2xx" not in output, (
            f"ab calls {name} 500 times\nSeen: {output[-900:-500]}"
        )
    for name, path, flags in [
        ("nginx", "/small", ["--h1", "-c", "64"]),
        ("node", "/echo", ["-c", "4", "-m", "16", "-d", "small"]),
    ]:
        output = run("h2load", "-n", "4000", *flags, build_url(web.get_upstream(name), path))[1].decode()
        assert "4000 succeeded" in output and "4000 2xx" in output, (
            f"h2load calls {name} 4,000 times, 64 at a time\nSeen: {re.findall(r'(?:requests|status codes):.*', output)}"
        )


def test_clients_of_an_authorizer(mesh):
    """An HTTP authorization service closes connections that it had kept, or denies a request with a large login page."""

    def authorize(sock):
        head = read_head(sock)
        status, body = (b"401", bytes(int(size[1]))) if (size := re.search(rb" /page/(\d+)", head)) else (b"200", b"")
        closes = b"" if b" /kept " in head else b"connection: close\r\n"
        sock.sendall(
            b"HTTP/1.1 %s Status\r\n%scontent-length: %d\r\n\r\n" % (status, closes, len(body))
            + body * (not head.startswith(b"HEAD"))
        )
        sock.recv(1, socket.MSG_PEEK)

    agent = mesh.start_agent()
    Backend("authorizer", ("127.0.0.1", 9191), tcp=authorize)
    config = {"HttpService": {"Target": {"URI": "127.0.0.1:9191", "Timeout": "20s"}}}
    agent.write_config(
        "service-defaults",
        "api",
        Protocol="http",
        EnvoyExtensions=[{"Name": "builtin/ext-authz", "Required": True, "Arguments": {"Config": config}}],
    )
    web = agent.add_service("api").call_as("web")
    mesh.wait_for_outcome(web, 401, "/page/1")
    mesh.wait_for_outcome(web, "api")
    for host in ("my_service", "my_service:8080", "a.test.", "[::1]:80", "-a.test", "a" * 70 + ".test"):
        assert web.fetch_outcome(host=host) == "api", f"a request for the host {host} is authorized"
    assert_outcomes(
        web,
        [
            ("api", "/a?b={c}|%ff"),
            ("api", "/", {"authorization": "Jos\xe9"}),
            ("api", "/", {}, "HEAD"),
            (401, "/page/10", {}, "HEAD"),
            (401, "/page/0"),
            (401, "/page/200000"),
        ],
    )
    assert web.count(10, "/kept") == {"api": 10}, "a check is resent when the service closes a kept connection"


def test_clients_that_read_slowly(mesh):
    """A client pauses before it reads the end of a response.

    A slower host only makes the pause longer. Redis loads data over TCP.
    """
    agent = mesh.start_agent()
    size = 1 << 20
    agent.write_config("service-defaults", "api", Protocol="http")
    api = agent.add_service("api")
    mesh.start_process("redis", ["redis-server", "--bind", "127.0.0.1", "--port", "7004", "--save", ""])
    agent.add_service("redis", proxy={"LocalServicePort": 7004})
    store = agent.add_service("store")
    web = agent.add_service("web", ["api", "redis", "store"])
    port = web.get_upstream("api")
    start_nginx(
        mesh,
        f"server {{ listen 127.0.0.1:7000 sndbuf=16k; location / {{ proxy_pass {build_url(port, '')}; proxy_buffering off; }} }}",
    )
    front = Target(("127.0.0.1", 7000))
    mesh.wait_for_outcome(port, "api")
    mesh.wait_for_outcome(front, "api")

    def download(target, version, header):
        with target.connect(60) as sock:
            sock.sendall(f"GET / HTTP/{version}\r\nhost: a\r\nx-size: {size}\r\n{header}\r\n".encode())
            read_head(sock)
            time.sleep(4)
            return len(read(sock, size))

    jobs = {
        "HTTP/1.1 with keep-alive": (port, "1.1", ""),
        "HTTP/1.1 with Connection: close": (port, "1.1", "connection: close\r\n"),
        "HTTP/1.0": (port, "1.0", ""),
        "nginx without buffering": (front, "1.1", ""),
    }
    for what, job in {
        what: run_in_background(partial(download, *arguments)) for what, arguments in jobs.items()
    }.items():
        assert job.result() == size, f"a client gets all bytes over {what}"
    code, body = run_curl("--http1.0", "--limit-rate", "200k", "-H", f"x-size: {size}", build_url(port))
    assert (code, len(body)) == (0, size), "curl downloads with HTTP/1.0 at 200 KiB/s"
    api.backend.respond = lambda request: (
        request.sock.sendall(b"HTTP/1.1 101 Go\r\nupgrade: websocket\r\nconnection: upgrade\r\n\r\n" + bytes(size))
        or "close"
    )
    assert download(port, "1.1", "connection: upgrade\r\nupgrade: websocket\r\n") == size, (
        "the client gets all bytes that a WebSocket server sent before it closed"
    )
    with port.connect(60) as sock:
        sock.sendall(encode_request("/", {"connection": "upgrade", "upgrade": "websocket"}))
        read_head(sock)
        time.sleep(4)
        sock.sendall(b"ping")
        assert len(read(sock, size)) == size, (
            "a WebSocket client that sends a ping before it reads still gets all bytes"
        )

    received = []

    def read_websocket_slowly(request):
        request.sock.sendall(b"HTTP/1.1 101 Go\r\nupgrade: websocket\r\nconnection: upgrade\r\n\r\n")
        time.sleep(4)
        return received.append(len(read(request.sock))) or "close"

    api.backend.respond = read_websocket_slowly
    with port.connect(60) as sock:
        sock.sendall(encode_request("/", {"connection": "upgrade", "upgrade": "websocket"}))
        read_head(sock)
        sock.sendall(bytes(size))
    assert mesh.wait_until(lambda: received, "the WebSocket has closed") == [size], (
        "the server gets all bytes that a WebSocket client sent before it closed"
    )

    def crash(sock):
        read(sock)
        sock.sendall(b"half")
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))

    store.backend.tcp = crash
    mesh.wait_for_value(lambda: read_last_words(web.get_upstream("store"))[0], b"half", "the TCP server is reached")
    assert read_last_words(web.get_upstream("store")) == (b"half", "reset"), (
        "a TCP client that has half-closed can tell that the server has reset the connection"
    )

    redis = ["redis-cli", "-p", str(web.get_upstream("redis").address[1])]
    mesh.wait_for_value(lambda: run(*redis, "ping")[1], b"PONG\n", "Redis is reached")
    output = run_command(*redis, "--pipe", input="".join(f"RPUSH list {number:0100}\r\n" for number in range(100_000)))
    assert "errors: 0, replies: 100000" in output, f"redis-cli sends 100,000 commands in a pipeline\nSeen: {output}"
    assert len(run_command(*redis, "lrange", "list", "0", "-1")) == 101 * 100_000, "redis-cli reads all values back"
