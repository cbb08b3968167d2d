"""What two peers export is found by HTTP, DNS, prepared queries and the web UI's lists, alone and as a sameness
group, and only with the permissions for imports.
"""

import threading

from harness.acl import AclAgent, build_acl_config, build_token_header
from harness.agents import Agent
from harness.mesh import write_config_entry
from harness.waiting import wait_until

PEERING = {"connect": {"enabled": True}, "ports": {"grpc_tls": 8503}}
PORTS = [{"Name": "sql", "Port": 5432, "Default": True}]


def register(agent, address, status="passing", check="up"):
    agent.put(
        "/v1/catalog/register",
        {
            "Node": "box",
            "Address": address,
            "Service": {"Service": "db", "Ports": PORTS},
            "Check": {"CheckID": check, "Name": "up", "ServiceID": "db", "Status": status},
        },
    ).require_ok()


def test_imports_and_sameness_groups():
    home = AclAgent(config={**build_acl_config(tokens={"default": "root"}), **PEERING})
    peers = {name: Agent(config=PEERING, host=n + 1) for n, name in enumerate(("east", "west"))}

    def list_addresses(query, **more):
        return [it["Node"]["Address"] for it in home.get(f"/v1/health/service/db?{query}", **more).require_ok().json]

    def execute_query():
        return [it["Node"]["Address"] for it in home.get("/v1/query/any-db/execute").require_ok().json["Nodes"]]

    for n, (name, peer) in enumerate(peers.items()):
        register(peer, f"10.0.{n + 1}.1")
        peer.put(
            "/v1/catalog/register", {"Node": "other", "Address": "10.9.9.9", "Service": {"Service": "secret"}}
        ).require_ok()
        write_config_entry(peer, "sameness-group", "all", Members=[{"Peer": "home"}])
        write_config_entry(
            peer, "exported-services", "default", Services=[{"Name": "db", "Consumers": [{"SamenessGroup": "all"}]}]
        )
        token = wait_until(
            lambda: (it := peer.request("POST", "/v1/peering/token", {"PeerName": "home"})).status == 200 and it,
            f"{name} generates a peering token",
        ).json["PeeringToken"]
        wait_until(
            lambda: (
                home.request("POST", "/v1/peering/establish", {"PeerName": name, "PeeringToken": token}).status == 200
            ),
            f"home is peered with {name}",
        )
        wait_until(
            lambda: list_addresses(f"peer={name}") == [f"10.0.{n + 1}.1"], f"what {name} exports to a group is imported"
        )
    east, west = peers.values()
    assert east.get("/v1/exported-services").json == [{"Service": "db", "Consumers": {"Peers": ["home"]}}], (
        "the list of exports names the peers of the group"
    )
    assert [it["Name"] for it in east.get("/v1/internal/ui/exported-services?peer=home").json] == ["db"], (
        "the web UI lists the exports to the group"
    )
    imports = home.get("/v1/imported-services").json
    assert imports == [{"Service": "db", "SourcePeer": "east"}, {"Service": "db", "SourcePeer": "west"}], (
        "the list of imports names each peer"
    )
    assert (
        home.get(
            "/v1/imported-services", headers=build_token_header(home.create_token('key "k" { policy = "read" }'))
        ).json
        == []
    ), "the list of imports needs permissions"
    assert home.get("/v1/health/service/db?peer=east").json[0]["Service"].get("Ports") == PORTS, (
        "named ports are imported"
    )
    assert list_addresses("") == [] and "db" not in home.get("/v1/catalog/services").json, (
        "imports are in no local list"
    )
    assert home.resolve("db.service.west.peer.consul") == ["10.0.2.1"] and home.resolve(
        "box.node.east.peer.consul"
    ) == ["10.0.1.1"], "DNS responds for services and nodes of peers"
    listed = [(it["Name"], it.get("PeerName")) for it in home.get("/v1/internal/ui/services").json]
    assert listed == [("consul", None), ("db", "east"), ("db", "west")], (
        "the web UI's services have the imports, and nothing that is not exported"
    )
    listed = [(it["Node"], it.get("PeerName")) for it in home.get("/v1/internal/ui/nodes").json]
    assert listed == [("n0", None), ("box", "east"), ("box", "west")], "the web UI lists the imported nodes"

    register(home, "10.0.0.1")
    write_config_entry(home, "sameness-group", "dbs", IncludeLocal=True, Members=[{"Peer": "west"}, {"Peer": "east"}])
    home.request(
        "POST", "/v1/query", {"Name": "any-db", "Service": {"Service": "db", "SamenessGroup": "dbs"}}
    ).require_ok()
    assert list_addresses("sameness-group=dbs") == execute_query() == ["10.0.0.1"], (
        "the group resolves to its first member"
    )
    index = home.get("/v1/health/service/db?sameness-group=dbs").index
    threading.Timer(0.2, register, (home, "10.0.0.1", "critical")).start()
    assert list_addresses(f"sameness-group=dbs&index={index}") == execute_query() == ["10.0.2.1"], (
        "a blocking query fails over to the second member"
    )
    register(west, "10.0.2.1", "critical", check="_service_maintenance:db")
    wait_until(
        lambda: list_addresses("sameness-group=dbs") == ["10.0.1.1"],
        "maintenance at a peer moves the group to its third member",
    )
    assert home.resolve("any-db.query.consul") == ["10.0.1.1"], "the prepared query moves to the third member"
    assert home.resolve("db.service.west.peer.consul") == [], "DNS omits the instance in maintenance"
    assert (
        home.get("/v1/health/service/db?sameness-group=dbs&peer=east").status == 400
        and "does not exist" in home.get("/v1/health/service/db?sameness-group=x").text
    ), "invalid requests for a group are rejected"
    assert "query " in home.run_root_cli("operator", "downgrade-check").out, "the query prevents a downgrade"

    write_config_entry(
        home,
        "service-intentions",
        "api",
        Sources=[
            {"Name": "web", "SamenessGroup": "dbs", "Action": "allow"},
            {"Name": "web", "Peer": "east", "Action": "deny"},
        ],
    )

    def match_intentions(by, name):
        return [
            (it.get("SourcePeer"), it["Action"])
            for it in home.get(f"/v1/connect/intentions/match?by={by}&name={name}").json[name] or []
        ]

    assert match_intentions("destination", "api") == [(None, "allow"), ("east", "deny"), ("west", "allow")], (
        "an intention holds for each member"
    )
    write_config_entry(home, "sameness-group", "dbs", Members=[{"Peer": "west"}])
    assert (
        match_intentions("source", "web") == []
        and not home.get("/v1/connect/intentions/check?source=web&destination=api").json["Allowed"]
    ), "the intention no longer applies to this cluster after it has left the group"

    named = build_token_header(home.create_token('service "db" { policy = "read" } node "box" { policy = "read" }'))
    writer = build_token_header(home.create_token('service "web" { policy = "write" }'))
    assert list_addresses("peer=east", headers=named) == [] and list_addresses("peer=east", headers=writer) == [
        "10.0.1.1"
    ], "rules for local names do not read imports, and any service does"
    assert [it.get("PeerName") for it in home.get("/v1/internal/ui/nodes", headers=named).json] == [None], (
        "rules for local names do not reveal imports in the web UI"
    )
    assert home.put("/v1/catalog/deregister", {"Node": "box", "PeerName": "east"}).status != 200 and list_addresses(
        "peer=east"
    ), "no token removes an import"
