"""Public reports about Consul's cluster peering (the numbers are those of hashicorp/consul), and odd instances that its catalog accepts."""

# full: needs Terraform (`eng/setup.sh other-tools`)
from mesh import *
from pki import AUTHORITY, issue, openssl

PEERING = {"connect": {"enabled": True}, "ports": {"grpc_tls": 8503}}
far, home = Agent(config=PEERING), Agent("-datacenter", "dc2", config=PEERING, which=1)
ONE, TWO = "AAAAAAAA-0000-0000-0000-00000000000A", "bbbbbbbb-0000-0000-0000-00000000000b"


def register(node, name, status=None, at=far, node_fields=None, **fields):
    service = {"Service": name, "ID": name, **fields}
    checks = (
        [{"CheckID": "up-" + service["ID"][:99], "Name": "up", "ServiceID": service["ID"], "Status": status}]
        if status
        else []
    )
    must(
        at.put(
            "/v1/catalog/register",
            {"Node": node, "Address": "10.0.0.1", **(node_fields or {}), "Service": service, "Checks": checks},
        )
    )


def export(*names, at=far, to="home"):
    entry(at, "exported-services", "default", Services=[{"Name": it, "Consumers": [{"Peer": to}]} for it in names])


def imported(name, query="", at=home, peer="far"):
    return must(at.get(f"/v1/health/service/{name}?peer={peer}{query}")).json


def nodes(name, query=""):
    return sorted(it["Node"]["Node"] for it in imported(name, query))


def statuses(name):
    return [check["Status"] for it in imported(name) for check in it["Checks"]]


def state(at, name):
    return it.json["State"] if (it := at.get("/v1/peering/" + name)).status == 200 else None


def generate():
    return until(
        lambda: (it := far.request("POST", "/v1/peering/token", {"PeerName": "home"})).status == 200 and it
    ).json["PeeringToken"]


def establish():
    must(home.request("POST", "/v1/peering/establish", {"PeerName": "far", "PeeringToken": generate()}))
    expect("the peering is active", lambda: (state(home, "far"), state(far, "home")), ("ACTIVE", "ACTIVE"))


until(lambda: home.get("/v1/connect/ca/roots").status == 200)
establish()
generate()
check(state(far, "home") == "ACTIVE", "13666: a second token keeps the state")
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
expect(
    "odd names, IDs and full metadata are imported", lambda: [it["Service"]["Meta"] for it in imported("mixed")], [meta]
)
expect(
    "and a socket without checks",
    lambda: [(it["Service"].get("SocketPath"), it["Checks"]) for it in imported("socket")],
    [("/run/s.sock", [])],
)
expect("a native instance is an ordinary one", lambda: [it["Service"]["Connect"] for it in imported("native")], [{}])
check(imported("consul") == [], "21624: the servers are not exported")

for name in ("a", "b"):
    register("old", name, "passing", node_fields={"ID": TWO})
expect("two services share a node", lambda: nodes("a") + nodes("b"), ["old", "old"])
for name in ("a", "b"):
    register("new", name, "passing", node_fields={"ID": TWO})
expect("a renamed node takes both along", lambda: nodes("a") + nodes("b"), ["new", "new"])
register("new", "a", "passing", node_fields={"ID": TWO.replace("b", "c")})
expect(
    "a reinstalled one keeps both", lambda: [it["Node"]["ID"][0] for it in imported("a") + imported("b")], ["c", "c"]
)
register("NEW", "a", "warning", node_fields={"ID": TWO.replace("b", "c")})
expect("a node in another case is the same node", lambda: statuses("a") + statuses("b"), ["warning", "passing"])
must(
    far.put(
        "/v1/catalog/register",
        {"Node": "NEW", "SkipNodeUpdate": True, "Check": {"CheckID": "disk", "Name": "disk", "Status": "critical"}},
    )
)
expect("15615: the worst check counts, also a node's", lambda: statuses("a") + statuses("b"), ["critical", "critical"])
must(far.put("/v1/catalog/deregister", {"Node": "NEW", "ServiceID": "a"}))
expect("13367: an instance goes, and its neighbor stays", lambda: (len(imported("a")), len(imported("b"))), (0, 1))

