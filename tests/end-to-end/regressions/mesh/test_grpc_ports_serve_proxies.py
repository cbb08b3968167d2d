"""The gRPC ports serve ADS/DeltaAggregatedResources at their addresses, by tls.grpc and within their limits; the
agent says why a proxy waits.
"""

import contextlib
import os
import socket
import ssl

from harness.agents import Agent
from harness.files import make_directory
from harness.hosts import get_address
from harness.http2 import (
    DATA,
    PREFACE,
    SETTINGS,
    encode_data,
    encode_frame,
    encode_message,
    read_frames,
)
from harness.pki import CA_EXTENSIONS, build_tls_files, issue_certificate
from harness.protobuf import encode_field
from harness.waiting import WAIT_SECONDS, wait_until
from harness.xds import encode_stream_headers

CLUSTERS = "type.googleapis.com/envoy.config.cluster.v3.Cluster"


def request_clusters(connection):
    """The first response to the proxy; empty if the connection ends before it."""
    request = encode_field(1, encode_field(1, "web-sidecar-proxy")) + encode_field(2, CLUSTERS)
    try:
        connection.sendall(
            PREFACE + encode_frame(SETTINGS, 0, 0) + encode_stream_headers() + encode_data(encode_message(request))
        )
        return next((payload for kind, _, payload in read_frames(connection) if kind == DATA), b"")
    except (ssl.SSLError, ConnectionError):
        return b""


def connect_tls(host, certificate=None):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if certificate:
        context.load_cert_chain(f"{certificate}.pem", f"{certificate}.key")
    return context.wrap_socket(socket.create_connection((host, 8503), WAIT_SECONDS))


def read_certificate(connection):
    return ssl.DER_cert_to_PEM_cert(connection.getpeercert(True))


def test_grpc_ports_serve_proxies():
    def connect_unix():
        connection = socket.socket(socket.AF_UNIX)
        connection.connect(path)
        return connection

    def describe_proxies():
        return agent.get("/v1/praetor/proxies").text

    issue_certificate("root", "root", CA_EXTENSIONS)
    first, second = (
        issue_certificate(name, name, "subjectAltName=DNS:localhost", "root", serial)
        for name, serial in (("first", "2"), ("second", "3"))
    )
    path = os.path.join(make_directory(), "grpc.sock")
    sidecar = {
        "proxy": {"upstreams": [{"destination_name": "db", "local_bind_port": 9191}], "expose": {"checks": True}}
    }
    config = {
        "ports": {"grpc": 8502, "expose_min_port": 23000, "expose_max_port": 23001},
        "addresses": {"grpc": f"{get_address(1)} unix://{path}", "grpc_tls": get_address(1)},
        "limits": {"grpc_max_conns_per_client": 2},
        "service": {
            "name": "web",
            "port": 80,
            "connect": {"sidecar_service": sidecar},
            "check": {"http": "http://127.0.0.1:1/health", "interval": "100ms"},
        },
    }
    agent = Agent(config=config)
    assert "disconnected" in describe_proxies(), "a proxy without a stream is listed"
    xds = agent.get("/v1/agent/self").json["xDS"]
    assert xds["Ports"] == {"Plaintext": 8502, "TLS": 8503} and xds["SupportedProxies"]["envoy"], (
        f"the agent names its ports and versions of Envoy: {xds}"
    )
    wait_until(
        lambda: ":23000" in agent.get("/v1/agent/checks").json["service:web"]["Output"],
        "an exposed check goes through the proxy's port",
    )

    with contextlib.ExitStack() as connections:
        # The agent closes a connection that stays silent, so each connection sends its request at once.
        for _ in range(2):
            connection = connections.enter_context(socket.create_connection((get_address(1), 8502), WAIT_SECONDS))
            assert b"local_app" in request_clusters(connection), "the port serves at its address"
        assert not request_clusters(socket.create_connection((get_address(1), 8502), WAIT_SECONDS)), (
            "a connection beyond the limit is closed"
        )
        wait_until(lambda: "db" in describe_proxies(), "an upstream without instances is named", show=describe_proxies)

    # It counts as the same address, whose connections have to end first.
    wait_until(lambda: b"local_app" in request_clusters(connect_unix()), "a unix socket serves")

    with connect_tls(get_address(1)) as connection:
        assert b"local_app" in request_clusters(connection), "without files, a server shows a leaf of the mesh"

    agent.stop()
    agent.configure({**config, "limits": {}, "tls": {"grpc": {**build_tls_files("first"), "verify_incoming": True}}})
    agent.start()
    with connect_tls(get_address(1), "second") as connection:
        assert read_certificate(connection) == first and b"local_app" in request_clusters(connection), (
            "the port shows the certificate of tls.grpc"
        )
    assert not request_clusters(connect_tls(get_address(1))), "verify_incoming rejects a client without a certificate"

    agent.configure({**config, "limits": {}, "tls": {"grpc": {**build_tls_files("second"), "verify_incoming": True}}})
    agent.put("/v1/agent/reload")
    assert read_certificate(connect_tls(get_address(1), "first")) == second, "a reload replaces the certificate"
