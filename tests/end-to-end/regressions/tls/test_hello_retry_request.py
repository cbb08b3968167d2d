"""A TLS 1.3 server asks for a second ClientHello if the first has no usable key share, for example on a FIPS host.

Expected: each listener continues the handshake. The gRPC port rejects a second ClientHello with another server name,
because the first name has decided whether the client needs a certificate.
"""

import os
import socket
import subprocess

from harness.agents import Agent
from harness.files import get_binary, make_directory
from harness.mesh import register_sidecar, start_proxy
from harness.waiting import WAIT_SECONDS, wait_until

HANDSHAKE, CHANGE_CIPHER_SPEC, SERVER_HELLO = 22, 20, 2


def prefix(size, content):
    return len(content).to_bytes(size, "big") + content


def encode_hello(name, random, has_key_share):
    """Encodes a ClientHello for X25519 and TLS_AES_128_GCM_SHA256 (RFC 8446, section 4.1.2)."""
    extensions = {
        0: prefix(2, b"\0" + prefix(2, name)),
        10: prefix(2, b"\0\x1d"),
        13: prefix(2, b"\4\3\x08\4"),
        16: prefix(2, prefix(1, b"h2")),
        43: prefix(1, b"\3\4"),
        51: prefix(2, b"\0\x1d" + prefix(2, random) if has_key_share else b""),
    }
    encoded = b"".join(kind.to_bytes(2, "big") + prefix(2, value) for kind, value in extensions.items())
    hello = b"\3\3" + random + b"\0" + prefix(2, b"\x13\1") + b"\1\0" + prefix(2, encoded)
    return b"\x16\3\3" + prefix(2, b"\1" + prefix(3, hello))


def count_server_hellos(address, second_name=b"localhost"):
    random, count = os.urandom(32), 0
    with socket.create_connection(address, WAIT_SECONDS) as connection, connection.makefile("rb") as reader:
        for name, has_key_share in (b"localhost", False), (second_name, True):
            connection.sendall(encode_hello(name, random, has_key_share))
            kind = CHANGE_CIPHER_SPEC
            while kind == CHANGE_CIPHER_SPEC:
                head = reader.read(5) or bytes(5)
                kind, body = head[0], reader.read(int.from_bytes(head[3:], "big"))
            count += kind == HANDSHAKE and body[0] == SERVER_HELLO
    return count


def test_hello_retry_request():
    directory = make_directory()
    for arguments in ("ca", "create"), ("cert", "create", "-server"):
        subprocess.run([get_binary(), "tls", *arguments], cwd=directory, check=True, capture_output=True)
    name = f"{directory}/dc1-server-consul-0"
    ports = {"https": 8501, "grpc": 8502, "grpc_tls": 8503}
    agent = Agent(
        config={"ports": ports, "tls": {"defaults": {"cert_file": f"{name}.pem", "key_file": f"{name}-key.pem"}}}
    )
    proxy = start_proxy(agent, "-proxy-id", register_sidecar(agent, "web"))
    wait_until(lambda: "Listening" in proxy.read_log(), "the proxy listens")

    for port in 8501, 8503, 21000:
        assert count_server_hellos((agent.address, port)) == 2, port
    assert count_server_hellos((agent.address, 8503), b"other") == 1
    assert "this is a bug" not in agent.read_log()
