"""Public reports about the mesh between peers (the numbers are those of hashicorp/consul). Calls pass real proxies and gateways."""

# full: imports a thousand services, and waits for heartbeats
import base64

from acl import *
from mesh import *

WAN = address(9)
COMMON = {
    **acl_config({"default": "root"}),
    "ports": {"grpc": 8502, "grpc_tls": 8503},
    "telemetry": {"prometheus_retention_time": "20s", "disable_hostname": True},
}
far = AclAgent(config={**COMMON, "advertise_addr_wan": WAN, "addresses": {"grpc_tls": WAN}})
home = AclAgent(config=COMMON, which=1)
PORTS = {"api": 9000, "rest": 9001, "legacy": 9002, "local": 9003}


def establish(**fields):
    token = until(
        lambda: (it := far.request("POST", "/v1/peering/token", {"PeerName": "home", **fields})).status == 200 and it
    ).json["PeeringToken"]
    must(home.request("POST", "/v1/peering/establish", {"PeerName": "far", "PeeringToken": token}))
    return json.loads(base64.b64decode(token))


def peering(at=home, name="far"):
    return must(at.get("/v1/peering/" + name)).json


def imported(name, at=home, peer="far", **more):
    return must(at.get(f"/v1/health/service/{name}?peer={peer}", **more)).json


def call(port):
    """The services of the exporter are its agent's API, so the answer names the exporter's server."""
    return (
        far.host
        in subprocess.run(
            ["curl", "-sm", "3", f"{home.host}:{port}/v1/status/leader"], capture_output=True, text=True
        ).stdout
    )


def reaches(what, port):
    check(until(lambda: call(port), 0.3), what)


def mesh_gateway(at, port, wan):
    return run_proxy(
        at,
        "-gateway",
        "mesh",
        "-register",
        "-address",
        f"{at.host}:{port}",
        "-wan-address",
        f"{wan}:{port}",
        "-bind-address",
        f"all=0.0.0.0:{port}",
    )


def gauges(name):
    return re.findall(rf"^consul_{name}\S* (\S+)$", home.get("/v1/agent/metrics?format=prometheus").text, re.M)


until(lambda: home.get("/v1/connect/ca/roots").status == 200)
check(establish()["ServerAddresses"] == [WAN + ":8503"], "15763: a token has the WAN address")
for at, peer in ((far, "home"), (home, "far")):
    # The proxies have no tokens, and xDS does not use the agent's default token.
    must(at.put("/v1/acl/token/00000000-0000-0000-0000-000000000002", {"Policies": [{"Name": "global-management"}]}))
    entry(
        at,
        "exported-services",
        "default",
        Services=[
            {"Name": it, "Consumers": [{"Peer": peer}]}
            for it in ("api", "rest", "legacy", *(f"s{n}" for n in range(500)))
        ],
    )
    must(
        at.put(
            "/v1/catalog/register", {"Node": "box", "Address": at.host, "Service": {"Service": "legacy", "Port": 8500}}
        )
    )
expect(
    "13773: a node without an ID is imported beside a local one of its name",
    lambda: [it["Node"]["Address"] for it in imported("legacy")],
    [far.host],
)
expect("15087: the stream keeps the WAN address", lambda: peering()["PeerServerAddresses"], [WAN + ":8503"])
expect(
    "15172: a local and an imported service are two rows",
    lambda: sorted(
        it.get("PeerName", "") for it in home.get("/v1/internal/ui/services").json if it["Name"] == "legacy"
    ),
    ["", "far"],
)
for rules, count in (
    ('service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }', 1),
    ('service "web" { policy = "write" }', 1),
    ('service "legacy" { policy = "read" } node "box" { policy = "read" }', 0),
):
    check(
        len(imported("legacy", headers=header(home.token(rules)))) == count,
        f"15317: {count} imported instances for {rules}",
    )

entry(far, "service-defaults", "rest", Protocol="http")
entry(far, "terminating-gateway", "terminating-gateway", Services=[{"Name": "legacy"}])
for name in ("api", "rest", "legacy"):
    entry(
        far,
        "service-intentions",
        name,
        Sources=[{"Name": it, "Peer": "home", "Action": "allow"} for it in ("web", "edge")],
    )
