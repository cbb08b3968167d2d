"""Each feature that opens TLS connections meets the same servers.

Expected: it trusts a CA that is not self-signed, and sends nothing to a server with a wrong name or an unknown CA.
Only health checks accept old cipher suites. Connections that have no URL ignore the proxy variables.

An agent's watches cannot be a row, because they connect only to that agent. They use the client of the row "cli".
"""

import base64
import hashlib
import itertools
import os
import socket
import ssl
import subprocess
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from harness import msgpack
from harness.files import encode, make_directory
from harness.mesh import register_sidecar, write_config_entry
from harness.pki import CA_EXTENSIONS, build_tls_files, issue_certificate
from harness.waiting import WAIT_SECONDS, run_in_background, wait_until
from regressions.host.http_clients import HTTPS_CLIENTS, start_agent, start_called_proxy, start_command

ADDRESS = "192.0.2.1"
OLD_SUITES = ("ECDHE-RSA-AES128-SHA", "ECDHE-RSA-CHACHA20-POLY1305", "AES128-GCM-SHA256", "AES256-SHA")
SERVER_NAME = "server.dc1.consul"
NAMES = f"subjectAltName=IP:{ADDRESS},DNS:{SERVER_NAME},DNS:*.{SERVER_NAME}"
# The server prefers HTTP/2. After a fallback to HTTP/1.1, a check or a webhook may leave its first connection unused.
PROTOCOLS = ["h2", "http/1.1", "consul/wan-gossip/stream", "consul/rpc-multi", "consul/rpc-single"]

_gossip_ports = itertools.count(9301)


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


def start_terminating_gateway(url, env):
    agent = start_agent(env)
    service = {"Service": "api", "Port": urlsplit(url).port}
    agent.manage("PUT", "/v1/catalog/register", {"Node": "external", "Address": ADDRESS, "Service": service})
    linked = {"Name": "api", "CAFile": env["SSL_CERT_FILE"], "SNI": SERVER_NAME}
    write_config_entry(agent, "terminating-gateway", "exit", Services=[linked])
    gateway = {"Kind": "terminating-gateway", "Name": "exit", "Address": agent.address, "Port": 21000}
    agent.manage("PUT", "/v1/agent/service/register", gateway)
    start_called_proxy(agent, env, "exit")


def build_server_tls():
    checks = dict.fromkeys(("verify_incoming", "verify_outgoing", "verify_server_hostname"), True)
    return {"internal_rpc": {**build_tls_files("right", ca="issuing"), **checks}}


def start_client_agent(env, **config):
    tls = {"internal_rpc": {"ca_file": env["SSL_CERT_FILE"], "verify_outgoing": True, "verify_server_hostname": True}}
    start_agent(env, role=(), wait=False, tls=tls, **config)


def start_rpc(url, env):
    """A real server announces the URL's address and port, but accepts RPC only on its own address."""
    ports = {"server": urlsplit(url).port, "serf_lan": next(_gossip_ports), "serf_wan": -1}
    start_agent(env, tls=build_server_tls(), advertise_addr=ADDRESS, serf_lan=ADDRESS, ports=ports)
    start_client_agent(env, retry_join=[f"{ADDRESS}:{ports['serf_lan']}"])


def start_auto_encrypt(url, env):
    start_client_agent(env, auto_encrypt={"tls": True}, retry_join=[ADDRESS], ports={"server": urlsplit(url).port})


def start_auto_config(url, env):
    settings = {"enabled": True, "intro_token": "secret", "server_addresses": [urlsplit(url).netloc]}
    start_client_agent(env, auto_config=settings)


def start_federation(url, env):
    secondary = {"datacenter": "dc2", "primary_datacenter": "dc1", "primary_gateways": [urlsplit(url).netloc]}
    connect = {"enable_mesh_gateway_wan_federation": True}
    start_agent(env, wait=False, tls=build_server_tls(), connect=connect, **secondary)


def start_join(url, env):
    pin = hashlib.sha256(Path("issuing.pem").read_bytes()).hexdigest()
    token = f"praetor1+client+dc1+11111111-1111-1111-1111-111111111111+{pin}+{urlsplit(url).netloc}"
    directories = ("-config-dir", make_directory(), "-data-dir", make_directory())
    start_command(env, "join", "-start=false", "-node=new", f"-bind={ADDRESS}", *directories, token)


def offer_ca(listener):
    """Serves the first connection of `join`, which fetches the CA without verification, and carries no secret."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("right.pem", "right.key")
    with listener.accept()[0] as plain:
        plain.recv(1)
        with context.wrap_socket(plain, server_side=True) as secure, secure.makefile("rb") as stream:
            header, _ = msgpack.unpack(stream), msgpack.unpack(stream)
            secure.sendall(msgpack.pack(header) + msgpack.pack({"Pem": Path("issuing.pem").read_text()}))


# These features send one byte before the handshake, which selects the protocol of the server port.
RPC_CLIENTS = {
    "rpc": start_rpc,
    "auto-encrypt": start_auto_encrypt,
    "auto-config": start_auto_config,
    "join": start_join,
}
FEATURES = {
    **HTTPS_CLIENTS,
    **RPC_CLIENTS,
    "federation": start_federation,
    "terminating-gateway": start_terminating_gateway,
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
    issue_certificate("right", "app", NAMES, "issuing", key=("-newkey", "rsa:2048"))
    issue_certificate("wrong-name", ADDRESS, "subjectAltName=DNS:other.test", "issuing")
    issue_certificate("unknown-ca", "app", NAMES, "root")


def sends_request(feature, certificate, suites=None):
    """Starts the feature, and returns whether it sends any data over its first connection."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f"{certificate}.pem", f"{certificate}.key")
    context.set_alpn_protocols(PROTOCOLS)
    if suites:
        context.maximum_version = ssl.TLSVersion.TLSv1_2
        context.set_ciphers(suites)
    listener = socket.create_server((ADDRESS, 0))
    url = f"https://{ADDRESS}:{listener.getsockname()[1]}"
    received = []

    def accept():
        if feature == "join":
            offer_ca(listener)
        with listener, listener.accept()[0] as plain:
            plain.settimeout(WAIT_SECONDS)
            if feature in RPC_CLIENTS:
                plain.recv(1)
            try:
                with context.wrap_socket(plain, server_side=True) as secure:
                    received.append(secure.recv(1))
            except (ssl.SSLError, ConnectionError):
                received.append(b"")

    run_in_background(accept)
    proxies = {} if feature in HTTPS_CLIENTS else dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY"), "127.0.0.1:1")
    FEATURES[feature](url, {"SSL_CERT_FILE": os.path.abspath("issuing.pem"), "OPENSSL_CONF": os.devnull, **proxies})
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
