"""When a second server joins, the first ends the xDS streams beyond its share, rejects them afterwards, and the
second takes them. The second server has enable_xds_load_balancing = false, so it takes more than its share.
"""

import select
import socket

from harness.agents import Agent
from harness.http2 import (
    DATA,
    END_STREAM,
    HEADERS,
    PREFACE,
    SETTINGS,
    encode_data,
    encode_frame,
    encode_message,
    read_frames,
)
from harness.protobuf import encode_field
from harness.waiting import WAIT_SECONDS, wait_until
from harness.xds import encode_node, encode_stream_headers

PROXIES = [f"p{number}" for number in range(4)]


def connect(server, proxy):
    """The connection of a proxy of the catalog, and whether it has got its clusters."""
    request = encode_node(proxy, "far") + encode_field(2, "type.googleapis.com/envoy.config.cluster.v3.Cluster")
    connection = socket.create_connection((server.address, 8502), WAIT_SECONDS)
    connection.sendall(
        PREFACE + encode_frame(SETTINGS, 0, 0) + encode_stream_headers() + encode_data(encode_message(request))
    )
    return connection, next(
        kind == DATA
        for kind, flags, _ in read_frames(connection)
        if kind == DATA or kind == HEADERS and flags & END_STREAM
    )


def has_ended(connection):
    return select.select([connection], [], [], 0)[0] and b"too many xDS streams" in connection.recv(65536)


def test_proxies_spread_over_servers():
    config = {"ports": {"grpc": 8502}}
    first = Agent(config=config)
    for proxy in PROXIES:
        service = {
            "Kind": "connect-proxy",
            "Service": proxy,
            "Port": 1,
            "Proxy": {"DestinationServiceName": "web", "LocalServicePort": 2},
        }
        first.put("/v1/catalog/register", {"Node": "far", "Address": "10.0.0.1", "Service": service})
    streams = {proxy: connect(first, proxy) for proxy in PROXIES}
    assert all(is_served for _, is_served in streams.values()), "a single server serves all proxies"

    second = Agent(
        "-retry-join", first.address, config={**config, "enable_xds_load_balancing": False}, host=1, role=("-server",)
    )
    drained = wait_until(
        lambda: [proxy for proxy, (connection, _) in streams.items() if has_ended(connection)],
        "the first server closes a stream",
    )
    assert len(drained) == 1, "the first server closes one of four streams"
    assert not connect(first, drained[0])[1], "the first server rejects that proxy"
    assert connect(second, drained[0])[1], "the second server serves that proxy"
    wait_until(lambda: len(first.get("/v1/praetor/proxies").json) == 3, "the first server keeps the other streams")
    more = [connect(second, proxy) for proxy in PROXIES]
    assert all(is_served for _, is_served in more), "a server without load balancing serves all proxies"
