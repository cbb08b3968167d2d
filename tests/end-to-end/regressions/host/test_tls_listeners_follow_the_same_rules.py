"""Each TLS listener gets the same certificate files and the same clients.

Expected: it omits an unneeded certificate that OpenSSL rejects, accepts no old cipher suite, and names its client CAs.
A file with which handshakes would fail does not replace a working one.
"""

import os
import socket
import ssl
from pathlib import Path

import h2.connection
import pytest

from harness.agents import Agent
from harness.files import write_file
from harness.http2 import DATA, GOAWAY, RESET, read_frames
from harness.mesh import register_sidecar, start_proxy, write_config_entry
from harness.pki import (
    CA_EXTENSIONS,
    HTTPS_PORT,
    RPC_PORT,
    build_tls_files,
    issue_certificate,
    run_openssl,
    try_tls_request,
)
from harness.waiting import WAIT_SECONDS, wait_until

GRPC_TLS_PORT, GATEWAY_PORT, SIDECAR_PORT = 8503, 9443, 21000
NAMES = "subjectAltName=DNS:app.test"
WEAK_KEY = ("-newkey", "rsa:1024")
# Distributions differ in their default security level.
OPENSSL_CONF = "openssl_conf=a\n[a]\nssl_conf=b\n[b]\nsystem_default=c\n[c]\nCipherString=DEFAULT:@SECLEVEL=2\n"
CERTIFICATE_REQUEST = 13


@pytest.fixture(autouse=True)
def certificates(sandbox):
    issue_certificate("root", "company-root", CA_EXTENSIONS)
    issue_certificate("issuing", "issuing", CA_EXTENSIONS, "root")
    issue_certificate("app", "app", NAMES, "issuing")
    write_file("app.pem", read_pems("app", "issuing"))


@pytest.fixture
def weak_certificates(certificates):
    issue_certificate("old", "old", CA_EXTENSIONS, key=WEAK_KEY)
    run_openssl("x509", "-in", "root.pem", "-CA", "old.pem", "-CAkey", "old.key", "-sha1", "-out", "cross.pem")
    issue_certificate("small", "small", CA_EXTENSIONS, "root", key=WEAK_KEY)
    issue_certificate("below-small", "other.test", "subjectAltName=DNS:other.test", "small")
    os.environ["OPENSSL_CONF"] = os.path.abspath(write_file("openssl.cnf", OPENSSL_CONF))


def read_pems(*names):
    return "".join(Path(f"{name}.pem").read_text() for name in names)


def install(*names):
    write_file("own.pem", read_pems(*names))
    write_file("own.key", Path(f"{names[0]}.key").read_text())


def start_agent(verify_incoming=False, **config):
    ports = {"https": HTTPS_PORT, "grpc": 8502, "grpc_tls": GRPC_TLS_PORT}
    tls = {"defaults": {**build_tls_files("own"), "verify_incoming": verify_incoming}}
    return Agent(config={"ports": ports, "tls": tls, **config})


def start_gateway(agent, **chains):
    for name, chain in chains.items():
        key = Path(f"{chain[0]}.key").read_text()
        write_config_entry(agent, "inline-certificate", name, Certificate=read_pems(*chain), PrivateKey=key)
    tls = {"Certificates": [{"Kind": "inline-certificate", "Name": name} for name in chains]}
    listener = {"Name": "public", "Port": GATEWAY_PORT, "Protocol": "http", "TLS": tls}
    write_config_entry(agent, "service-defaults", "api", Protocol="http")
    write_config_entry(agent, "api-gateway", "edge", Listeners=[listener])
    write_config_entry(agent, "http-route", "all", Parents=[{"Name": "edge"}], Rules=[{"Services": [{"Name": "api"}]}])
    return start_proxy(agent, "-gateway", "api", "-register", "-service", "edge")


def build_context():
    return ssl.create_default_context(cafile="root.pem")


def connect(agent, port, context):
    plain = wait_until(
        lambda: socket.create_connection((agent.address, port), WAIT_SECONDS), f"port {port} is open", retry_on=OSError
    )
    if port == RPC_PORT:
        plain.sendall(b"\x03")
    return context.wrap_socket(plain, server_hostname="app.test", suppress_ragged_eofs=False)


def read_certificate_request(agent, port):
    """Returns the handshake message that names the accepted CAs. Python shows it only to a debugging callback."""
    messages = {}
    context = ssl._create_unverified_context()
    context._msg_callback = lambda _socket, _direction, _version, _content, kind, data: messages.update({kind: data})
    connect(agent, port, context).close()
    return messages[CERTIFICATE_REQUEST]


def test_unneeded_weak_certificates_are_omitted(weak_certificates):
    install("app", "cross", "old")
    agent = start_agent()
    gateway = start_gateway(agent, app=["app", "cross", "old"], other=["below-small", "small"])
    for port in (HTTPS_PORT, GRPC_TLS_PORT, RPC_PORT, GATEWAY_PORT):
        connect(agent, port, build_context()).close()
    wait_until(lambda: all("Omitted a certificate" in it.read_log() for it in (agent, gateway)), "both processes warn")
    wait_until(lambda: "CN=small, which peers need" in gateway.read_log(), "the gateway reports its unusable chain")


