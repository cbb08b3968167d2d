"""The built-in API gateway has two `file-system-certificate` config entries, whose files appear and change later.

Expected: the port opens only with usable files. Each host name gets its certificate, a renewal needs no restart, and
the agent learns when the first certificate expires.
"""

import os
import socket
import ssl
from pathlib import Path

import pytest

from harness.agents import Agent
from harness.mesh import GRPC_PORT, start_proxy, write_config_entry
from harness.pki import issue_certificate
from harness.waiting import WAIT_SECONDS, wait_until


def issue(name, days=90):
    return issue_certificate(name, f"{name}.test", f"subjectAltName=DNS:{name}.test", days=days)


@pytest.mark.full(reason="the gateway reports to its agent every five seconds")
def test_gateway_serves_certificates_from_files():
    agent = Agent(config=GRPC_PORT)
    names = ("blog", "shop")
    for name in names:
        paths = {"Certificate": os.path.abspath(f"{name}.pem"), "PrivateKey": os.path.abspath(f"{name}.key")}
        write_config_entry(agent, "file-system-certificate", name, **paths)
    tls = {"Certificates": [{"Kind": "file-system-certificate", "Name": name} for name in names]}
    listener = {"Name": "public", "Port": 9443, "Protocol": "http", "TLS": tls}
    write_config_entry(agent, "service-defaults", "api", Protocol="http")
    write_config_entry(agent, "api-gateway", "edge", Listeners=[listener])
    write_config_entry(agent, "http-route", "all", Parents=[{"Name": "edge"}], Rules=[{"Services": [{"Name": "api"}]}])

    def fetch_certificate(host):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        with (
            socket.create_connection((agent.address, 9443), WAIT_SECONDS) as plain,
            context.wrap_socket(plain, server_hostname=host) as secure,
        ):
            return ssl.DER_cert_to_PEM_cert(secure.getpeercert(True))

    def wait_for_finding(text):
        wait_until(lambda: text in agent.run_cli("status").out, f"status reports: {text}")

    blog = issue("blog")
    proxy = start_proxy(agent, "-gateway", "api", "-register", "-service", "edge", "-address", f"{agent.address}:8443")
    wait_for_finding("the certificate file-system-certificate:shop is unusable")
    with pytest.raises(ConnectionRefusedError):
        fetch_certificate("blog.test")

    shop = issue("shop")
    wait_until(lambda: fetch_certificate("shop.test") == shop, "the port opens", retry_on=ConnectionRefusedError)
    assert fetch_certificate("blog.test") == fetch_certificate("other.test") == blog

    Path("shop.key").unlink()
    wait_until(lambda: "The old certificate stays in use" in proxy.read_log(), "the gateway reports the missing file")
    assert fetch_certificate("shop.test") == shop

    expired = issue("shop", days=0)
    wait_until(lambda: fetch_certificate("shop.test") == expired, "the gateway serves the new file")
    wait_for_finding("The certificate file-system-certificate:shop expired")
