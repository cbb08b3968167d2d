"""Searches for stored values that break the reads of others.

The server port takes values that JSON cannot carry. Each field of the records that a service or a node may write
gets such values in turn. After each write that is accepted, listings must still be JSON, DNS must respond, and the
log must have no exception.
"""

import copy
import http.client
import json
import socket

import pytest

from harness.agents import Agent
from harness.msgpack import pack, unpack, unpack_all
from harness.waiting import WAIT_SECONDS, wait_until

TEXTS = ["", "*", "a\0b", b"\xff\xed\xa0\x80", "a..b/%\\\n", "\u0130\u212a", "x" * 300]
NUMBERS = [0, -1, 2**31 - 1, -(2**31), 2**63 - 1, -(2**63), 2**64 - 1]
MESH = ["praetor/mesh/topology", "internal/ui/service-topology/db?kind=", "praetor/journal"]
CATALOG = [
    "catalog/nodes?near=x",
    "catalog/services",
    "catalog/node/x",
    "health/state/any",
    "health/connect/web?merge-central-config",
    "catalog/service/p",
    "internal/ui/nodes",
    "internal/ui/services",
    "internal/ui/catalog-overview",
    "operator/usage",
    "praetor/status",
    *MESH,
]
HEADERS = {"Add": {"a": "b"}, "Remove": ["c"]}
ENTRIES = {
    "defaults": {
        "Protocol": "http",
        "Meta": {"a": "b"},
        "UpstreamConfig": {"Overrides": [{"Name": "db", "Limits": {"MaxConnections": 1}, "PassiveHealthCheck": {}}]},
    },
    "resolver": {
        "Subsets": {"v": {}},
        "Failover": {"*": {"Targets": [{"Service": "db"}]}},
        "LoadBalancer": {"Policy": "ring_hash", "RingHashConfig": {}},
    },
    "splitter": {"Splits": [{"Weight": 100, "RequestHeaders": HEADERS}]},
    "router": {
        "Routes": [
            {"Match": {"HTTP": {"Header": [{"Name": "a", "Exact": "b"}]}}, "Destination": {"RetryOnStatusCodes": [500]}}
        ]
    },
    "intentions": {"Sources": [{"Name": "db", "Permissions": [{"Action": "allow", "HTTP": {"PathExact": "/"}}]}]},
}


