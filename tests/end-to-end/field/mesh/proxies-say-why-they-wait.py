"""A client agent serves xDS, and names each cause for which a proxy lacks something, in its log and in /v1/praetor/proxies: no registration, no
leaf, an upstream without instances, a rejected resource. A cause that is repaired leaves the list. Meanwhile connections that send nothing are closed."""

import contextlib

from acl import *
from http2 import *

CLUSTERS = "type.googleapis.com/envoy.config.cluster.v3.Cluster"
PROXY = "web-sidecar-proxy"


def send(*fields):
    stream.sendall(data(message(text_field(2, CLUSTERS) + b"".join(fields))))


def next_response():
    """Its nonce, which is its last field but for removed names, and its bytes."""
    body = b""
    while len(body) < 5 + int.from_bytes(body[1:5], "big"):
        kind, _, payload = next(received)
        body += payload * (kind == DATA)
    return re.search(rb"\x2a\x08([0-9a-f]{8})", body[-10:])[1], body


def row():
    return next(
        (it for it in client.manage("GET", "/v1/praetor/proxies") if it["ID"] == PROXY), {"State": "", "Notes": []}
    )


def says(what, state, cause):
    check(
        until(lambda: row()["State"] == state and re.search(cause, "\n".join(row()["Notes"]))),
        f"the list names {what}",
        row(),
    )
    check(
        until(lambda: re.search(f"WARN.*proxy={PROXY} .*{cause}", client.output())),
        f"the log names {what}",
        client.output()[-1500:],
    )


def register(token, upstreams=1):
    sidecar = {
        "Proxy": {
            "Upstreams": [{"DestinationName": f"db{n or ''}", "LocalBindPort": 9191 + n} for n in range(upstreams)]
        }
    }
    answer = client.put(
        "/v1/agent/service/register",
        {"Name": "web", "Port": 80, "Connect": {"SidecarService": sidecar}},
        headers=header(token),
    )
    check(answer.status == 200, "the sidecar is registered", answer)


# The authority signs its first leaf, and the next one in a quarter of an hour.
server = AclAgent(config={**acl_config(), "connect": {"ca_config": {"csr_max_per_second": 0.001}}})
until(lambda: server.get("/v1/agent/connect/ca/leaf/first", headers=ROOT).status == 200)
client = AclAgent("-retry-join", server.host, config={**acl_config(), "ports": {"grpc": 8502}}, which=1, role=())
token = server.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]})
silent = [socket.create_connection(port, WAIT_MAX) for port in ((server.host, 8503), (client.host, 8502))]

stream = socket.create_connection((client.host, 8502), WAIT_MAX)
call = {
    ":method": "POST",
    ":scheme": "http",
    ":authority": "x",
    ":path": "/envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources",
    "content-type": "application/grpc",
    "x-consul-token": token["SecretID"],
}
stream.sendall(PREFACE + frame(SETTINGS, 0, 0) + headers(call))
received = frames(stream)
send(text_field(1, text_field(1, PROXY)))
says("a proxy that is not registered", "waiting", "not registered with this agent")

register(token)
says("a missing leaf", "waiting", "certificate.*Rate limit")

server.manage("PUT", "/v1/connect/ca/configuration", {"Provider": "consul", "Config": {}})
nonce, clusters = next_response()
check(
    b"BEGIN CERTIFICATE" in clusters and b"db.default.dc1" in clusters, "the proxy gets its clusters once it has a leaf"
)
says("an upstream without instances", "updating", "db.*there is none in the mesh")

send(text_field(6, nonce), text_field(7, b"\x08\x0d" + text_field(2, "unknown filter")))
says("a rejected resource", "rejecting", "rejected its clusters: unknown filter")

server.manage(
    "PUT",
    "/v1/catalog/register",
    {"Node": "x", "Address": "10.0.0.1", "Service": {"Service": "db", "Port": 1, "Connect": {"Native": True}}},
)
server.manage("PUT", "/v1/config", {"Kind": "service-resolver", "Name": "db", "ConnectTimeout": "7s"})
# The new instance and the new timeout may come in one response or in two. Field 4 of a cluster is its connect timeout.
while b"\x22\x02\x08\x07" not in clusters:
    nonce, clusters = next_response()
    send(text_field(6, nonce))
check(
    until(lambda: row()["State"] == "current" and not row()["Notes"]), "no cause is left once all are repaired", row()
)

# More clusters than the stream's window and the agent's buffers hold.
register(token, upstreams=120)
check(until(lambda: row()["State"] == "updating"), "a proxy that takes nothing is listed as updating", row())

# A connection that is still open after WAIT_MAX ends the case with a timeout.
for connection in silent:
    with contextlib.suppress(ConnectionError):
        while connection.recv(4096):
            pass
done()