must(far.put("/v1/agent/service/register", {"Name": "web", "Port": 80}))
expect(
    "15596: SRV names a node of the peer",
    lambda: home.short("web.service.far.peer.consul", "SRV"),
    ["1 1 80 n0.node.far.peer.consul."],
)
must(
    home.request(
        "POST", "/v1/query", {"Name": "q", "Service": {"Service": "web", "Failover": {"Targets": [{"Peer": "far"}]}}}
    )
)
check(home.get("/v1/query/q/execute").json["PeerName"] == "far", "13835: a prepared query fails over to the peer")
must(far.put("/v1/agent/service/maintenance/web?enable=true"))
expect(
    "23311: maintenance takes it out of DNS",
    lambda: home.short("web.service.far.peer.consul") + home.short("q.query.consul"),
    [],
)
must(far.put("/v1/agent/service/maintenance/web?enable=false"))
expect("and its end brings it back", lambda: nodes("web", "&passing"), ["n0"])

register("h1", "legacy", "passing")
register("h2", "legacy", "unknown")
register("h3", "legacy", "maintenance")
until(lambda: len(imported("legacy")) == 3)
check(
    nodes("legacy") == ["h1", "h2", "h3"] and nodes("legacy", "&passing") == ["h1"],
    "15615: a status that is not passing at home is not passing at the peer",
    statuses("legacy"),
)

register("here", "socket", at=home)
export("*", at=home, to="far")
expect("both sides export one name", lambda: len(imported("socket", at=far, peer="home")), 1)
home.stop()
export("web")
home.start()
expect("14797: an export that ended while the peer was down is removed", lambda: nodes("socket") + nodes("web"), ["n0"])
expect(
    "16570: and the local service of that name is still exported",
    lambda: far.get("/v1/peering/home").json["StreamStatus"]["ImportedServices"],
    ["socket"],
)

# The root of a Vault provider under an external authority is such a chain.
domain = far.get("/v1/connect/ca/roots").json["TrustDomain"]
external = issue("external", "external", AUTHORITY)
chain = issue("primary", "primary", f"{AUTHORITY}\nsubjectAltName=URI:spiffe://{domain}", issuer="external") + external
must(
    far.put(
        "/v1/connect/ca/configuration",
        {"Provider": "consul", "Config": {"PrivateKey": openssl("ec", "-in", "primary.key"), "RootCert": chain}},
    )
)
check(
    until(lambda: chain in home.get("/v1/peering/far").json["PeerCAPems"]),
    "11910: a root that is a chain reaches the peer",
    [line for line in home.output().splitlines() if "reject" in line][-1:],
)

must(far.request("DELETE", "/v1/peering/home"))
expect(
    "the deletion terminates the dialer's peering",
    lambda: (state(home, "far"), state(far, "home"), nodes("web")),
    ("TERMINATED", None, []),
)
establish()
expect("16776: a terminated peering is established again", lambda: nodes("web"), ["n0"])
must(home.request("DELETE", "/v1/peering/far"))
until(lambda: state(far, "home") == "TERMINATED" and not state(home, "far"))
establish()
expect("also when it was the acceptor's", lambda: nodes("web"), ["n0"])
must(home.request("DELETE", "/v1/peering/far"))
until(lambda: state(far, "home") == "TERMINATED")
must(far.request("DELETE", "/v1/peering/home"))
expect("14364: a terminated peering can be deleted", lambda: far.get("/v1/peerings").json, [])

PROGRAMS = f"{REPOSITORY}/artifacts/programs"
folder = temp()
write(
    f"{folder}/main.tf",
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
    % (home.host, far.host),
)


def terraform(*command):
    environment = {**os.environ, "CHECKPOINT_DISABLE": "1", "PATH": f"{PROGRAMS}/terraform/bin:{os.environ['PATH']}"}
    got = subprocess.run(
        ["terraform", *command, "-no-color"], cwd=folder, env=environment, capture_output=True, text=True
    )
    check(got.returncode == 0, f"terraform {command[0]}", got.stdout + got.stderr)
    return got.stdout


terraform("init", f"-plugin-dir={PROGRAMS}/terraform-provider-consul/plugins")
terraform("apply", "-auto-approve")
check(
    json.loads(terraform("output", "-json"))["read"]["value"] == ["world", "far", far.host + ":8503"],
    "Terraform reads what it wrote",
)
expect("its peering imports", lambda: nodes("web"), ["n0"])
terraform("plan", "-detailed-exitcode")
terraform("destroy", "-auto-approve")
expect("and is gone", lambda: home.get("/v1/peerings").json, [])
done()
