"""Bug: each feature that sends HTTP requests had its own mix of Go's rules and .NET's defaults."""

import gzip
import os
import socketserver
import ssl

import h2.config
import h2.connection
import h2.errors
import h2.events
import pytest

from harness.agents import Agent
from harness.hosts import run_ip
from harness.pki import CA_EXTENSIONS, issue_certificate
from harness.waiting import happens_within, run_in_background, wait_until
from harness.web import ThreadedServer, serve_http
from regressions.host.http_clients import ADDRESS, CLIENTS, HTTPS_CLIENTS, start_check, start_webhook

CHECKS = {"check", "external-check"}
API_CLIENTS = {"cli", "template-consul", "template-vault", "template-nomad", "registrator-consul", "envoy-admin"}
AWS_CLIENTS = {"aws-join", "s3", "aws-auth-method", "aws-login", "aws-web-identity", "aws-metadata"}
# DOCKER_HOST names only a host and a port.
DOCKER_CLIENTS = {"docker-check", "registrator-docker"}
HAVE_OWN_AUTHORIZATION = {"kubernetes-login", "kubernetes-join", "oidc-token", *AWS_CLIENTS}
STAY_ON_THEIR_SERVER = {"vault-ca", "kubernetes-login", "oidc-token", "metrics-proxy", *AWS_CLIENTS, *API_CLIENTS}
STAY_ON_THEIR_SERVER -= {"template-vault", "aws-join"}

SLOW = pytest.mark.full("each feature starts its own process")


def for_each(clients):
    rows = [pytest.param(it, marks=() if it in ("check", "webhook", "cli", "s3") else SLOW) for it in clients]
    return pytest.mark.parametrize("name", rows)


@pytest.fixture(autouse=True)
def remote_address(sandbox):
    run_ip(f"address add {ADDRESS}/32 dev lo")


def record_requests(port, respond, tls=None):
    """Starts a server, and returns its requests as (target, headers, client's port)."""
    requests = []

    def record(request):
        requests.append((request.path, request.headers, request.client_address[1]))
        return respond(request.path)

    serve_http(record, ("0.0.0.0", port), tls)
    return requests


def record_http2_requests(port, tls, demands_http1=False):
    """Starts a server that speaks only HTTP/2, or only demands HTTP/1.1 with it, and returns the headers of its requests."""
    requests = []

    class Connection(socketserver.BaseRequestHandler):
        def handle(self):
            peer = h2.connection.H2Connection(h2.config.H2Configuration(client_side=False, header_encoding="utf-8"))
            peer.initiate_connection()
            with tls.wrap_socket(self.request, server_side=True) as stream:
                if demands_http1 and stream.selected_alpn_protocol() != "h2":
                    stream.recv(65536)
                    stream.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
                    return
                assert stream.selected_alpn_protocol() == "h2", "the client offers HTTP/2"
                while data := stream.recv(65536):
                    for event in peer.receive_data(data):
                        if isinstance(event, h2.events.RequestReceived):
                            requests.append(dict(event.headers))
                            if demands_http1:
                                peer.reset_stream(event.stream_id, h2.errors.ErrorCodes.HTTP_1_1_REQUIRED)
                                continue
                            peer.send_headers(event.stream_id, [(":status", "200")], end_stream=True)
                    stream.sendall(peer.data_to_send())

    run_in_background(ThreadedServer((ADDRESS, port), Connection).serve_forever)
    return requests


@pytest.fixture
def trust(sandbox):
    """Issues the servers' certificate, and returns the environment variables of a client that trusts it."""
    issue_certificate("root", "root", CA_EXTENSIONS)
    issue_certificate("server", "server", f"subjectAltName=IP:{ADDRESS}", "root")
    return {"SSL_CERT_FILE": os.path.abspath("root.pem")}


def create_tls(*protocols):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("server.pem", "server.key")
    context.set_alpn_protocols(protocols)
    return context


@for_each(CLIENTS)
def test_url_proxy_and_redirect(name):
    """One server is also the proxy, which gets absolute URLs. It redirects each request to another host."""
    redirected = record_requests(82, lambda _: (404, ""))
    requests = record_requests(81, lambda _: (307, "", ("Location", "http://127.0.0.1:82/")))
    user = "" if name in HAVE_OWN_AUTHORIZATION | DOCKER_CLIENTS else "u:p%40ss@"
    # The SDKs of AWS, Azure and OpenTelemetry normalize their endpoints.
    path = "/prefix" if name in {*AWS_CLIENTS, "azure-join", "trace-export", "proxy-traces"} else "/a/../%7e%41"
    if name in DOCKER_CLIENTS:
        path = "/"
    process = CLIENTS[name](f"http://{user}{ADDRESS}:81{path}", {"HTTP_PROXY": "127.0.0.1:81"})

    target, headers, _ = wait_until(lambda: requests, "the request arrives")[0]
    assert target.startswith(path if name in CHECKS | DOCKER_CLIENTS else f"http://{ADDRESS}:81{path}")
    assert not user or headers["Authorization"] == "Basic dTpwQHNz"
    # An external check may not reach the other host.
    if name in STAY_ON_THEIR_SERVER or name == "external-check":
        assert not happens_within(lambda: redirected, seconds=1), "the other host gets no request"
    else:
        _, headers, _ = wait_until(lambda: redirected, "the redirect is followed")[0]
        assert "Authorization" not in headers
    assert "p%40ss" not in process.read_log()


