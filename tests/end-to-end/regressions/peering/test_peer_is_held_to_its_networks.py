"""A mesh gateway passes any client on to the gateways that a peer names.

Expected: with `allowed-networks` a peer can name no other address.
"""

import pytest

from harness.agents import Agent
from harness.waiting import wait_for_value, wait_until

PEERING = {"connect": {"enabled": True}, "ports": {"grpc_tls": 8503}}


@pytest.mark.full(reason="it waits for two leaders and their CAs")
def test_peer_is_held_to_its_networks():
    far, home = Agent(config=PEERING), Agent("-datacenter", "dc2", config=PEERING, host=1)
    token = wait_until(
        lambda: (got := far.request("POST", "/v1/peering/token", {"PeerName": "home"})).status == 200 and got,
        "the acceptor generates a peering token",
    ).json["PeeringToken"]
    request = {"PeerName": "far", "PeeringToken": token, "Meta": {"allowed-networks": "203.0.113.0/24, 2001:db8::/32"}}
    wait_until(
        lambda: home.request("POST", "/v1/peering/establish", request).status == 200, "the peering is established"
    )
    far.put("/v1/agent/service/register", {"Name": "db", "Port": 1, "Connect": {"SidecarService": {}}})
    far.put(
        "/v1/config",
        {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "db", "Consumers": [{"Peer": "home"}]}]},
    )

    def move_gateway(wan):
        gateway = {
            "Kind": "mesh-gateway",
            "Service": "gateway",
            "Address": "203.0.113.1",
            "Port": 1,
            "TaggedAddresses": {"wan": {"Address": wan, "Port": 443}},
        }
        far.put("/v1/catalog/register", {"Node": "edge", "Address": "203.0.113.1", "Service": gateway})

    def list_imports():
        return [
            it["Service"]["TaggedAddresses"]["wan"]["Address"] for it in home.get("/v1/health/connect/db?peer=far").json
        ]

    def is_rejected(host):
        return any(host in line and "allowed-networks" in line for line in home.read_log().splitlines())

    for allowed in "2001:db8::1", "203.0.113.9":
        move_gateway(allowed)
        wait_for_value(list_imports, [allowed], f"{allowed} is imported")
    for other in "10.0.0.1", "localhost", "0313.0.113.9":
        move_gateway(other)
        wait_until(lambda: is_rejected(other), f"{other} is rejected")
        assert list_imports() == [allowed], f"{other} is not imported"
    assert is_rejected(far.address), "the address of a server is rejected"
