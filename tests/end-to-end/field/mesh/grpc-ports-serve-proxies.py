"""The gRPC ports serve ADS/DeltaAggregatedResources at their addresses, by tls.grpc and within their limits; the agent says why a proxy waits."""

from http2 import *
from pki import *

CLUSTERS = "type.googleapis.com/envoy.config.cluster.v3.Cluster"
CALL = {
    ":method": "POST",
    ":scheme": "http",
    ":authority": "x",
    ":path": "/envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources",
    "content-type": "application/grpc",
    "te": "trailers",
}


def clusters(connection):
    """The first response to the proxy; empty if the connection ends before it."""
    request = text_field(1, text_field(1, "web-sidecar-proxy")) + text_field(2, CLUSTERS)
    try:
        connection.sendall(PREFACE + frame(SETTINGS, 0, 0) + headers(CALL) + data(message(request)))
        return next((payload for kind, _, payload in frames(connection) if kind == DATA), b"")
    except (ssl.SSLError, ConnectionError):
        return b""


def secured(host, shows=None):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if shows:
        context.load_cert_chain(f"{PKI}/{shows}.pem", f"{PKI}/{shows}.key")
    return context.wrap_socket(socket.create_connection((host, 8503), WAIT_MAX))


def local():
    connection = socket.socket(socket.AF_UNIX)
    connection.connect(path)
    return connection


def shown(connection):
    return ssl.DER_cert_to_PEM_cert(connection.getpeercert(True))


def proxy():
    return agent.get("/v1/praetor/proxies").text


issue("root", "root", AUTHORITY)
first, second = (
    issue(name, name, "subjectAltName=DNS:localhost", "root", serial)
    for name, serial in (("first", "2"), ("second", "3"))
)
path = os.path.join(temp(), "grpc.sock")
sidecar = {"proxy": {"upstreams": [{"destination_name": "db", "local_bind_port": 9191}], "expose": {"checks": True}}}
config = {
    "ports": {"grpc": 8502, "expose_min_port": 23000, "expose_max_port": 23001},
    "addresses": {"grpc": f"{address(1)} unix://{path}", "grpc_tls": address(1)},
    "limits": {"grpc_max_conns_per_client": 2},
    "service": {
        "name": "web",
        "port": 80,
        "connect": {"sidecar_service": sidecar},
        "check": {"http": "http://127.0.0.1:1/health", "interval": "100ms"},
    },
}
agent = Agent(config=config)
check("disconnected" in proxy(), "a proxy without a stream is listed", proxy())
xds = agent.get("/v1/agent/self").json["xDS"]
check(
    xds["Ports"] == {"Plaintext": 8502, "TLS": 8503} and xds["SupportedProxies"]["envoy"],
    "the agent names its ports and versions of Envoy",
    xds,
)
check(
    until(lambda: ":23000" in agent.get("/v1/agent/checks").json["service:web"]["Output"]),
    "an exposed check goes through the proxy's port",
)

with (
    socket.create_connection((address(1), 8502), WAIT_MAX) as one,
    socket.create_connection((address(1), 8502), WAIT_MAX) as two,
):
    check(b"local_app" in clusters(one) and b"local_app" in clusters(two), "the port serves at its address")
    check(
        not clusters(socket.create_connection((address(1), 8502), WAIT_MAX)), "a connection beyond the limit is closed"
    )
    check(until(lambda: "db" in proxy()), "an upstream without instances is named", proxy())

# It counts as the same address, whose connections have to end first.
check(until(lambda: b"local_app" in clusters(local())), "a unix socket serves")

with secured(address(1)) as connection:
    check(b"local_app" in clusters(connection), "without files, a server shows a leaf of the mesh")

agent.stop()
agent.configure({**config, "limits": {}, "tls": {"grpc": {**files("first"), "verify_incoming": True}}})
agent.start()
with secured(address(1), "second") as connection:
    check(
        shown(connection) == first and b"local_app" in clusters(connection),
        "the port shows the certificate of tls.grpc",
    )
check(not clusters(secured(address(1))), "verify_incoming refuses a client without a certificate")

agent.configure({**config, "limits": {}, "tls": {"grpc": {**files("second"), "verify_incoming": True}}})
agent.put("/v1/agent/reload")
check(shown(secured(address(1), "first")) == second, "a reload replaces the certificate")
done()
