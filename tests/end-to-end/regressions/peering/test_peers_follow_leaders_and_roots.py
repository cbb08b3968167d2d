"""Two clusters of three servers export to each other over TLS.

Expected: imports follow exports after the leaders of both are killed, the roots of both are rotated and a snapshot
is restored; a peering that is broken says why; its deletion ends it on both sides.

https://developer.hashicorp.com/consul/docs/connect/cluster-peering
"""

import pytest

from harness.agents import CONNECTION_ERRORS
from harness.clusters import start_cluster, wait_for_leader
from harness.hosts import SUBNET
from harness.waiting import wait_for_value, wait_until

MESH = {"connect": {"enabled": True}, "performance": {"raft_multiplier": 2, "leave_drain_time": "1s"}}


def write_at(servers, method, path, body=None):
    def attempt():
        try:
            got = wait_for_leader(servers).request(method, path, body)
            return got.status == 200 and got
        except CONNECTION_ERRORS:
            return False

    return wait_until(attempt, f"the leader accepts {method} {path}")


def read_peering(servers, name):
    return wait_for_leader(servers).try_get(f"/v1/peering/{name}") or {}


def list_imports(servers, peer):
    return [
        (it["Service"]["Port"], it["Checks"][0]["Status"])
        for it in wait_for_leader(servers).try_get(f"/v1/health/service/web?peer={peer}") or []
    ]


def restart_leader(servers):
    killed = wait_for_leader(servers)
    killed.kill()
    wait_for_leader(servers)
    killed.start()


@pytest.mark.full(reason="it needs six servers, and waits for elections")
def test_peers_follow_leaders_and_roots():
    east, west = start_cluster(dc="east", config=MESH), start_cluster(first=3, dc="west", config=MESH)
    sides = (east, "east", west, "west"), (west, "west", east, "east")

    def change_and_wait(what, port, status="passing"):
        for own, name, other, _ in sides:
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
            wait_until(
                lambda: list_imports(other, name) == [(port, status)],
                f"{what}: the peer imports the service of {name}",
                show=lambda: ((list_imports(other, name), read_peering(other, name))),
            )

    token = write_at(east, "POST", "/v1/peering/token", {"PeerName": "west"}).json["PeeringToken"]
    write_at(west, "POST", "/v1/peering/establish", {"PeerName": "east", "PeeringToken": token})
    for own, _, _, peer in sides:
        write_at(
            own,
            "PUT",
            "/v1/config",
            {
                "Kind": "exported-services",
                "Name": "default",
                "Services": [{"Name": "*", "Consumers": [{"Peer": peer}]}],
            },
        )
    change_and_wait("at first", 1)
    assert west[0].try_get("/v1/health/service/consul?peer=east") == [], "the servers are not exported"
    snapshot = wait_for_leader(west).get("/v1/snapshot").body
    change_and_wait("a change of health", 1, "critical")

    write_at(west, "PUT", "/v1/snapshot", snapshot)
    wait_for_value(lambda: list_imports(west, "east"), [(1, "critical")], "a restored importer gets what it has lost")
    wait_for_value(
        lambda: list_imports(east, "west"), [(1, "passing")], "a restored cluster exports its restored state"
    )

    for own, name, other, _ in sides:
        write_at(own, "PUT", "/v1/connect/ca/configuration", {"Provider": "consul", "Config": {"PrivateKeyBits": 384}})
        wait_until(
            lambda: len(read_peering(other, name).get("PeerCAPems", [])) == 2,
            f"the new root of {name} arrives",
            show=lambda: read_peering(other, name),
        )
    restart_leader(east)
    change_and_wait("the acceptor has a new leader", 2)
    restart_leader(west)
    change_and_wait("the dialer has a new leader", 3)

    for it in east:
        it.kill()
    wait_until(
        lambda: f"dial tcp {SUBNET}." in read_peering(west, "east")["StreamStatus"].get("Failure", ""),
        "a broken peering names the address",
        show=lambda: read_peering(west, "east"),
    )
    assert read_peering(west, "east")["State"] == "FAILING" and list_imports(west, "east") == [(3, "passing")], (
        "the peering is failing, and keeps its imports"
    )
    for it in east:
        it.start(wait=False)
    change_and_wait("the acceptor is back", 4)

    write_at(west, "DELETE", "/v1/peering/east")
    wait_until(
        lambda: read_peering(east, "west").get("State") == "TERMINATED",
        "the acceptor is told of the deletion",
        show=lambda: read_peering(east, "west"),
    )
    wait_until(lambda: not list_imports(east, "west") and not list_imports(west, "east"), "both lose their imports")
    assert not any("Unexpected exception" in it.read_log() for it in east + west), "no server logs an exception"
