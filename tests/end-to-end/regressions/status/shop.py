"""A mesh in which clients call the gateway `edge` over TLS, `edge` calls `web`, and `web` calls `api`."""

import http.client
import itertools
import ssl
import time
from pathlib import Path

from harness import pki
from harness.acl import build_token_header
from harness.agents import CONNECTION_ERRORS
from harness.mesh import register_sidecar, start_proxy, write_config_entry
from harness.waiting import run_in_background, wait_until
from harness.web import serve_http
from regressions.status.calls import set_intention, start_gateway

GATEWAY_PORT, WEB_PORT, API_PORT, UPSTREAM_PORT = 8443, 8001, 8002, 9000


def fetch(connection, path):
    """Returns the status, or None if there is no complete response."""
    try:
        connection.request("GET", path)
        return connection.getresponse().status
    except CONNECTION_ERRORS:
        return None
    finally:
        connection.close()


class Shop:
    """Runs on one client agent. Two of every five requests have the path /checkout. `respond` is the application `api`."""

    def __init__(self, agent, api_protocol):
        self.agent = agent
        self.respond = lambda _: (200, "")
        serve_http(lambda request: self.respond(request), ("127.0.0.1", API_PORT))
        serve_http(self.call_api, ("127.0.0.1", WEB_PORT))
        for name, protocol in (("web", "http"), ("api", api_protocol)):
            write_config_entry(agent, "service-defaults", name, Protocol=protocol)
            set_intention(agent, name, "allow")
        self.api_token = agent.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "api"}]})
        self.register_api(API_PORT)
        start_proxy(agent, "-sidecar-for", "api", "-token", self.api_token["SecretID"])
        self.web_proxy = start_proxy(agent, "-proxy-id", register_sidecar(agent, "web", ["api"], Port=WEB_PORT))
        self.start_edge()

    def call_api(self, request):
        status = fetch(http.client.HTTPConnection("127.0.0.1", UPSTREAM_PORT, timeout=10), request.path)
        return (200 if status == 200 else 502, "")

    def register_api(self, port):
        sidecar = {"Checks": [{"Name": "up", "TTL": "1h", "Status": "passing"}]}
        service = {"Name": "api", "Port": port, "Connect": {"SidecarService": sidecar}}
        self.agent.put("/v1/agent/service/register", service, headers=build_token_header(self.api_token)).require_ok()

    def start_edge(self):
        pki.issue_certificate("root", "root", pki.CA_EXTENSIONS)
        self.install_certificate("shop.test")
        tls = {"Certificates": [{"Kind": "inline-certificate", "Name": "shop"}]}
        listener = {"Name": "public", "Port": GATEWAY_PORT, "Protocol": "http", "TLS": tls}
        write_config_entry(self.agent, "api-gateway", "edge", Listeners=[listener])
        rules = [{"Services": [{"Name": "web"}]}]
        write_config_entry(self.agent, "http-route", "all", Parents=[{"Name": "edge"}], Rules=rules)
        start_gateway(self.agent, "api-gateway", "edge", GATEWAY_PORT)

    def install_certificate(self, host, days=90):
        pem = pki.issue_certificate("shop", host, f"subjectAltName=DNS:{host}", issuer="root", days=days)
        key = Path("shop.key").read_text()
        write_config_entry(self.agent, "inline-certificate", "shop", Certificate=pem, PrivateKey=key)

    def visit(self, path="/", host="shop.test"):
        connection = http.client.HTTPConnection(self.agent.address, GATEWAY_PORT, timeout=12)
        try:
            connection.connect()
            connection.sock = self.trust.wrap_socket(connection.sock, server_hostname=host)
        except CONNECTION_ERRORS:
            connection.close()
            return None
        return fetch(connection, path)

    def start_visits(self):
        """Sends five requests per second. A scanner also fails one handshake per second."""
        self.trust = ssl.create_default_context(cafile="root.pem")
        wait_until(lambda: self.visit() == 200, "a request reaches api through the gateway")

        def run():
            for path in itertools.cycle(["/", "/checkout", "/", "/checkout", "/", None]):
                run_in_background(lambda path=path: self.visit(path) if path else self.visit(host="scanner.test"))
                time.sleep(1 / 6)

        run_in_background(run)
