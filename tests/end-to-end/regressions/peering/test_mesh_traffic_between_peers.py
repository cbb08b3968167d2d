"""Public reports about the mesh between peers (the numbers are those of hashicorp/consul). Calls pass real proxies
and gateways.
"""

import base64
import json
import re
import subprocess

import pytest

from harness.acl import AclAgent, build_acl_config, build_token_header
from harness.hosts import get_address
from harness.mesh import register_sidecar, start_proxy, write_config_entry
from harness.waiting import wait_for_value, wait_until
from harness.xds import Envoy, find_values

WAN = get_address(9)
COMMON = {
    **build_acl_config({"default": "root"}),
    "ports": {"grpc": 8502, "grpc_tls": 8503},
    "telemetry": {"prometheus_retention_time": "20s", "disable_hostname": True},
}
PORTS = {"api": 9000, "rest": 9001, "legacy": 9002, "local": 9003}


def start_mesh_gateway(at, port, wan):
    return start_proxy(
        at,
        "-gateway",
        "mesh",
        "-register",
        "-address",
        f"{at.address}:{port}",
        "-wan-address",
        f"{wan}:{port}",
        "-bind-address",
        f"all=0.0.0.0:{port}",
    )


@pytest.mark.full(reason="it imports a thousand services, and waits for heartbeats")
def test_mesh_traffic_between_peers():
    far = AclAgent(config={**COMMON, "advertise_addr_wan": WAN, "addresses": {"grpc_tls": WAN}})
    home = AclAgent(config=COMMON, host=1)

    def establish(**fields):
        token = wait_until(
            lambda: (
                (it := far.request("POST", "/v1/peering/token", {"PeerName": "home", **fields})).status == 200 and it
            ),
            "the acceptor generates a peering token",
        ).json["PeeringToken"]
        home.request("POST", "/v1/peering/establish", {"PeerName": "far", "PeeringToken": token}).require_ok()
        return json.loads(base64.b64decode(token))

    def read_peering(at=home, name="far"):
        return at.get("/v1/peering/" + name).require_ok().json

    def list_imports(name, at=home, peer="far", **more):
        return at.get(f"/v1/health/service/{name}?peer={peer}", **more).require_ok().json

    def call(port):
        """The services of the exporter are its agent's API, so the response names the exporter's server."""
        return (
            far.address
            in subprocess.run(
                ["curl", "-sm", "3", f"{home.address}:{port}/v1/status/leader"], capture_output=True, text=True
            ).stdout
        )

    def wait_for_call(what, port):
        wait_until(lambda: call(port), what, pause=0.3)

    def read_gauges(name):
        return re.findall(rf"^consul_{name}\S* (\S+)$", home.get("/v1/agent/metrics?format=prometheus").text, re.M)

    wait_until(lambda: home.get("/v1/connect/ca/roots").status == 200, "the dialer has a CA")
    assert establish()["ServerAddresses"] == [WAN + ":8503"], "#15763: a token has the WAN address"
    for at, peer in ((far, "home"), (home, "far")):
        # The proxies have no tokens, and xDS does not use the agent's default token.
        at.put(
            "/v1/acl/token/00000000-0000-0000-0000-000000000002", {"Policies": [{"Name": "global-management"}]}
        ).require_ok()
        write_config_entry(
            at,
            "exported-services",
            "default",
            Services=[
                {"Name": it, "Consumers": [{"Peer": peer}]}
                for it in ("api", "rest", "legacy", *(f"s{n}" for n in range(500)))
            ],
        )
        at.put(
            "/v1/catalog/register",
            {"Node": "box", "Address": at.address, "Service": {"Service": "legacy", "Port": 8500}},
        ).require_ok()
    wait_for_value(
        lambda: [it["Node"]["Address"] for it in list_imports("legacy")],
        [far.address],
        "#13773: a node without an ID is imported beside a local one of its name",
    )
    wait_for_value(
        lambda: read_peering()["PeerServerAddresses"], [WAN + ":8503"], "#15087: the stream keeps the WAN address"
    )
    wait_for_value(
        lambda: sorted(
            it.get("PeerName", "") for it in home.get("/v1/internal/ui/services").json if it["Name"] == "legacy"
        ),
        ["", "far"],
        "#15172: a local and an imported service are two rows",
    )
    for rules, count in (
        ('service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }', 1),
        ('service "web" { policy = "write" }', 1),
        ('service "legacy" { policy = "read" } node "box" { policy = "read" }', 0),
    ):
        assert len(list_imports("legacy", headers=build_token_header(home.create_token(rules)))) == count, (
            f"#15317: {count} imported instances for {rules}"
        )

    write_config_entry(far, "service-defaults", "rest", Protocol="http")
    write_config_entry(far, "terminating-gateway", "terminating-gateway", Services=[{"Name": "legacy"}])
    for name in ("api", "rest", "legacy"):
        write_config_entry(
            far,
            "service-intentions",
            name,
            Sources=[{"Name": it, "Peer": "home", "Action": "allow"} for it in ("web", "edge")],
        )
    for name in ("api", "rest"):
        register_sidecar(
            far, name, Port=8500, proxy={"LocalServiceAddress": far.address, "Config": {"bind_address": far.address}}
        )
        start_proxy(far, "-sidecar-for", name)
    start_proxy(far, "-gateway", "terminating", "-register", "-address", far.address + ":8444")
    far_gateway = start_mesh_gateway(far, 16201, far.address)
    write_config_entry(home, "service-defaults", "api", Protocol="grpc")
    write_config_entry(home, "service-defaults", "local", Protocol="http")
    write_config_entry(
        home, "service-resolver", "local", Failover={"*": {"Targets": [{"Service": "rest", "Peer": "far"}]}}
    )
    upstreams = [
        {"DestinationName": it, "DestinationPeer": "" if it == "local" else "far", "LocalBindAddress": home.address}
        for it in PORTS
    ]
    web = Envoy(home, register_sidecar(home, "web", upstreams, proxy={"Config": {"bind_address": home.address}}))
    start_proxy(home, "-sidecar-for", "web")
    wait_for_call("#17033: an upstream names a peer whose datacenter has the same name", PORTS["rest"])
    wait_for_call("#15173: local defaults do not change the protocol of an imported service", PORTS["api"])
    wait_for_call("#15833: an HTTP service fails over to a service that only the peer knows", PORTS["local"])
    wait_for_call("#19091: a service behind the peer's terminating gateway is reached", PORTS["legacy"])
    wait_for_value(
        lambda: [it[:4] for it in home.resolve("api.virtual.far.consul")],
        ["240."],
        "#15374: an imported service has a virtual address",
    )
    write_config_entry(far, "service-resolver", "api", Failover={"*": {"Targets": [{"Peer": "home"}]}})
    wait_for_call("#17469: an exported TCP service may fail over", PORTS["api"])
    write_config_entry(
        home,
        "service-defaults",
        "web",
        UpstreamConfig={"Overrides": [{"Name": "rest", "Peer": "far", "Limits": {"MaxConnections": 7}}]},
    )
    wait_for_value(
        lambda: find_values(web.get_cluster("rest."), "max_connections"), [7], "#16122: an override names a peer"
    )

    write_config_entry(home, "service-defaults", "alias", Protocol="http")
    write_config_entry(home, "service-resolver", "alias", Redirect={"Service": "rest", "Peer": "far"})
    write_config_entry(home, "api-gateway", "edge", Listeners=[{"Name": "l", "Port": 9010, "Protocol": "http"}])
    write_config_entry(
        home,
        "http-route",
        "r",
        Parents=[{"Kind": "api-gateway", "Name": "edge"}],
        Rules=[{"Services": [{"Name": "alias"}]}],
    )
    start_proxy(home, "-gateway", "api", "-register", "-service", "edge", "-address", home.address + ":8445")
    wait_for_call("consul-api-gateway 593: a route reaches a peer by a redirect", 9010)

    far_gateway.kill()
    start_mesh_gateway(far, 16202, "localhost")
    for name, port in {**PORTS, "alias": 9010}.items():
        wait_for_call(f"#13422: {name} follows the peer's gateway to a host name", port)
    start_mesh_gateway(home, 16203, home.address)
    write_config_entry(home, "proxy-defaults", "global", MeshGateway={"Mode": "local"})
    wait_for_value(lambda: web.list_ports("rest."), [16203], "#15896: the mode local applies to a peer's services")
    for name, port in {**PORTS, "alias": 9010}.items():
        wait_for_call(f"{name} is reached through both gateways", port)
    for at in (far, home):
        at.put("/v1/config", {"Kind": "mesh", "Peering": {"PeerThroughMeshGateways": True}}).require_ok()
    wait_for_value(
        lambda: read_peering()["PeerServerAddresses"],
        ["localhost:16202"],
        "#14981: the dialer learns the gateway's address",
    )
    # The gateway dials the LAN address of the server, where nothing listens here.
    establish(ServerExternalAddresses=[WAN + ":8503"])

    for at in (far, home):
        for first in range(0, 500, 50):
            at.put(
                "/v1/txn",
                [
                    {
                        "Service": {
                            "Verb": "set",
                            "Node": "box",
                            "Service": {"ID": f"s{n}", "Service": f"s{n}", "Tags": ["t" * 4000]},
                        }
                    }
                    for n in range(first, first + 50)
                ],
            ).require_ok()
    home.stop()
    home.start()
    for at, peer in ((far, "home"), (home, "far")):
        wait_until(
            lambda: read_peering(at, peer)["StreamStatus"]["LastHeartbeat"] and list_imports("s499", at, peer),
            f"#22868: with 500 exports on each side, {peer} sends heartbeats",
        )
    wait_for_value(
        lambda: "1" in read_gauges("peering_healthy"), True, "#14004: a gauge says that the peering is healthy"
    )
    wait_for_value(lambda: "1" in read_gauges("state_peerings"), True, "#13930: a gauge counts the peering")
