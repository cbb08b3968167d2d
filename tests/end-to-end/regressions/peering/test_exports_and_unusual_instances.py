"""Public reports about Consul's cluster peering (the numbers are those of hashicorp/consul), and odd instances that
its catalog accepts.
"""

import json
import os
import subprocess

import pytest

from harness.agents import Agent
from harness.files import PROGRAMS, make_directory, write_file
from harness.mesh import write_config_entry
from harness.pki import CA_EXTENSIONS, issue_certificate, run_openssl
from harness.waiting import wait_for_value, wait_until

PEERING = {"connect": {"enabled": True}, "ports": {"grpc_tls": 8503}}
ONE, TWO = "AAAAAAAA-0000-0000-0000-00000000000A", "bbbbbbbb-0000-0000-0000-00000000000b"


def read_state(at, name):
    return it.json["State"] if (it := at.get("/v1/peering/" + name)).status == 200 else None


@pytest.mark.full(reason="it needs Terraform (`eng/setup.sh other-tools`)")
def test_exports_and_unusual_instances():
    far, home = Agent(config=PEERING), Agent("-datacenter", "dc2", config=PEERING, host=1)

    def register(node, name, status=None, at=far, node_fields=None, **fields):
        service = {"Service": name, "ID": name, **fields}
        checks = (
            [{"CheckID": "up-" + service["ID"][:99], "Name": "up", "ServiceID": service["ID"], "Status": status}]
            if status
            else []
        )
        at.put(
            "/v1/catalog/register",
            {"Node": node, "Address": "10.0.0.1", **(node_fields or {}), "Service": service, "Checks": checks},
        ).require_ok()

    def export(*names, at=far, to="home"):
        write_config_entry(
            at, "exported-services", "default", Services=[{"Name": it, "Consumers": [{"Peer": to}]} for it in names]
        )

    def list_imports(name, query="", at=home, peer="far"):
        return at.get(f"/v1/health/service/{name}?peer={peer}{query}").require_ok().json

    def list_nodes(name, query=""):
        return sorted(it["Node"]["Node"] for it in list_imports(name, query))

    def list_statuses(name):
        return [check["Status"] for it in list_imports(name) for check in it["Checks"]]

    def generate():
        return wait_until(
            lambda: (it := far.request("POST", "/v1/peering/token", {"PeerName": "home"})).status == 200 and it,
            "the acceptor generates a peering token",
        ).json["PeeringToken"]

    def establish():
        home.request("POST", "/v1/peering/establish", {"PeerName": "far", "PeeringToken": generate()}).require_ok()
        wait_for_value(
            lambda: (read_state(home, "far"), read_state(far, "home")), ("ACTIVE", "ACTIVE"), "the peering is active"
        )

    wait_until(lambda: home.get("/v1/connect/ca/roots").status == 200, "the dialer has a CA")
    establish()
    generate()
    assert read_state(far, "home") == "ACTIVE", "#13666: a second token keeps the state"
    export("*")

    meta = {f"k{n}": "v" * 512 for n in range(64)}
    register(
        "Odd.Nöde/1",
        "MiXed",
        node_fields={"ID": ONE, "Address": "db.example.com", "NodeMeta": {"consul-version": "1.16.4", "a b": ""}},
        ID="ID/with: ö" + "i" * 1000,
        Meta=meta,
        Tags=["", "a", "a"],
    )
    register("plain", "socket", SocketPath="/run/s.sock")
    register("plain", "native", Connect={"Native": True}, Address="2001:db8::1", Port=70000)
    wait_for_value(
        lambda: [it["Service"]["Meta"] for it in list_imports("mixed")],
        [meta],
        "odd names, IDs and full metadata are imported",
    )
    wait_for_value(
        lambda: [(it["Service"].get("SocketPath"), it["Checks"]) for it in list_imports("socket")],
        [("/run/s.sock", [])],
        "a service with a socket and no checks is imported",
    )
    wait_for_value(
        lambda: [it["Service"]["Connect"] for it in list_imports("native")],
        [{}],
        "a native instance is an ordinary one",
    )
    assert list_imports("consul") == [], "#21624: the servers are not exported"

    for name in ("a", "b"):
        register("old", name, "passing", node_fields={"ID": TWO})
    wait_for_value(lambda: list_nodes("a") + list_nodes("b"), ["old", "old"], "two services share a node")
    for name in ("a", "b"):
        register("new", name, "passing", node_fields={"ID": TWO})
    wait_for_value(lambda: list_nodes("a") + list_nodes("b"), ["new", "new"], "a renamed node keeps both services")
    register("new", "a", "passing", node_fields={"ID": TWO.replace("b", "c")})
    wait_for_value(
        lambda: [it["Node"]["ID"][0] for it in list_imports("a") + list_imports("b")],
        ["c", "c"],
        "a reinstalled node keeps both services",
    )
    register("NEW", "a", "warning", node_fields={"ID": TWO.replace("b", "c")})
    wait_for_value(
        lambda: list_statuses("a") + list_statuses("b"),
        ["warning", "passing"],
        "a node in another case is the same node",
    )
    far.put(
        "/v1/catalog/register",
        {"Node": "NEW", "SkipNodeUpdate": True, "Check": {"CheckID": "disk", "Name": "disk", "Status": "critical"}},
    ).require_ok()
    wait_for_value(
        lambda: list_statuses("a") + list_statuses("b"),
        ["critical", "critical"],
        "#15615: the worst check counts, also a node's",
    )
    far.put("/v1/catalog/deregister", {"Node": "NEW", "ServiceID": "a"}).require_ok()
    wait_for_value(
        lambda: (len(list_imports("a")), len(list_imports("b"))),
        (0, 1),
        "#13367: an instance goes, and its neighbor stays",
    )

    far.put("/v1/agent/service/register", {"Name": "web", "Port": 80}).require_ok()
    wait_for_value(
        lambda: home.resolve("web.service.far.peer.consul", "SRV"),
        ["1 1 80 n0.node.far.peer.consul."],
        "#15596: SRV names a node of the peer",
    )
    home.request(
        "POST", "/v1/query", {"Name": "q", "Service": {"Service": "web", "Failover": {"Targets": [{"Peer": "far"}]}}}
    ).require_ok()
    assert home.get("/v1/query/q/execute").json["PeerName"] == "far", "#13835: a prepared query fails over to the peer"
    far.put("/v1/agent/service/maintenance/web?enable=true").require_ok()
    wait_for_value(
        lambda: home.resolve("web.service.far.peer.consul") + home.resolve("q.query.consul"),
        [],
        "#23311: maintenance mode removes the instance from DNS",
    )
    far.put("/v1/agent/service/maintenance/web?enable=false").require_ok()
    wait_for_value(lambda: list_nodes("web", "&passing"), ["n0"], "the instance returns after its maintenance")

    register("h1", "legacy", "passing")
    register("h2", "legacy", "unknown")
    register("h3", "legacy", "maintenance")
    wait_until(lambda: len(list_imports("legacy")) == 3, "all three instances are imported")
    assert list_nodes("legacy") == ["h1", "h2", "h3"] and list_nodes("legacy", "&passing") == ["h1"], (
        f"#15615: a status that is not passing at home is not passing at the peer: {list_statuses('legacy')}"
    )

    register("here", "socket", at=home)
    export("*", at=home, to="far")
    wait_for_value(lambda: len(list_imports("socket", at=far, peer="home")), 1, "both sides export one name")
    home.stop()
    export("web")
    home.start()
    wait_for_value(
        lambda: list_nodes("socket") + list_nodes("web"),
        ["n0"],
        "#14797: an export that ended while the peer was down is removed",
    )
    wait_for_value(
        lambda: far.get("/v1/peering/home").json["StreamStatus"]["ImportedServices"],
        ["socket"],
        "#16570: the local service of that name is still exported",
    )

    # The root of a Vault provider under an external CA is such a chain.
    domain = far.get("/v1/connect/ca/roots").json["TrustDomain"]
    external = issue_certificate("external", "external", CA_EXTENSIONS)
    chain = (
        issue_certificate(
            "primary", "primary", f"{CA_EXTENSIONS}\nsubjectAltName=URI:spiffe://{domain}", issuer="external"
        )
        + external
    )
    far.put(
        "/v1/connect/ca/configuration",
        {"Provider": "consul", "Config": {"PrivateKey": run_openssl("ec", "-in", "primary.key"), "RootCert": chain}},
    ).require_ok()
    wait_until(
        lambda: chain in home.get("/v1/peering/far").json["PeerCAPems"],
        "#11910: a root that is a chain reaches the peer",
    )

    far.request("DELETE", "/v1/peering/home").require_ok()
    wait_for_value(
        lambda: (read_state(home, "far"), read_state(far, "home"), list_nodes("web")),
        ("TERMINATED", None, []),
        "the deletion terminates the dialer's peering",
    )
    establish()
    wait_for_value(lambda: list_nodes("web"), ["n0"], "#16776: a terminated peering is established again")
    home.request("DELETE", "/v1/peering/far").require_ok()
    wait_until(
        lambda: read_state(far, "home") == "TERMINATED" and not read_state(home, "far"),
        "the dialer's deletion terminates the acceptor's peering",
    )
    establish()
    wait_for_value(lambda: list_nodes("web"), ["n0"], "the acceptor's terminated peering is established again")
    home.request("DELETE", "/v1/peering/far").require_ok()
    wait_until(lambda: read_state(far, "home") == "TERMINATED", "the acceptor's peering is terminated again")
    far.request("DELETE", "/v1/peering/home").require_ok()
    wait_for_value(lambda: far.get("/v1/peerings").json, [], "#14364: a terminated peering can be deleted")
    directory = make_directory()
    write_file(
        f"{directory}/main.tf",
        """
provider "consul" { address = "%s:8500" }
provider "consul" {
  alias   = "far"
  address = "%s:8500"
}
resource "consul_peering_token" "home" {
  provider  = consul.far
  peer_name = "home"
  meta      = { by = "terraform" }
}
resource "consul_peering" "far" {
  peer_name     = "far"
  peering_token = consul_peering_token.home.peering_token
  meta          = { hello = "world" }
}
data "consul_peering" "far" { peer_name = consul_peering.far.peer_name }
data "consul_peerings" "all" { depends_on = [consul_peering.far] }
output "read" { value = [data.consul_peering.far.meta.hello, data.consul_peerings.all.peers[0].name, consul_peering.far.peer_server_addresses[0]] }
"""
        % (home.address, far.address),
    )

    def run_terraform(*command):
        environment = {
            **os.environ,
            "CHECKPOINT_DISABLE": "1",
            "PATH": f"{PROGRAMS}/terraform/bin:{os.environ['PATH']}",
        }
        got = subprocess.run(
            ["terraform", *command, "-no-color"], cwd=directory, env=environment, capture_output=True, text=True
        )
        assert got.returncode == 0, f"terraform {command[0]}"
        return got.stdout

    run_terraform("init", f"-plugin-dir={PROGRAMS}/terraform-provider-consul/plugins")
    run_terraform("apply", "-auto-approve")
    assert json.loads(run_terraform("output", "-json"))["read"]["value"] == ["world", "far", far.address + ":8503"], (
        "Terraform reads what it wrote"
    )
    wait_for_value(lambda: list_nodes("web"), ["n0"], "Terraform's peering imports the service")
    run_terraform("plan", "-detailed-exitcode")
    run_terraform("destroy", "-auto-approve")
    wait_for_value(lambda: home.get("/v1/peerings").json, [], "Terraform deletes its peering")
