"""An API gateway has not started, lacks a permission, finds its port in use, serves an expired certificate, and
finally stops.

Expected: `status` and `troubleshoot call` name the gateway and the cause, until each fault is repaired.
"""

import re
import socket
from pathlib import Path

import pytest

from harness.acl import build_token_header
from harness.mesh import start_proxy
from harness.pki import issue_certificate
from harness.waiting import wait_until
from regressions.status.findings import start_single_server, wait_for_status, wait_until_cleared


@pytest.mark.full(reason="a gateway has 20 seconds to connect")
def test_gateway_serves_no_client():
    agent = start_single_server()

    def write_entry(kind, name, **fields):
        agent.manage("PUT", "/v1/config", {"Kind": kind, "Name": name, **fields})

    def write_certificate(name, days):
        pem = issue_certificate(name, f"{name}.test", f"subjectAltName=DNS:{name}.test", days=days)
        write_entry("inline-certificate", name, Certificate=pem, PrivateKey=Path(f"{name}.key").read_text())

    def wait_for_report(pattern, what):
        wait_for_status(agent, 3, pattern, f"status reports {what}")
        got = agent.run_cli("troubleshoot", "call", "edge", "api").out
        assert re.search(pattern, got, re.S), f"troubleshoot call reports {what}"

    names = ("blog", "shop", "wiki")
    for name in names:
        write_certificate(name, days=90)
    tls = {"Certificates": [{"Kind": "inline-certificate", "Name": name} for name in names]}
    write_entry("service-defaults", "api", Protocol="http")
    write_entry("api-gateway", "edge", Listeners=[{"Name": "public", "Port": 9443, "Protocol": "http", "TLS": tls}])
    write_entry("http-route", "all", Parents=[{"Name": "edge"}], Rules=[{"Services": [{"Name": "api"}]}])
    token = agent.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "edge"}]})
    agent.put(
        "/v1/agent/service/register",
        {"Kind": "api-gateway", "Name": "edge", "Port": 8443},
        headers=build_token_header(token),
    )
    wait_for_report("CRITICAL  edge: The gateway has stopped", "a gateway that has never started")

    proxy = start_proxy(agent, "-gateway", "api", "-register", "-service", "edge", "-token", token["SecretID"])
    wait_until_cleared(agent, "gateway-down", "the gateway has started")
    wait_for_report("edge: The gateway has no listener.*mesh:read", "the missing permission")
    squatter = socket.create_server(("0.0.0.0", 9443))
    template = {"TemplateName": "builtin/api-gateway", "TemplateVariables": {"Name": "edge"}}
    agent.manage("PUT", f"/v1/acl/token/{token['AccessorID']}", {"TemplatedPolicies": [template]})
    wait_for_report("cannot listen on .*9443: Address already in use", "the port that is in use")
    squatter.close()
    wait_until(lambda: socket.socket().connect_ex((agent.address, 9443)) == 0, "the advised policy opens the port")
    wait_until_cleared(agent, "gateway-no-listener", "the gateway listens")

    write_certificate("shop", days=0)
    wait_for_report("edge: A certificate .* shop expired at 20", "the expired certificate")
    write_certificate("shop", days=90)
    wait_until_cleared(agent, "gateway-certificate", "the certificate is replaced")

    proxy.stop()
    wait_for_report("CRITICAL  edge: The gateway has stopped", "the stopped gateway")
    agent.manage("PUT", "/v1/agent/service/deregister/edge")
    wait_until_cleared(agent, "gateway-down", "the gateway is retired")
