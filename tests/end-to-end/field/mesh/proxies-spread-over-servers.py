"""When a second server joins, the first ends the xDS streams beyond its share, refuses them afterwards, and the second takes them.
The second server has enable_xds_load_balancing = false, so it takes more than its share.
"""

import select

from http2 import *

CALL = {
    ":method": "POST",
    ":scheme": "http",
    ":authority": "x",
    ":path": "/envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources",
    "content-type": "application/grpc",
}
PROXIES = [f"p{number}" for number in range(4)]


def connect(server, proxy):
    """The connection of a proxy of the catalog, and whether it has got its clusters."""
    metadata = text_field(1, text_field(1, "node_name") + text_field(2, text_field(3, "far")))
    request = text_field(1, text_field(1, proxy) + text_field(3, metadata)) + text_field(
        2, "type.googleapis.com/envoy.config.cluster.v3.Cluster"
    )
    connection = socket.create_connection((server.host, 8502), WAIT_MAX)
    connection.sendall(PREFACE + frame(SETTINGS, 0, 0) + headers(CALL) + data(message(request)))
    return connection, next(
        kind == DATA for kind, flags, _ in frames(connection) if kind == DATA or kind == HEADERS and flags & END_STREAM
    )


def has_ended(connection):
    return select.select([connection], [], [], 0)[0] and b"too many xDS streams" in connection.recv(65536)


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
check(all(is_served for _, is_served in streams.values()), "a single server serves all proxies")

second = Agent(
    "-retry-join", first.host, config={**config, "enable_xds_load_balancing": False}, which=1, role=("-server",)
)
drained = until(lambda: [proxy for proxy, (connection, _) in streams.items() if has_ended(connection)])
if check(len(drained) == 1, "one stream of four is ended", drained):
    check(not connect(first, drained[0])[1], "the first server refuses that proxy")
    check(connect(second, drained[0])[1], "the second serves it")
    check(until(lambda: len(first.get("/v1/praetor/proxies").json) == 3), "the first keeps the others")
    more = [connect(second, proxy) for proxy in PROXIES]
    check(all(is_served for _, is_served in more), "a server without load balancing serves all proxies")
done()