for name in ("api", "rest"):
    sidecar(far, name, Port=8500, proxy={"LocalServiceAddress": far.host, "Config": {"bind_address": far.host}})
    run_proxy(far, "-sidecar-for", name)
run_proxy(far, "-gateway", "terminating", "-register", "-address", far.host + ":8444")
far_gateway = mesh_gateway(far, 16201, far.host)
entry(home, "service-defaults", "api", Protocol="grpc")
entry(home, "service-defaults", "local", Protocol="http")
entry(home, "service-resolver", "local", Failover={"*": {"Targets": [{"Service": "rest", "Peer": "far"}]}})
upstreams = [
    {"DestinationName": it, "DestinationPeer": "" if it == "local" else "far", "LocalBindAddress": home.host}
    for it in PORTS
]
web = Envoy(home, sidecar(home, "web", upstreams, proxy={"Config": {"bind_address": home.host}}))
run_proxy(home, "-sidecar-for", "web")
reaches("17033: an upstream names a peer whose datacenter has the same name", PORTS["rest"])
reaches("15173: local defaults do not change the protocol of an imported service", PORTS["api"])
reaches("15833: an HTTP service fails over to a service that only the peer knows", PORTS["local"])
reaches("19091: a service behind the peer's terminating gateway is reached", PORTS["legacy"])
expect(
    "15374: an imported service has a virtual address",
    lambda: [it[:4] for it in home.short("api.virtual.far.consul")],
    ["240."],
)
entry(far, "service-resolver", "api", Failover={"*": {"Targets": [{"Peer": "home"}]}})
reaches("17469: an exported TCP service may fail over", PORTS["api"])
entry(
    home,
    "service-defaults",
    "web",
    UpstreamConfig={"Overrides": [{"Name": "rest", "Peer": "far", "Limits": {"MaxConnections": 7}}]},
)
expect("16122: an override names a peer", lambda: find(web.cluster("rest."), "max_connections"), [7])

entry(home, "service-defaults", "alias", Protocol="http")
entry(home, "service-resolver", "alias", Redirect={"Service": "rest", "Peer": "far"})
entry(home, "api-gateway", "edge", Listeners=[{"Name": "l", "Port": 9010, "Protocol": "http"}])
entry(
    home,
    "http-route",
    "r",
    Parents=[{"Kind": "api-gateway", "Name": "edge"}],
    Rules=[{"Services": [{"Name": "alias"}]}],
)
run_proxy(home, "-gateway", "api", "-register", "-service", "edge", "-address", home.host + ":8445")
reaches("consul-api-gateway 593: a route reaches a peer by a redirect", 9010)

far_gateway.kill()
mesh_gateway(far, 16202, "localhost")
for name, port in {**PORTS, "alias": 9010}.items():
    reaches(f"13422: {name} follows the peer's gateway to a host name", port)
mesh_gateway(home, 16203, home.host)
entry(home, "proxy-defaults", "global", MeshGateway={"Mode": "local"})
expect("15896: the mode local applies to a peer's services", lambda: web.ports("rest."), [16203])
for name, port in {**PORTS, "alias": 9010}.items():
    reaches(f"and {name} is reached through both gateways", port)
for at in (far, home):
    must(at.put("/v1/config", {"Kind": "mesh", "Peering": {"PeerThroughMeshGateways": True}}))
expect("14981: the dialer learns the gateway's address", lambda: peering()["PeerServerAddresses"], ["localhost:16202"])
# The gateway dials the LAN address of the server, where nothing listens here.
establish(ServerExternalAddresses=[WAN + ":8503"])

for at in (far, home):
    for first in range(0, 500, 50):
        must(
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
            )
        )
home.stop()
home.start()
for at, peer in ((far, "home"), (home, "far")):
    check(
        until(lambda: peering(at, peer)["StreamStatus"]["LastHeartbeat"] and imported("s499", at, peer)),
        f"22868: with 500 exports on each side, {peer} sends heartbeats",
    )
expect("14004: a gauge says that the peering is healthy", lambda: "1" in gauges("peering_healthy"), True)
expect("13930: and another counts it", lambda: "1" in gauges("state_peerings"), True)
done()
