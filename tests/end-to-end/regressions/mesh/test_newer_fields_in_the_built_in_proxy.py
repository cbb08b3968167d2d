"""A terminating gateway calls a site by its DNS name, with a wildcard certificate. The built-in proxies obey
DisableAutoHostRewrite and CaseInsensitive.

https://github.com/hashicorp/consul/pull/20802
https://github.com/hashicorp/consul/issues/10853
"""

import http.client
import ssl
import subprocess

import pytest

from harness.agents import CONNECTION_ERRORS, Agent
from harness.files import make_directory
from harness.mesh import GRPC_PORT, register_sidecar, start_proxy, write_config_entry
from harness.waiting import wait_for_value
from harness.web import serve_http


@pytest.mark.full(reason="it starts two built-in proxies")
def test_newer_fields_in_the_built_in_proxy():
    def call_site(path):
        try:
            connection = http.client.HTTPConnection(agent.address, 9000, timeout=10)
            connection.request("GET", path, headers={"Host": "api"})
            return connection.getresponse().read().decode()
        except CONNECTION_ERRORS as failure:
            return repr(failure)

    files, key_flags = make_directory(), "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
    subprocess.run(
        f"openssl req -x509 {key_flags} -subj /CN=root -keyout root.key -out root.pem && openssl req -x509 {key_flags} -subj /CN=site -CA root.pem -CAkey root.key -keyout site.key -out site.pem -addext 'subjectAltName=DNS:*.site.test' -addext basicConstraints=CA:FALSE",
        shell=True,
        cwd=files,
        check=True,
        capture_output=True,
    )
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(f"{files}/site.pem", f"{files}/site.key")
    serve_http(lambda request: (200, f"{request.headers['Host']} {request.path}"), ("127.0.0.1", 8080), tls)

    agent = Agent(config=GRPC_PORT)
    link = {"Name": "site", "CAFile": f"{files}/root.pem", "SNI": "www.site.test"}
    agent.put(
        "/v1/catalog/register",
        {"Node": "outside", "Address": "localhost", "Service": {"Service": "site", "Port": 8080}},
    ).require_ok()
    write_config_entry(agent, "service-defaults", "site", Protocol="http")
    write_config_entry(agent, "terminating-gateway", "exit", Services=[link])
    agent.put(
        "/v1/agent/service/register",
        {"Kind": "terminating-gateway", "Name": "exit", "Address": agent.address, "Port": 8443},
    ).require_ok()
    register_sidecar(
        agent,
        "web",
        [{"DestinationName": "site", "LocalBindAddress": agent.address}],
        proxy={"Config": {"bind_address": agent.address}},
    )
    start_proxy(agent, "-gateway", "terminating", "-proxy-id", "exit")
    start_proxy(agent, "-sidecar-for", "web")
    wait_for_value(lambda: call_site("/"), "localhost /", "the gateway rewrites the Host header")

    write_config_entry(agent, "terminating-gateway", "exit", Services=[{**link, "DisableAutoHostRewrite": True}])
    wait_for_value(lambda: call_site("/"), "api /", "DisableAutoHostRewrite keeps the client's Host header")

    write_config_entry(
        agent,
        "service-router",
        "site",
        Routes=[
            {
                "Match": {"HTTP": {"PathPrefix": "/old/", "CaseInsensitive": True}},
                "Destination": {"PrefixRewrite": "/new/"},
            }
        ],
    )
    wait_for_value(lambda: call_site("/OLD/a"), "api /new/a", "CaseInsensitive matches a path in upper case")
