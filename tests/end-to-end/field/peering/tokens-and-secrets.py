"""A peering from token to deletion, asked at a client agent and at a follower, with a gRPC port that demands certificates (tests/support/surface/core.tsv)."""

from cluster import *
from concurrent.futures import ThreadPoolExecutor
from http2 import *
from mesh import entry, must
import base64
import ssl

folder = temp()
for command in (["ca", "create"], ["cert", "create", "-server"]):
    subprocess.run([BINARY, "tls", *command], cwd=folder, check=True, capture_output=True)
files = {
    "ca_file": folder + "/consul-agent-ca.pem",
    "cert_file": folder + "/dc1-server-consul-0.pem",
    "key_file": folder + "/dc1-server-consul-0-key.pem",
}
dialer = server(2, expect=1, join=2, dc="dc2")
off = server(4, expect=1, join=4, config={"peering": {"enabled": False}})
servers = group(2, config={"tls": {"grpc": {**files, "verify_incoming": True}}, "locality": {"region": "north"}})
agent = client(3, join=2, dc="dc2")
acceptor = leader(servers)
follower = servers[servers[0] is acceptor]


def generate(at, name, **more):
    return must(at.request("POST", "/v1/peering/token", {"PeerName": name, **more})).json["PeeringToken"]


def establish(name, token):
    return agent.request("POST", "/v1/peering/establish", {"PeerName": name, "PeeringToken": token})


def state(at, name):
    return (ask(at, "/v1/peering/" + name) or {}).get("State")


def call(connection, method, body):
    """The fields of the reply; None if there is none."""
    with connection:
        fields = {
            ":method": "POST",
            ":scheme": "http",
            ":path": "/hashicorp.consul." + method,
            ":authority": "x",
            "content-type": "application/grpc",
        }
        connection.sendall(PREFACE + frame(SETTINGS, 0, 0) + headers(fields) + data(message(body), ends=True))
        reply = b""
        for kind, flags, payload in frames(connection):
            reply += payload if kind == DATA else b""
            if kind == HEADERS and flags & END_STREAM:
                return list(fields_of(reply[5:])) if reply else None


def internal(at, method, body):
    connection = socket.create_connection((at.host, 8300), WAIT_MAX)
    connection.sendall(b"\x08")
    return call(connection, "internal.peering.PeeringService/" + method, body)


def secured(name, shows=False, **trust):
    context = ssl.create_default_context(**trust)
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    if shows:
        context.load_cert_chain(files["cert_file"], files["key_file"])
    return context.wrap_socket(socket.create_connection((acceptor.host, 8503), WAIT_MAX), server_hostname=name)


until(lambda: ask(acceptor, "/v1/connect/ca/roots") and off.ready())
check("peering must be enabled" in off.get("/v1/peerings").text, "peering.enabled")

# Only the follower is dialed, which forwards the exchange.
replaced, token = (generate(follower, "dialer", ServerExternalAddresses=[follower.host + ":8503"]) for _ in range(2))
inside = json.loads(base64.b64decode(token))
check(
    sorted(inside["ServerAddresses"]) == [it.host + ":8503" for it in servers]
    and inside["Remote"]["Locality"] == {"Region": "north"},
    "a token names all servers and their locality",
    inside,
)
check(
    (got := establish("one", replaced)).status == 403 and got.text.startswith("a new peering token must be generated"),
    "a replaced token is refused",
    got,
)
with ThreadPoolExecutor() as pool:
    statuses = sorted(it.status for it in pool.map(lambda name: establish(name, token), ["one", "two", "three"]))
check(statuses == [200, 403, 403], "of three uses of a token at once, one succeeds", statuses)
revoked = generate(acceptor, "revoked")
must(follower.request("DELETE", "/v1/peering/revoked"))
check(establish("four", revoked).status == 403, "the token of a deleted peering is refused")

FEATURES = "dataplane.DataplaneService/GetSupportedDataplaneFeatures"
check(
    call(secured("localhost", shows=True, cafile=files["ca_file"]), FEATURES, b""),
    "a client with a certificate gets the configured one, and all services",
)
check(
    call(secured(inside["ServerName"], cadata="".join(inside["CA"])), FEATURES, b"") is None,
    "the name for peers opens no other service",
)
try:
    check(not call(secured("localhost", cafile=files["ca_file"]), FEATURES, b""), "any other name needs a certificate")
