"""A server responds to the calls that a client agent of Consul 1.16.4 makes for a sidecar and for each kind of gateway,
as Consul did (tests/end-to-end/go-partner/captures/rpc/proxies.jsonl). The recorded bytes are sent to the recorded state,
without its peer, and all fields of the replies are compared.
"""

import io
import json
import socket

from harness.agents import Agent
from harness.files import REPOSITORY
from harness.mesh import write_config_entry
from harness.msgpack import unpack, unpack_all
from harness.waiting import WAIT_SECONDS, wait_until

# Rows about the peer. They must get an empty response.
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


def read_reply(file):
    """The error and the body. Replies about entries are a string with several values."""
    error, body = unpack(file)["Error"], unpack(file)
    return {"Error": error, "Body": unpack_all(body) if isinstance(body, bytes) else body}


def normalize(value, path=()):
    """What a client of Go gets from it: no difference between an absent field, nil and a zero value. Consul lists names and links in any order."""
    if isinstance(value, dict):
        fields = {
            key: normalize(member, (*path, key))
            for key, member in sorted(value.items())
            if key not in list_ignored_fields(value)
        }
        return {key: member for key, member in fields.items() if member} or None
    if isinstance(value, list):
        members = [normalize(member, path) for member in value]
        return (sorted(members, key=str) if path[-1] in ("Services", "Gateways") else members) or None
    return type(value) if value and (path[-1] in VOLATILE or path[-2:] == ("Roots", "ID")) else value


def list_ignored_fields(record):
    """The kind of a wildcard's link is up to date here (docs/compatibility/config-entries.md). Consul's agent sets the
    consistency itself. Later releases of Consul need `AutoHostRewrite` in a terminating gateway's link, and 1.16.4 skips it.
    """
    if record.get("GatewayKind") == "terminating-gateway":
        return {"AutoHostRewrite"}
    return {"ServiceKind"} if record.get("FromWildcard") else {"ConsistencyLevel"}


def register(agent, node, name, **fields):
    agent.manage(
        "PUT", "/v1/catalog/register", {"Node": node, "Address": "10.0.0.7", "Service": {"Service": name, **fields}}
    )


def test_consul_agents_can_serve_proxies():
    rows = {
        int(row["id"][-4:]): row
        for row in map(json.loads, open(f"{REPOSITORY}/tests/end-to-end/go-partner/captures/rpc/proxies.jsonl"))
    }

    def send(row):
        with socket.create_connection((home.address, 8300), WAIT_SECONDS) as server, server.makefile("rb") as file:
            server.sendall(b"\0" + bytes.fromhex(row["request"]))
            return read_reply(file)

    def compare(number, row):
        recorded, seen = read_reply(io.BytesIO(bytes.fromhex(row["response"]))), send(row)
        if number in EMPTY:
            recorded["Body"][EMPTY[number]] = None
        assert normalize(seen) == normalize(recorded), (
            f"{number}: {row['method']} for {row['what']}: { {'recorded': normalize(recorded), 'seen': normalize(seen)} }"
        )

    config = {
        "primary_datacenter": "dc1",
        "default_intention_policy": "deny",
        "connect": {"ca_config": {"cluster_id": "0e78a764-001c-3125-4298-9e3da9f31689"}},
    }
    home = Agent(config=config)
    away = Agent("-datacenter", "dc2", "-retry-join-wan", home.address, config=config, host=1)
    write_config_entry(home, "service-defaults", "ledger", Protocol="http")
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
    write_config_entry(home, "service-defaults", "bank", Destination={"Addresses": ["bank.example.test"], "Port": 443})
    write_config_entry(home, "terminating-gateway", "out", Services=[{"Name": "bank"}, {"Name": "mainframe"}])
    write_config_entry(home, "service-intentions", "ledger", Sources=[{"Name": "till", "Action": "allow"}])
    write_config_entry(
        home,
        "service-intentions",
        "bank",
        Sources=[
            {"Name": "door", "Action": "allow"},
            {"Name": "till", "Action": "allow"},
            {"Name": "seed", "Peer": "far", "Action": "deny"},
        ],
    )
    write_config_entry(
        home, "ingress-gateway", "door", Listeners=[{"Port": 9080, "Protocol": "http", "Services": [{"Name": "*"}]}]
    )
    write_config_entry(home, "api-gateway", "front", Listeners=[{"Name": "one", "Port": 83, "Protocol": "http"}])
    write_config_entry(
        home, "http-route", "way", Parents=[{"Name": "front"}], Rules=[{"Services": [{"Name": "ledger"}]}]
    )
    wait_until(lambda: '"Bound"' in home.get("/v1/config/http-route/way").text, "the route is bound")
    wait_until(lambda: "front" in home.get("/v1/config/api-gateway?dc=dc2&stale").text, "the entries are replicated")
    wait_until(
        lambda: "mgw" in away.get("/v1/internal/federation-state/dc2").text,
        "the federation state is written in dc1, and replicated",
    )

    for number, row in rows.items():
        compare(number, row)
