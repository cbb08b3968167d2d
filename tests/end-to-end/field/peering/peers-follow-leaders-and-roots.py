"""https://developer.hashicorp.com/consul/docs/connect/cluster-peering
Two clusters of three servers export to each other over TLS. Expected: imports follow exports after the leaders of both are killed, the roots of both
are rotated and a snapshot is restored; a peering that is broken says why; its deletion ends it on both sides.
"""

# full: it needs six servers, and waits for elections.
from cluster import *

MESH = {"connect": {"enabled": True}, "performance": {"raft_multiplier": 2, "leave_drain_time": "1s"}}
east, west = group(dc="east", config=MESH), group(first=3, dc="west", config=MESH)
SIDES = (east, "east", west, "west"), (west, "west", east, "east")


def write_at(servers, method, path, body=None):
    def attempt():
        try:
            got = leader(servers).request(method, path, body)
            return got.status == 200 and got
        except (OSError, http.client.HTTPException):
            return False

    return until(attempt) or sys.exit(f"never written: {path}")


def peering(servers, name):
    return ask(leader(servers), f"/v1/peering/{name}") or {}


def imported(servers, peer):
    return [
        (it["Service"]["Port"], it["Checks"][0]["Status"])
        for it in ask(leader(servers), f"/v1/health/service/web?peer={peer}") or []
    ]


def follows(what, port, status="passing"):
    for own, name, other, _ in SIDES:
        write_at(
            own,
            "PUT",
            "/v1/catalog/register",
            {
                "Node": "x",
                "Address": "10.0.0.1",
                "Service": {"Service": "web", "Port": port},
                "Check": {"CheckID": "c", "Name": "c", "ServiceID": "web", "Status": status},
            },
        )
        check(
            until(lambda: imported(other, name) == [(port, status)]),
            f"{what}: the service of {name}",
            (imported(other, name), peering(other, name)),
        )


def restart_leader(servers):
    killed = leader(servers)
    killed.stop(signal.SIGKILL)
    leader(servers)
    killed.start()


token = write_at(east, "POST", "/v1/peering/token", {"PeerName": "west"}).json["PeeringToken"]
write_at(west, "POST", "/v1/peering/establish", {"PeerName": "east", "PeeringToken": token})
for own, _, _, peer in SIDES:
    write_at(
        own,
        "PUT",
        "/v1/config",
        {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "*", "Consumers": [{"Peer": peer}]}]},
    )
follows("at first", 1)
check(ask(west[0], "/v1/health/service/consul?peer=east") == [], "the servers are not exported")
snapshot = leader(west).get("/v1/snapshot").body
follows("a change of health", 1, "critical")

write_at(west, "PUT", "/v1/snapshot", snapshot)
check(
    until(lambda: imported(west, "east") == [(1, "critical")]),
    "a restored importer gets what it has lost",
    imported(west, "east"),
)
check(until(lambda: imported(east, "west") == [(1, "passing")]), "and exports what it has now", imported(east, "west"))

for own, name, other, _ in SIDES:
    write_at(own, "PUT", "/v1/connect/ca/configuration", {"Provider": "consul", "Config": {"PrivateKeyBits": 384}})
    check(
        until(lambda: len(peering(other, name).get("PeerCAPems", [])) == 2),
        f"the new root of {name} arrives",
        peering(other, name),
    )
restart_leader(east)
follows("the acceptor has a new leader", 2)
restart_leader(west)
follows("the dialer has a new leader", 3)

for it in east:
    it.stop(signal.SIGKILL)
check(
    until(lambda: f"dial tcp {SUBNET}." in peering(west, "east")["StreamStatus"].get("Failure", "")),
    "a broken peering names the address",
    peering(west, "east"),
)
check(
    peering(west, "east")["State"] == "FAILING" and imported(west, "east") == [(3, "passing")],
    "it is failing, and keeps its imports",
)
for it in east:
    it.start(wait=False)
follows("the acceptor is back", 4)

write_at(west, "DELETE", "/v1/peering/east")
check(
    until(lambda: peering(east, "west").get("State") == "TERMINATED"),
    "the acceptor is told of the deletion",
    peering(east, "west"),
)
check(until(lambda: not imported(east, "west") and not imported(west, "east")), "both lose their imports")
check(not any("Unexpected exception" in it.output() for it in east + west), "no server logs an exception")
done()
