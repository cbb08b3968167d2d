"""Each TLS key has its effect on its own listener, in each of the places where it can be written
(tests/support/surface/core.tsv).
"""

import select
import shutil
import socket
import ssl
import subprocess

from harness.agents import Agent
from harness.files import get_binary, make_directory
from harness.hosts import get_address
from harness.pki import HTTPS_PORT, RPC_PORT
from harness.waiting import WAIT_SECONDS


def select_ports(holds):
    return {port for port in (HTTPS_PORT, RPC_PORT) if holds(port)}


def test_settings_of_each_listener():
    directory, ca_directory = make_directory(), make_directory()
    for command in (["ca", "create"], ["cert", "create", "-server"]):
        subprocess.run([get_binary(), "tls", *command], cwd=directory, check=True, capture_output=True)
    shutil.copy(directory + "/consul-agent-ca.pem", ca_directory)
    files = {
        "ca_path": ca_directory,
        "cert_file": directory + "/dc1-server-consul-0.pem",
        "key_file": directory + "/dc1-server-consul-0-key.pem",
    }

    def connect(port, version=ssl.TLSVersion.TLSv1_2, shows=True):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(directory + "/consul-agent-ca.pem")
        context.maximum_version = version
        context.set_ciphers("ECDHE")
        if shows:
            context.load_cert_chain(files["cert_file"], files["key_file"])
        plain = socket.create_connection((get_address(1) if port == HTTPS_PORT else get_address(), port), WAIT_SECONDS)
        if port == RPC_PORT:
            plain.sendall(b"\x03")
        return context.wrap_socket(plain, server_hostname="localhost")

    def negotiate_suite(port, **how):
        """The cipher suite of a connection on which a request gets a response; None if it is rejected."""
        ping = b"\x00\x82\xadServiceMethod\xabStatus.Ping\xa3Seq\x01\x80"
        try:
            with connect(port, **how) as secure:
                secure.sendall(ping if port == RPC_PORT else b"GET /v1/status/leader HTTP/1.1\r\nHost: x\r\n\r\n")
                return secure.cipher()[0] if secure.recv(1) else None
        except (ssl.SSLError, ConnectionError):
            return None

    agents = []

    def start(config):
        if agents:
            agents.pop().kill()
        limits = {"https_handshake_timeout": "1h", "rpc_handshake_timeout": "1h"}
        agents.append(
            Agent(
                config={
                    "ports": {"https": HTTPS_PORT},
                    "addresses": {"https": get_address(1)},
                    "limits": limits,
                    **config,
                }
            )
        )

    # The prefix of the keys, the configuration with some keys there, and the ports to which they apply.
    places = [
        ("", lambda keys: {**files, **keys}, {HTTPS_PORT, RPC_PORT}),
        ("tls.defaults.", lambda keys: {"tls": {"defaults": {**files, **keys}}}, {HTTPS_PORT, RPC_PORT}),
        ("tls.https.", lambda keys: {"tls": {"https": {**files, **keys}, "internal_rpc": files}}, {HTTPS_PORT}),
        ("tls.internal_rpc.", lambda keys: {"tls": {"https": files, "internal_rpc": {**files, **keys}}}, {RPC_PORT}),
    ]
    for prefix, config, ports in places:
        start(config({"tls_cipher_suites": "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "verify_incoming": True}))
        assert select_ports(lambda port: negotiate_suite(port) == "ECDHE-ECDSA-AES128-SHA") == ports, (
            f"{prefix + 'tls_cipher_suites'}: {negotiate_suite(HTTPS_PORT)}, {negotiate_suite(RPC_PORT)}"
        )
        assert select_ports(lambda port: not negotiate_suite(port, shows=False)) == ports, prefix + "verify_incoming"
        start(config({"ca_path": "", "ca_file": directory + "/consul-agent-ca.pem", "verify_incoming": True}))
        assert select_ports(lambda port: negotiate_suite(port) and not negotiate_suite(port, shows=False)) == ports, (
            prefix + "ca_file"
        )
        start(config({"tls_min_version": "TLSv1_3"}))
        assert (
            select_ports(
                lambda port: not negotiate_suite(port) and negotiate_suite(port, version=ssl.TLSVersion.TLSv1_3)
            )
            == ports
        ), prefix + "tls_min_version"
    for key, port in (("verify_incoming_rpc", RPC_PORT), ("verify_incoming_https", HTTPS_PORT)):
        start({**files, key: True})
        assert select_ports(lambda port: negotiate_suite(port) and not negotiate_suite(port, shows=False)) == {port}, (
            key
        )

    # The default timeout is 5 s; a slow host can only hide that it applies.
    assert not select.select([socket.create_connection((get_address(1), HTTPS_PORT))], [], [], 7)[0], (
        "limits.https_handshake_timeout keeps a silent connection open"
    )
