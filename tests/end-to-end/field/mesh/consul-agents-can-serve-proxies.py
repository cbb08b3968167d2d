"""A server answers the calls that a client agent of Consul 1.16.4 makes for a sidecar and for each kind of gateway, as Consul did
(tests/end-to-end/peer/captures/rpc/proxies.jsonl). The recorded bytes are sent to the recorded state, without its peer, and all fields of the replies are compared.
"""

import socket

from field import *
from msgpack import *

ROWS = {
    int(row["id"][-4:]): row
    for row in map(json.loads, open(f"{REPOSITORY}/tests/end-to-end/peer/captures/rpc/proxies.jsonl"))
}
# Rows about the peer. They must be answered, with nothing.
EMPTY = {9: "Services", 15: "Nodes", 24: "Services", 30: "Services"}
# Each cluster has other values; the types must be equal.
VOLATILE = {
    "Index",
    "CreateIndex",
    "ModifyIndex",
    "Hash",
    "LastTransitionTime",
    "ActiveRootID",
    "SigningKeyID",
    "RootCert",
    "CertPEM",
    "SerialNumber",
    "NotBefore",
    "NotAfter",
    "ValidAfter",
    "ValidBefore",
}


def reply_in(file):
    """The error and the body. Replies about entries are a string with several values."""
    error, body = unpack(file)["Error"], unpack(file)
    return {"Error": error, "Body": unpack_all(body) if isinstance(body, bytes) else body}


def ask(row):
    with socket.create_connection((home.host, 8300), WAIT_MAX) as server, server.makefile("rb") as file:
        server.sendall(b"\0" + bytes.fromhex(row["request"]))
        return reply_in(file)


def plain(value, path=()):
    """What a client of Go gets from it: no difference between an absent field, nil and a zero value. Consul lists names and links in any order."""
    if isinstance(value, dict):
        fields = {
            key: plain(member, (*path, key)) for key, member in sorted(value.items()) if key not in ignored_in(value)
        }
        return {key: member for key, member in fields.items() if member} or None
    if isinstance(value, list):
        members = [plain(member, path) for member in value]
        return (sorted(members, key=str) if path[-1] in ("Services", "Gateways") else members) or None
    return type(value) if value and (path[-1] in VOLATILE or path[-2:] == ("Roots", "ID")) else value


def ignored_in(record):
    """The kind of a wildcard's link is up to date here (docs/compatibility/config-entries.md). Consul's agent sets the consistency itself."""
    return {"ServiceKind"} if record.get("FromWildcard") else {"ConsistencyLevel"}


def compare(number, row):
    recorded, seen = reply_in(io.BytesIO(bytes.fromhex(row["response"]))), ask(row)
    if number in EMPTY:
        recorded["Body"][EMPTY[number]] = None
    check(
        plain(seen) == plain(recorded),
        f"{number}: {row['method']} for {row['what']}",
        {"recorded": plain(recorded), "seen": plain(seen)},
    )


def write_to(agent, path, body):
    if (answer := agent.put(path, body)).status != 200:
        sys.exit(f"WRONG {body}: {answer}")


def entry(kind, name, **fields):
    write_to(home, "/v1/config", {"Kind": kind, "Name": name, **fields})


def register(agent, node, name, **fields):
    write_to(
        agent, "/v1/catalog/register", {"Node": node, "Address": "10.0.0.7", "Service": {"Service": name, **fields}}
    )


config = {
    "primary_datacenter": "dc1",
    "default_intention_policy": "deny",
    "connect": {"ca_config": {"cluster_id": "0e78a764-001c-3125-4298-9e3da9f31689"}},
}
home = Agent(config=config)
away = Agent("-datacenter", "dc2", "-retry-join-wan", home.host, config=config, which=1)
entry("service-defaults", "ledger", Protocol="http")
register(home, "host", "ledger")
register(home, "host", "ledger-side", Kind="connect-proxy", Port=21000, Proxy={"DestinationServiceName": "ledger"})
register(home, "host", "till")
register(home, "host", "mainframe")
register(home, "host", "out", Kind="terminating-gateway", Port=8444)
register(
    away,
    "edge",
    "mgw",
    Kind="mesh-gateway",
    Port=8443,
    Meta={"consul-wan-federation": "1"},
    TaggedAddresses={"wan": {"Address": "10.2.0.1", "Port": 8443}},
)
entry("service-defaults", "bank", Destination={"Addresses": ["bank.example.test"], "Port": 443})
entry("terminating-gateway", "out", Services=[{"Name": "bank"}, {"Name": "mainframe"}])
entry("service-intentions", "ledger", Sources=[{"Name": "till", "Action": "allow"}])
entry(
    "service-intentions",
    "bank",
    Sources=[
        {"Name": "door", "Action": "allow"},
        {"Name": "till", "Action": "allow"},
        {"Name": "seed", "Peer": "far", "Action": "deny"},
    ],
)
entry("ingress-gateway", "door", Listeners=[{"Port": 9080, "Protocol": "http", "Services": [{"Name": "*"}]}])
entry("api-gateway", "front", Listeners=[{"Name": "one", "Port": 83, "Protocol": "http"}])
entry("http-route", "way", Parents=[{"Name": "front"}], Rules=[{"Services": [{"Name": "ledger"}]}])
check(until(lambda: '"Bound"' in home.get("/v1/config/http-route/way").text), "the route is bound")
check(until(lambda: "front" in home.get("/v1/config/api-gateway?dc=dc2&stale").text), "the entries are replicated")
check(
    until(lambda: "mgw" in away.get("/v1/internal/federation-state/dc2").text),
    "the federation state is written in dc1, and replicated",
)

for number, row in ROWS.items():
    compare(number, row)
done()