def test_command_omits_unneeded_weak_certificates(weak_certificates):
    install("app", "cross", "old")
    agent = start_agent(verify_incoming=True)
    flags = ("-ca-file=root.pem", "-client-cert=own.pem", "-client-key=own.key", "-tls-server-name=app.test")
    result = agent.run_cli("members", f"-http-addr=https://{agent.address}:{HTTPS_PORT}", *flags)
    assert result.returncode == 0, "the command presents its certificate"


def test_unusable_file_does_not_replace_a_working_one(weak_certificates):
    issue_certificate("legacy", "legacy", CA_EXTENSIONS)
    run_openssl("x509", "-in", "legacy.pem", "-CA", "root.pem", "-CAkey", "root.key", "-sha1", "-out", "sha1.pem")
    issue_certificate("leaf", "leaf", NAMES, "legacy")
    install("app")
    agent = start_agent()
    for chain, subject in ((["small"], "small"), (["below-small", "small"], "small"), (["leaf", "sha1"], "legacy")):
        install(*chain)
        assert f"certificate CN={subject}" in agent.run_cli("reload").err, f"the reload rejects {chain}"
        for port in (HTTPS_PORT, GRPC_TLS_PORT, RPC_PORT):
            connect(agent, port, build_context()).close()
    agent.kill()
    wait_until(agent.start(wait=False).popen.poll, "the agent does not start with such a file")


def test_gateway_keeps_its_working_certificate(weak_certificates):
    install("app")
    agent = start_agent()
    gateway = start_gateway(agent, app=["app"])
    connect(agent, GATEWAY_PORT, build_context()).close()

    chain, key = read_pems("below-small", "small"), Path("below-small.key").read_text()
    write_config_entry(agent, "inline-certificate", "app", Certificate=chain, PrivateKey=key)

    wait_until(lambda: "CN=small, which peers need" in gateway.read_log(), "the gateway reports the new certificate")
    connect(agent, GATEWAY_PORT, build_context()).close()
    assert "kept the old one" in gateway.read_log()


def test_old_cipher_suites_are_rejected():
    os.environ["OPENSSL_CONF"] = os.devnull
    install("app")
    agent = start_agent()
    start_gateway(agent, app=["app"])
    context = build_context()
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    for port in (HTTPS_PORT, GRPC_TLS_PORT, RPC_PORT, GATEWAY_PORT):
        context.set_ciphers("AESGCM")
        connect(agent, port, context).close()
        context.set_ciphers("SHA1")
        with pytest.raises((ssl.SSLError, ConnectionError)):
            connect(agent, port, context)


def test_client_cas_are_named():
    install("app")
    agent = start_agent(verify_incoming=True, auto_encrypt={"allow_tls": True})
    start_proxy(agent, "-proxy-id", register_sidecar(agent, "web"))
    company, mesh = b"company-root", b".consul"
    table = {SIDECAR_PORT: [mesh], HTTPS_PORT: [company], GRPC_TLS_PORT: [company, mesh], RPC_PORT: [company, mesh]}
    for port, expected in table.items():
        request = read_certificate_request(agent, port)
        assert [it for it in (company, mesh) if it in request] == expected, f"port {port} names the CAs that it accepts"

    long_name = issue_certificate("long", "long" + f"/OU={'x' * 60}" * 100, CA_EXTENSIONS)
    write_file("root.pem", read_pems("root") + long_name * 10)
    agent.manage("PUT", "/v1/agent/reload")
    assert try_tls_request(agent, HTTPS_PORT, "app"), "names that do not fit into a handshake do no harm"


def test_key_pair_may_have_pem_headers():
    for suffix in ("pem", "key"):
        write_file(f"own.{suffix}", Path(f"app.{suffix}").read_text().replace("\n", "\nComment: exported\n\n", 1))
    connect(start_agent(), HTTPS_PORT, build_context()).close()


def test_https_sends_close_notify():
    install("app")
    context = build_context()
    context.options &= ~ssl.OP_IGNORE_UNEXPECTED_EOF
    with connect(start_agent(), HTTPS_PORT, context) as secure:
        secure.sendall(b"GET /v1/status/leader HTTP/1.0\r\n\r\n")
        assert b":8300" in secure.makefile("rb").read(), "the response ends without an error"


def test_http2_request_may_have_the_scheme_http():
    install("app")
    context = build_context()
    context.set_alpn_protocols(["h2"])
    request = {":method": "GET", ":scheme": "http", ":authority": "app.test", ":path": "/v1/status/leader"}
    client = h2.connection.H2Connection()
    client.initiate_connection()
    client.send_headers(1, request.items(), end_stream=True)
    with connect(start_agent(), HTTPS_PORT, context) as secure:
        secure.sendall(client.data_to_send())
        body = next(payload for kind, _, payload in read_frames(secure) if kind in (DATA, RESET, GOAWAY))
    assert b":8300" in body, "the request gets its response"