@pytest.mark.full(reason="thousands of writes, each with its reads")
def test_unusual_values_on_the_server_port():
    times = [b"\x01" + bytes([first]) + b"\xff" * 13 for first in (0x7F, 0x80)]
    odd_values = {
        str: TEXTS,
        bytes: times,
        int: NUMBERS,
        float: [1e308, -1e308, float("nan")],
        bool: [True],
        list: [[None], []],
        dict: [None, {"": None}, {b"\xff": "a", b"\xfe": "b"}],
        type(None): [{}, [None], [{}], {"": None}, {"a": {1: 2}}, *times],
    }

    def call(method, body):
        """The error and the reply."""
        with socket.create_connection((agent.address, 8300), WAIT_SECONDS) as server, server.makefile("rb") as file:
            server.sendall(
                b"\0"
                + pack({"Seq": 1, "ServiceMethod": method})
                + pack({"Datacenter": "dc1", **body} if isinstance(body, dict) else body)
            )
            return unpack(file)["Error"], unpack(file)

    def generate_variants(value, path=""):
        for odd in odd_values[type(value)] if path else ():
            yield f"{path} = {odd!r:.30}", odd
        for key, inner in (
            value.items() if isinstance(value, dict) else enumerate(value[:1]) if isinstance(value, list) else ()
        ):
            for what, odd in generate_variants(inner, f"{path}.{key}"):
                changed = copy.copy(value)
                changed[key] = odd
                yield what, changed

    def find_fault(read):
        if read.endswith(".consul"):
            with socket.socket(type=socket.SOCK_DGRAM) as dns:
                dns.settimeout(WAIT_SECONDS)
                dns.sendto(
                    b"id\0\0\0\1"
                    + bytes(6)
                    + b"".join(bytes([len(it)]) + it.encode() for it in read.split("."))
                    + b"\0\0\x21\0\1",
                    (agent.address, 8600),
                )
                return dns.recv(4096)[3] & 15 not in (0, 3) and "no answer"
        try:
            got = agent.get(f"/v1/{read}")
            return got if got.status != 200 else json.loads(got.body.decode()) and None
        except (ValueError, http.client.HTTPException) as error:
            return error

    def search(record, write, reads, undo=lambda reply: None):
        accepted = 0
        for what, changed in [*generate_variants(record), ("nothing", record)]:
            error, reply = write(changed)
            faults = {} if error else {read: fault for read in reads if (fault := find_fault(read))}
            assert not faults, f"all reads work after a write with {what}"
            assert "Exception" not in log.read(), f"the log has no exception after a write with {what}"
            if not error:
                accepted += 1
                undo(reply)
        assert accepted > 5 and not error, f"{accepted} odd records leave {reads[0]} readable: {error}"
        got = agent.put("/v1/snapshot", agent.get("/v1/snapshot").body)
        assert got.status == 200, "a snapshot can be restored"

    agent = Agent(role=("-dev",), config={"log_level": "warn"})
    log = open(agent.log, errors="replace")
    agent.put("/v1/config", {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}})
    proxy = {
        "DestinationServiceName": "web",
        "Config": {"a": 1},
        "Upstreams": [{"DestinationName": "db", "LocalBindPort": 1}],
        "Expose": {"Paths": [{"Path": "/", "ListenerPort": 2, "LocalPathPort": 3}]},
    }
    node = {"Node": "x", "Address": "10.0.0.1", "NodeMeta": {"a": "b"}, "TaggedAddresses": {"wan": "10.0.0.2"}}
    agent.put("/v1/catalog/register", {**node, "Service": {"Service": "db"}})
    agent.put(
        "/v1/catalog/register",
        {
            **node,
            "Check": {"Name": "c", "ServiceID": "p", "Status": "passing"},
            "Service": {"Service": "p", "Kind": "connect-proxy", "Port": 1, "Tags": ["t"], "Proxy": proxy},
        },
    )
    instance = call("Health.ServiceNodes", {"ServiceName": "p"})[1]["Nodes"][0]
    search(
        {**node, "Service": instance["Service"], "Check": instance["Checks"][0]},
        lambda it: call("Catalog.Register", it),
        [*CATALOG, "p.service.consul", "web.connect.consul"],
    )

    for kind, fields in ENTRIES.items():
        kind = f"service-{kind}"
        wait_until(
            lambda: agent.put("/v1/config", {"Kind": kind, "Name": "web", **fields}).status == 200,
            f"the server accepts the {kind} entry",
        )
        entry = unpack_all(call("ConfigEntry.Get", {"Kind": kind, "Name": "web"})[1])[1]
        search(
            entry,
            lambda it: call("ConfigEntry.Apply", pack(kind) + pack({"Datacenter": "dc1", "Op": "upsert", "Entry": it})),
            [
                f"config/{kind}",
                "discovery-chain/web",
                "connect/intentions",
                "health/connect/web?merge-central-config",
                *MESH,
            ],
        )

    agent.put("/v1/session/create", {"TTL": "1h"})
    search(
        {**call("Session.List", {})[1]["Sessions"][0], "ID": ""},
        lambda it: call("Session.Apply", {"Op": "create", "Session": it}),
        ["session/list"],
        lambda session: agent.put(f"/v1/session/destroy/{session}"),
    )

    agent.request(
        "POST",
        "/v1/query",
        {"Name": "first", "Service": {"Service": "p", "Tags": ["t"], "Failover": {"Datacenters": ["dc2"]}}},
    )
    search(
        {**call("PreparedQuery.List", {})[1]["Queries"][0], "ID": "", "Name": "q"},
        lambda it: call("PreparedQuery.Apply", {"Op": "create", "Query": it}),
        ["query"],
        lambda query: (agent.get(f"/v1/query/{query}/execute"), agent.request("DELETE", f"/v1/query/{query}")),
    )

    agent.put("/v1/kv/k", "v")
    search(
        call("KVS.Get", {"Key": "k"})[1]["Entries"][0],
        lambda it: call("KVS.Apply", {"Op": "set", "DirEnt": it}),
        ["kv/?recurse", "kv/?keys", "praetor/keys", "praetor/journal"],
    )