except (ssl.SSLError, ConnectionError):
    pass

# A new token replaces the secret of the stream, and here the addresses.
name = next(it["Name"] for it in agent.get("/v1/peerings").json if it["State"] != "PENDING")
for other in {"one", "two", "three", "four"} - {name}:
    must(agent.request("DELETE", "/v1/peering/" + other))
check(
    until(lambda: [it["Name"] for it in agent.get("/v1/peerings").json] == [name]),
    "peerings that were never established are deleted",
)
must(establish(name, token := generate(acceptor, "dialer", ServerExternalAddresses=[acceptor.host + ":8503"])))
check(
    until(lambda: state(agent, name) == state(follower, "dialer") == "ACTIVE"),
    "the stream opens with the new secret",
    agent.get("/v1/peering/" + name),
)
check(establish(name, token).status == 403 and state(agent, name) == "ACTIVE", "a used token leaves the stream alone")
check(
    establish(name, revoked).status == 403 and agent.get("/v1/peering/" + name).json["PeerID"] == inside["PeerID"],
    "and so does a refused token of another peering",
)

trusted = lambda service, kind="": [
    dict(fields_of(it))[2]
    for number, it in internal(follower, "TrustBundleListByService", text_field(1, service) + text_field(4, kind))
    if number == 2
]
check(until(lambda: trusted("gateway", "mesh-gateway")) == [b"dialer"], "a mesh gateway trusts every peer")
check(
    b"BEGIN CERTIFICATE" in dict(internal(follower, "TrustBundleRead", text_field(1, "dialer")))[2], "TrustBundleRead"
)
entry(acceptor, "service-resolver", "alias", Redirect={"Service": "db"})
entry(
    acceptor,
    "exported-services",
    "default",
    Services=[{"Name": it, "Consumers": [{"Peer": "dialer"}]} for it in ("alias", "web")],
)
check(
    [trusted(it) for it in ("web", "db", "cart")] == [[b"dialer"], [b"dialer"], []],
    "a sidecar trusts the peers whose exports lead to it",
)

with ThreadPoolExecutor() as pool:
    waiting = pool.submit(agent.get, f"/v1/peerings?index={(index := agent.get('/v1/peerings').index)}&wait=50s")
    internal(dialer, "PeeringWrite", text_field(1, text_field(2, "written")))
    check(waiting.result().index > index, "a client agent's blocking query ends with a change")
check(state(agent, "written") == "PENDING", "PeeringWrite")
check(
    agent.get("/v1/peerings", headers={"X-Consul-Token": "\xe4" * 5000}).status == 200,
    "a token that gRPC cannot carry does not fail the call",
)

# More nodes than one log entry removes.
for first in (0, 60, 120):
    must(
        acceptor.put(
            "/v1/txn",
            [
                op
                for n in range(first, first + 60)
                for op in (
                    {"Node": {"Verb": "set", "Node": {"Node": f"h{n}", "Address": "10.0.0.1"}}},
                    {"Service": {"Verb": "set", "Node": f"h{n}", "Service": {"ID": "web", "Service": "web"}}},
                )
            ],
        )
    )
imported = lambda: len(agent.get("/v1/health/service/web?peer=" + name).json)
check(until(lambda: imported() == 180), "the instances are imported", imported())
must(follower.request("DELETE", "/v1/peering/dialer"))
check(
    until(lambda: acceptor.get("/v1/peerings").json == []) and not trusted("gateway", "mesh-gateway"),
    "the side that deletes keeps nothing, also no bundle (PeeringTrustBundleDelete)",
)
check(until(lambda: state(agent, name) == "TERMINATED" and imported() == 0), "the other side keeps only the record")

token = generate(acceptor, "late", ServerExternalAddresses=[acceptor.host + ":8503"])
acceptor.process.send_signal(signal.SIGSTOP)
with ThreadPoolExecutor() as pool:
    waiting = pool.submit(establish, "late", token)
    until(lambda: state(dialer, "late"))
    must(dialer.request("DELETE", "/v1/peering/late"))
    until(lambda: dialer.get("/v1/peering/late").status == 404)
    acceptor.process.send_signal(signal.SIGCONT)
    check(
        waiting.result().status != 200 and dialer.get("/v1/peering/late").status == 404,
        "a peering that is deleted during establish stays deleted",
    )
done()
