"""A client agent serves xDS, and names each cause for which a proxy lacks something, in its log and in
/v1/praetor/proxies: no registration, no leaf, an upstream without instances, a rejected resource. A cause that is
repaired leaves the list. Meanwhile connections that send nothing are closed.
"""

import contextlib
import re
import socket

from harness.acl import ROOT, AclAgent, build_acl_config, build_token_header
from harness.http2 import (
    DATA,
    PREFACE,
    SETTINGS,
    encode_data,
    encode_frame,
    encode_message,
    read_frames,
)
from harness.protobuf import encode_field
from harness.waiting import WAIT_SECONDS, wait_until
from harness.xds import encode_stream_headers

CLUSTERS = "type.googleapis.com/envoy.config.cluster.v3.Cluster"
PROXY = "web-sidecar-proxy"


def test_proxies_say_why_they_wait():
    def send(*fields):
        stream.sendall(encode_data(encode_message(encode_field(2, CLUSTERS) + b"".join(fields))))

    def read_response():
        """Its nonce, which is its last field but for removed names, and its bytes."""
        body = b""
        while len(body) < 5 + int.from_bytes(body[1:5], "big"):
            kind, _, payload = next(received)
            body += payload * (kind == DATA)
        return re.search(rb"\x2a\x08([0-9a-f]{8})", body[-10:])[1], body

    def read_proxy():
        return next(
            (it for it in client.manage("GET", "/v1/praetor/proxies") if it["ID"] == PROXY), {"State": "", "Notes": []}
        )

    def wait_for_cause(what, state, cause):
        wait_until(
            lambda: read_proxy()["State"] == state and re.search(cause, "\n".join(read_proxy()["Notes"])),
            f"the list names {what}",
            show=read_proxy,
        )
        wait_until(lambda: re.search(f"WARN.*proxy={PROXY} .*{cause}", client.read_log()), f"the log names {what}")

    def register(token, upstreams=1):
        sidecar = {
            "Proxy": {
                "Upstreams": [{"DestinationName": f"db{n or ''}", "LocalBindPort": 9191 + n} for n in range(upstreams)]
            }
        }
        response = client.put(
            "/v1/agent/service/register",
            {"Name": "web", "Port": 80, "Connect": {"SidecarService": sidecar}},
            headers=build_token_header(token),
        )
        assert response.status == 200, "the sidecar is registered"

    # The CA signs its first leaf, and the next one in a quarter of an hour.
    server = AclAgent(config={**build_acl_config(), "connect": {"ca_config": {"csr_max_per_second": 0.001}}})
    wait_until(
        lambda: server.get("/v1/agent/connect/ca/leaf/first", headers=ROOT).status == 200,
        "the CA signs its first leaf certificate",
    )
    client = AclAgent(
        "-retry-join", server.address, config={**build_acl_config(), "ports": {"grpc": 8502}}, host=1, role=()
    )
    token = server.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]})
    silent = [socket.create_connection(port, WAIT_SECONDS) for port in ((server.address, 8503), (client.address, 8502))]

    stream = socket.create_connection((client.address, 8502), WAIT_SECONDS)
    stream.sendall(PREFACE + encode_frame(SETTINGS, 0, 0) + encode_stream_headers(token["SecretID"]))
    received = read_frames(stream)
    send(encode_field(1, encode_field(1, PROXY)))
    wait_for_cause("a proxy that is not registered", "waiting", "not registered with this agent")

    register(token)
    wait_for_cause("a missing leaf", "waiting", "certificate.*Rate limit")

    server.manage("PUT", "/v1/connect/ca/configuration", {"Provider": "consul", "Config": {}})
    nonce, clusters = read_response()
    assert b"leaf:web" in clusters and b"db.default.dc1" in clusters, "the proxy gets its clusters once it has a leaf"
    wait_for_cause("an upstream without instances", "updating", "db.*there is none in the mesh")

    send(encode_field(6, nonce), encode_field(7, b"\x08\x0d" + encode_field(2, "unknown filter")))
    wait_for_cause("a rejected resource", "rejecting", "rejected its clusters: unknown filter")

    server.manage(
        "PUT",
        "/v1/catalog/register",
        {"Node": "x", "Address": "10.0.0.1", "Service": {"Service": "db", "Port": 1, "Connect": {"Native": True}}},
    )
    server.manage("PUT", "/v1/config", {"Kind": "service-resolver", "Name": "db", "ConnectTimeout": "7s"})
    # The new instance and the new timeout may come in one response or in two. Field 4 of a cluster is its connect timeout.
    while b"\x22\x02\x08\x07" not in clusters:
        nonce, clusters = read_response()
        send(encode_field(6, nonce))
    wait_until(
        lambda: read_proxy()["State"] == "current" and not read_proxy()["Notes"],
        "no cause is left once all are repaired",
        show=read_proxy,
    )

    # More clusters than the stream's window and the agent's buffers hold.
    register(token, upstreams=120)
    wait_until(
        lambda: read_proxy()["State"] == "updating", "a proxy that takes nothing is listed as updating", show=read_proxy
    )

    # A connection that stays open fails the test with a timeout.
    for connection in silent:
        with contextlib.suppress(ConnectionError):
            while connection.recv(4096):
                pass
