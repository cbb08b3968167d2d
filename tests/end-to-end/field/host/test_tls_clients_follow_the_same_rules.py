"""Each feature that opens TLS connections meets the same servers.

Expected: it trusts a CA that is not self-signed, and sends nothing to a server with a wrong name or an unknown CA.
Only health checks accept old cipher suites.
"""

import base64
import os
import socket
import ssl
import subprocess
from pathlib import Path

import pytest

from field.host.http_clients import CLIENTS, start_agent, start_command
from harness.files import encode
from harness.mesh import register_sidecar
from harness.pki import CA_EXTENSIONS, issue_certificate
from harness.waiting import WAIT_SECONDS, run_in_background, wait_until

ADDRESS = "192.0.2.1"
OLD_SUITES = ("ECDHE-RSA-AES128-SHA", "ECDHE-RSA-CHACHA20-POLY1305", "AES128-GCM-SHA256", "AES256-SHA")


def build_check_starter(kind):
    def start(url, env):
        check = {"name": kind, kind: url.removeprefix("https://"), f"{kind}_use_tls": True, "interval": "1s"}
        start_agent(env, check=check)

    return start


def start_peering(url, env):
    token = {
        "CA": [Path(env["SSL_CERT_FILE"]).read_text()],
        "ServerAddresses": [url.removeprefix("https://")],
        "ServerName": ADDRESS,
        "PeerID": "11111111-1111-1111-1111-111111111111",
        "EstablishmentSecret": "22222222-2222-2222-2222-222222222222",
    }
    body = {"PeerName": "other", "PeeringToken": base64.b64encode(encode(token)).decode()}
    agent = start_agent(env)
    run_in_background(lambda: agent.request("POST", "/v1/peering/establish", body))


def start_xds(url, env):
    agent = start_agent(env)
    addresses = {"CONSUL_HTTP_ADDR": f"{agent.address}:8500", "CONSUL_GRPC_ADDR": url}
    start_command({**env, **addresses}, "connect", "proxy", "-proxy-id", register_sidecar(agent, "web"))


FEATURES = {
    **CLIENTS,
    **{f"{kind}-check": build_check_starter(kind) for kind in ("grpc", "h2ping")},
    "peering": start_peering,
    "xds": start_xds,
}
SLOW = pytest.mark.full(reason="each row starts the feature four times")


@pytest.fixture(autouse=True)
def certificates(sandbox):
    subprocess.run(["ip", "address", "add", ADDRESS, "dev", "lo"], check=True)
    issue_certificate("root", "root", CA_EXTENSIONS)
    issue_certificate("issuing", "issuing", CA_EXTENSIONS, "root")
    issue_certificate("right", "app", f"subjectAltName=IP:{ADDRESS}", "issuing", key=("-newkey", "rsa:2048"))
    issue_certificate("wrong-name", ADDRESS, "subjectAltName=DNS:other.test", "issuing")
    issue_certificate("unknown-ca", "app", f"subjectAltName=IP:{ADDRESS}", "root")


def sends_request(feature, certificate, suites=None):
    """Starts the feature, and returns whether it sends any data over its first connection."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f"{certificate}.pem", f"{certificate}.key")
    context.set_alpn_protocols(["http/1.1", "h2"])
    if suites:
        context.maximum_version = ssl.TLSVersion.TLSv1_2
        context.set_ciphers(suites)
    listener = socket.create_server((ADDRESS, 0))
    url = f"https://{ADDRESS}:{listener.getsockname()[1]}"
    received = []

    def accept():
        with listener, listener.accept()[0] as plain:
            plain.settimeout(WAIT_SECONDS)
            try:
                with context.wrap_socket(plain, server_side=True) as secure:
                    received.append(secure.recv(1))
            except (ssl.SSLError, ConnectionError):
                received.append(b"")

    run_in_background(accept)
    FEATURES[feature](url, {"SSL_CERT_FILE": os.path.abspath("issuing.pem"), "OPENSSL_CONF": os.devnull})
    wait_until(lambda: received, f"{feature} connects")
    return received != [b""]


@pytest.mark.parametrize("feature", [it if it in ("check", "cli") else pytest.param(it, marks=SLOW) for it in FEATURES])
def test_tls_client(feature):
    assert sends_request(feature, "right"), "an issuing CA in the system trust store is trusted"
    assert not sends_request(feature, "wrong-name"), "a certificate for another name is rejected"
    assert not sends_request(feature, "unknown-ca"), "a certificate of another CA is rejected"
    assert sends_request(feature, "right", ":".join(OLD_SUITES)) == feature.endswith("check"), (
        "only health checks accept old cipher suites"
    )


@pytest.mark.full(reason="each suite needs an agent")
def test_check_accepts_each_old_suite():
    assert [it for it in OLD_SUITES if not sends_request("check", "right", it)] == [], "no suite is rejected"
