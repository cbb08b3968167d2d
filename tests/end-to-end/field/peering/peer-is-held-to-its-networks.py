"""A mesh gateway passes any caller on to the gateways that a peer names. Expected: with `allowed-networks` a peer can name no other address."""

# full: it waits for two leaders and their authorities.
from mesh import *

PEERING = {"connect": {"enabled": True}, "ports": {"grpc_tls": 8503}}
far, home = Agent(config=PEERING), Agent("-datacenter", "dc2", config=PEERING, which=1)
token = until(
    lambda: (got := far.request("POST", "/v1/peering/token", {"PeerName": "home"})).status == 200 and got
).json["PeeringToken"]
request = {"PeerName": "far", "PeeringToken": token, "Meta": {"allowed-networks": "203.0.113.0/24, 2001:db8::/32"}}
check(until(lambda: home.request("POST", "/v1/peering/establish", request).status == 200), "the peering is established")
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


def imported():
    return [
        it["Service"]["TaggedAddresses"]["wan"]["Address"] for it in home.get("/v1/health/connect/db?peer=far").json
    ]


def is_refused(host):
    return any(host in line and "allowed-networks" in line for line in home.output().splitlines())


for allowed in "2001:db8::1", "203.0.113.9":
    move_gateway(allowed)
    check(until(lambda: imported() == [allowed]), f"{allowed} is imported", imported())
for other in "10.0.0.1", "localhost", "0313.0.113.9":
    move_gateway(other)
    check(until(lambda: is_refused(other)) and imported() == [allowed], f"{other} is refused", home.output()[-600:])
check(is_refused(far.host), "so is the address of a server", home.output()[-600:])
done()
