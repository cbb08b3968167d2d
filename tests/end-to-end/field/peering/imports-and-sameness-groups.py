"""What two peers export is found by HTTP, DNS, prepared queries and the web UI's lists, alone and as a sameness group, and only with the rights for imports."""

from acl import *
from mesh import *

PEERING = {"connect": {"enabled": True}, "ports": {"grpc_tls": 8503}}
PORTS = [{"Name": "sql", "Port": 5432, "Default": True}]
home = AclAgent(config={**acl_config(tokens={"default": "root"}), **PEERING})
peers = {name: Agent(config=PEERING, which=n + 1) for n, name in enumerate(("east", "west"))}


def register(agent, address, status="passing", check="up"):
    must(
        agent.put(
            "/v1/catalog/register",
            {
                "Node": "box",
                "Address": address,
                "Service": {"Service": "db", "Ports": PORTS},
                "Check": {"CheckID": check, "Name": "up", "ServiceID": "db", "Status": status},
            },
        )
    )


def addresses(query, **more):
    return [it["Node"]["Address"] for it in must(home.get(f"/v1/health/service/db?{query}", **more)).json]


def executed():
    return [it["Node"]["Address"] for it in must(home.get("/v1/query/any-db/execute")).json["Nodes"]]


for n, (name, peer) in enumerate(peers.items()):
    register(peer, f"10.0.{n + 1}.1")
    must(peer.put("/v1/catalog/register", {"Node": "other", "Address": "10.9.9.9", "Service": {"Service": "secret"}}))
    entry(peer, "sameness-group", "all", Members=[{"Peer": "home"}])
    entry(peer, "exported-services", "default", Services=[{"Name": "db", "Consumers": [{"SamenessGroup": "all"}]}])
    token = until(
        lambda: (it := peer.request("POST", "/v1/peering/token", {"PeerName": "home"})).status == 200 and it
    ).json["PeeringToken"]
    check(
        until(
            lambda: (
                home.request("POST", "/v1/peering/establish", {"PeerName": name, "PeeringToken": token}).status == 200
            )
        ),
        f"home is peered with {name}",
    )
    check(
        until(lambda: addresses(f"peer={name}") == [f"10.0.{n + 1}.1"]), f"what {name} exports to a group is imported"
    )
east, west = peers.values()
check(
    east.get("/v1/exported-services").json == [{"Service": "db", "Consumers": {"Peers": ["home"]}}],
    "the list of exports names the peers of the group",
)
check(
    [it["Name"] for it in east.get("/v1/internal/ui/exported-services?peer=home").json] == ["db"],
    "and so does the web UI's list",
)
imports = home.get("/v1/imported-services").json
check(
    imports == [{"Service": "db", "SourcePeer": "east"}, {"Service": "db", "SourcePeer": "west"}],
    "the list of imports names each peer",
    imports,
)
check(
    home.get("/v1/imported-services", headers=header(home.token('key "k" { policy = "read" }'))).json == [],
    "the list of imports needs permissions",
)
check(home.get("/v1/health/service/db?peer=east").json[0]["Service"].get("Ports") == PORTS, "named ports are imported")
check(addresses("") == [] and "db" not in home.get("/v1/catalog/services").json, "imports are in no local list")
check(
    home.short("db.service.west.peer.consul") == ["10.0.2.1"]
    and home.short("box.node.east.peer.consul") == ["10.0.1.1"],
    "DNS answers for services and nodes of peers",
)
listed = [(it["Name"], it.get("PeerName")) for it in home.get("/v1/internal/ui/services").json]
check(
    listed == [("consul", None), ("db", "east"), ("db", "west")],
    "the web UI's services have the imports, and nothing that is not exported",
    listed,
)
listed = [(it["Node"], it.get("PeerName")) for it in home.get("/v1/internal/ui/nodes").json]
check(listed == [("n0", None), ("box", "east"), ("box", "west")], "and so have its nodes", listed)

register(home, "10.0.0.1")
entry(home, "sameness-group", "dbs", IncludeLocal=True, Members=[{"Peer": "west"}, {"Peer": "east"}])
must(home.request("POST", "/v1/query", {"Name": "any-db", "Service": {"Service": "db", "SamenessGroup": "dbs"}}))
check(addresses("sameness-group=dbs") == executed() == ["10.0.0.1"], "the group answers with its first member")
index = home.get("/v1/health/service/db?sameness-group=dbs").index
threading.Timer(0.2, register, (home, "10.0.0.1", "critical")).start()
check(
    addresses(f"sameness-group=dbs&index={index}") == executed() == ["10.0.2.1"],
    "a waiting query fails over to the second",
)
register(west, "10.0.2.1", "critical", check="_service_maintenance:db")
check(
    until(lambda: addresses("sameness-group=dbs") == ["10.0.1.1"])
    and home.short("any-db.query.consul") == ["10.0.1.1"],
    "maintenance at a peer moves it to the third",
)
check(home.short("db.service.west.peer.consul") == [], "and DNS leaves that instance out")
check(
    home.get("/v1/health/service/db?sameness-group=dbs&peer=east").status == 400
    and "does not exist" in home.get("/v1/health/service/db?sameness-group=x").text,
    "wrong questions are refused",
)
check("query " in home.root_cli("operator", "downgrade-check").out, "the query prevents a downgrade")

entry(
    home,
    "service-intentions",
    "api",
    Sources=[
        {"Name": "web", "SamenessGroup": "dbs", "Action": "allow"},
        {"Name": "web", "Peer": "east", "Action": "deny"},
    ],
)
matched = lambda by, name: [
    (it.get("SourcePeer"), it["Action"])
    for it in home.get(f"/v1/connect/intentions/match?by={by}&name={name}").json[name] or []
]
check(
    matched("destination", "api") == [(None, "allow"), ("east", "deny"), ("west", "allow")],
    "an intention holds for each member",
    matched("destination", "api"),
)
entry(home, "sameness-group", "dbs", Members=[{"Peer": "west"}])
check(
    matched("source", "web") == []
    and not home.get("/v1/connect/intentions/check?source=web&destination=api").json["Allowed"],
    "and not for this cluster when it has left the group",
)

named = header(home.token('service "db" { policy = "read" } node "box" { policy = "read" }'))
writer = header(home.token('service "web" { policy = "write" }'))
check(
    addresses("peer=east", headers=named) == [] and addresses("peer=east", headers=writer) == ["10.0.1.1"],
    "rules for local names do not read imports, and any service does",
)
check(
    [it.get("PeerName") for it in home.get("/v1/internal/ui/nodes", headers=named).json] == [None],
    "also not in the web UI's lists",
)
check(
    home.put("/v1/catalog/deregister", {"Node": "box", "PeerName": "east"}).status != 200 and addresses("peer=east"),
    "no token removes an import",
)
done()