@for_each(HTTPS_CLIENTS)
def test_https_version_and_excluded_proxy(name, trust):
    tls = create_tls("h2", "http/1.1")
    requests = (
        record_requests(443, lambda _: (404, ""), tls)
        if name in {*API_CLIENTS, *DOCKER_CLIENTS, "metrics-proxy"}
        else record_http2_requests(443, tls)
    )
    env = {**trust, "https_proxy": "http://[bad", "no_proxy": "192.0.2.0/24"}
    CLIENTS[name](f"https://{ADDRESS}", {**env, "DOTNET_SYSTEM_NET_HTTP_SOCKETSHTTPHANDLER_HTTP2SUPPORT": "0"})
    wait_until(lambda: requests, "the request arrives")


@pytest.mark.parametrize("start", [start_check, start_webhook])
def test_configured_headers_survive_redirects_over_new_connections(start, trust):
    """The redirects lead to another port, to the same server again, and then to HTTP/2."""
    tls = create_tls("http/1.1")
    locations = {"/1": f"https://{ADDRESS}:80/2", "/2": "/3", "/3": f"https://{ADDRESS}:444/"}

    def redirect(path):
        return 307, "", ("Location", locations[path]), ("Set-Cookie", "session=1")

    first, second = record_requests(443, redirect, tls), record_requests(80, redirect, tls)
    last = record_http2_requests(444, create_tls("h2"))
    start(f"https://{ADDRESS}/1", trust, header={"Authorization": ["x"], "Host": ["other"], "X-List": ["one", "zwölf"]})

    wait_until(lambda: last, "all redirects are followed")
    assert (last[0]["authorization"], last[0]["x-list"]) == ("x", "one, zwölf")
    assert first[0][1]["Host"] == ("other" if start is start_check else ADDRESS)
    assert second[0][2] != second[1][2], "no connection is reused, although the server keeps it open"
    for _, headers, _ in first + second:
        assert [it.encode("latin-1").decode() for it in headers.get_all("X-List")] == ["one", "zwölf"]
        assert (headers["Connection"], headers["Cookie"]) == ("close", None)


def test_webhook_does_not_leave_tls(trust):
    plain = record_requests(80, lambda _: (200, ""))
    record_requests(443, lambda _: (307, "", ("Location", f"http://{ADDRESS}/")), create_tls("http/1.1"))
    agent = start_webhook(f"https://{ADDRESS}/", trust)
    wait_until(lambda: "HTTP status 307" in agent.read_log(), "the handler fails")
    assert not plain, "nothing is sent in clear text"


@pytest.mark.parametrize("header", [{}, {"Keep-Alive": ["5"]}])
def test_check_uses_http1_where_it_must(trust, header):
    attempts = record_http2_requests(443, create_tls("h2", "http/1.1"), demands_http1=True)
    agent = start_check(f"https://{ADDRESS}/", trust, header=header)
    wait_until(lambda: agent.get("/v1/agent/checks").json["http"]["Status"] == "passing", "the check passes")
    assert bool(attempts) != bool(header), "a header that HTTP/2 forbids selects HTTP/1.1 at once"


def test_check_decodes_gzip_and_passes_with_a_damaged_body():
    bodies = {"/valid": gzip.compress(b"fine"), "/damaged": b"this is not gzip"}
    record_requests(80, lambda path: (200, bodies[path], ("Content-Encoding", "gzip")))
    checks = [{"name": it[1:], "http": f"http://{ADDRESS}{it}", "interval": "1s"} for it in bodies]
    agent = Agent(config={"checks": checks})
    wait_until(
        lambda: all(it["Status"] == "passing" for it in agent.get("/v1/agent/checks").json.values()), "both pass"
    )
    assert agent.get("/v1/agent/checks").json["valid"]["Output"].endswith("Output: fine")


@pytest.mark.parametrize(
    ("env", "error"),
    [
        ({"HTTP_PROXY": "http://[bad"}, "HTTP_PROXY is not a valid URL"),
        ({"CONSUL_HTTP_TOKEN": "a\r\nX-Injected: b"}, 'invalid header field value for "X-Consul-Token"'),
    ],
)
def test_invalid_variable_fails_the_request(env, error):
    requests = record_requests(80, lambda _: (404, ""))
    assert error in Agent(start=False).run_cli("kv", "get", f"-http-addr={ADDRESS}:80", "key", env=env).err
    assert not requests


def test_command_reaches_the_agent_at_the_ipv6_wildcard():
    agent = Agent(config={"addresses": {"http": "::"}})
    assert agent.node in agent.run_cli("members", "-http-addr=[::]:8500").out
