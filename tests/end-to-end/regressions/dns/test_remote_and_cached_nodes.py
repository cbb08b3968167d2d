"""The nodes of other datacenters and of cluster peers, and cached nodes, are found as in Consul."""

import pytest

from harness.agents import Agent
from harness.clusters import start_client
from harness.mesh import write_config_entry
from harness.waiting import wait_for_value, wait_until

pytestmark = pytest.mark.full(reason="each case needs two agents")
NODE = {"Node": "x", "Address": "10.0.0.1", "TaggedAddresses": {"wan": "198.18.0.1"}, "Service": {"Service": "web"}}


def test_cached_node_resolves_without_a_server(agent):
    client = start_client(1, config={"dns_config": {"use_cache": True}})
    agent.manage("PUT", "/v1/catalog/register", NODE)
    assert client.resolve("x.node.consul") == ["10.0.0.1"], "the node resolves"
    agent.kill()
    assert client.resolve("x.node.consul") == ["10.0.0.1"], "the node still resolves"


def test_peer_has_wan_addresses():
    config = {"translate_wan_addrs": True, "ports": {"grpc": 8502}}
    home, peer = Agent(config=config), Agent(host=1, config=config)
    wait_until(lambda: all(it.get("/v1/connect/ca/roots").json.get("Roots") for it in (home, peer)), "both have a CA")
    token = home.manage("POST", "/v1/peering/token", {"PeerName": "p"})
    peer.manage("POST", "/v1/peering/establish", {"PeerName": "home", **token})
    peer.manage("PUT", "/v1/catalog/register", NODE)
    write_config_entry(
        peer, "exported-services", "default", Services=[{"Name": "web", "Consumers": [{"Peer": "home"}]}]
    )
    wait_for_value(lambda: home.resolve("web.service.p.peer.consul"), ["198.18.0.1"], "DNS has the WAN address")


def test_near_sorts_in_another_datacenter(agent):
    other = Agent("-datacenter=dc2", f"-retry-join-wan={agent.address}", host=1)
    for name, place in (("x", 0.3), ("y", 0.2), ("z", 0.1)):
        other.manage("PUT", "/v1/catalog/register", {**NODE, "Node": name})
        coordinate = {"Vec": [place] * 8, "Error": 1, "Height": 0.001}
        other.manage("PUT", "/v1/coordinate/update", {"Node": name, "Coord": coordinate})
    other.manage("POST", "/v1/query", {"Name": "q", "Service": {"Service": "web"}})
    wait_until(lambda: agent.try_get("/v1/coordinate/node/z?dc=dc2"), "the coordinates are stored")
    for _ in range(10):
        found = agent.get("/v1/health/service/web?dc=dc2&near=z").json
        found += agent.get("/v1/query/q/execute?dc=dc2&near=z").json["Nodes"]
        assert [it["Node"]["Node"] for it in found] == list("zyxzyx"), "both reads sort by distance"
