"""Peered clusters, beyond what test_clusters.py has proven with Envoy."""

import ctypes
import itertools
import os
import subprocess
import time

import pytest

from harness.hosts import run_ip
from harness.pki import run_openssl
from traffic.agents import allow, deny
from traffic.assertions import assert_outcomes
from traffic.clusters import call_exported_api, establish_peering
from traffic.commands import run_command
from traffic.firewall import redirect_to_proxy
from traffic.wire import build_tls_context, echo, echoes


def start_peers(mesh, *names, **config):
    """Starts west and east. East has a mesh gateway, and exports the named services."""
    west = mesh.start_agent("west", **config)
    east = mesh.start_agent("east", **config)
    far = east.start_gateway("mesh")
    establish_peering(west, east)
    export(east, "west", names)
    return west, east, far


def export(agent, peer, names):
    agent.write_config(
        "exported-services", "default", Services=[{"Name": name, "Consumers": [{"Peer": peer}]} for name in names]
    )


def define_upstream(name, peer="east", **fields):
    return {"DestinationName": name, "DestinationPeer": peer, **fields}


def test_peering_http(mesh):
    """With ACLs, the exporter's gateway terminates TLS for an HTTP service, and routes its requests.

    The sidecar's intentions see the peer's client.
    """
    west, east, far = start_peers(mesh, "api", acl=True)
    east.set_protocol("http")
    api = east.add_service("api")
    east.add_service("cart")
    east.set_routes("api", ({"PathPrefix": "/cart"}, {"Service": "cart"}))
    east.set_intentions("api", {"web@west": [deny(PathPrefix="/admin"), allow(PathPrefix="/")], "shop": "allow"})
    east.set_intentions("cart", {"*@west": "allow", "shop@west": "deny"})
    web = call_exported_api(west, east, far.wan)
    shop = call_exported_api(west, east, far.wan, "shop")
    mesh.wait_for_outcome(web, "api", seconds=60)
    mesh.wait_for_outcome(web, "cart", "/cart")
    port = west.add_service("web", [define_upstream("api")]).get_upstream("api")
    mesh.wait_for_outcome(port, "api", seconds=60)
    assert_outcomes(port, [("cart", "/cart"), (403, "/admin"), (403, "/x/../admin")])
    assert f"URI={west.build_spiffe_id('web')}," in api.backend.requests[-1].headers.get("x-forwarded-client-cert"), (
        "the application gets the identity of the peer's client"
    )
    forged = {"x-forwarded-client-cert": f"By=x;URI={west.build_spiffe_id('web')}"}
    assert_outcomes(shop, [(403, "/"), (403, "/cart"), (403, "/", forged)])
    assert api.call_as("web").fetch_outcome("/", forged) == 403, "east's own web is denied despite a forged header"


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_peering_denies(mesh):
    """Under default allow, a deny intention for a gRPC service applies whether or not the gateway terminates TLS."""
    west, east, far = start_peers(mesh, "api")
    east.set_protocol("grpc")
    east.set_intentions("api", {"shop@west": "deny", "mail": "deny"})
    api = east.add_service("api")
    web = call_exported_api(west, east, far.wan)
    shop = call_exported_api(west, east, far.wan, "shop")
    mesh.wait_for_outcome(web, "api", seconds=60)
    assert f"URI={west.build_spiffe_id('web')}," in api.backend.requests[-1].headers.get("x-forwarded-client-cert"), (
        "a gRPC application gets the identity of the peer's client"
    )
    mesh.wait_for_outcome(shop, 403)
    passed = {"sni": f"api.default.east.internal.{east.domain}"}
    assert [web.copy_with(**passed).fetch_outcome(), shop.copy_with(**passed).fetch_outcome()] == ["api", 403], (
        "intentions apply when the gateway passes TLS through"
    )
    assert [
        web.copy_with(tls=build_tls_context(pair=east.save_leaf(name))).fetch_outcome() for name in ("shop", "mail")
    ] == ["api", 403], "intentions apply to east's own services at the gateway"


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_peering_chains(mesh):
    """A failover and a redirect reach a peer until the peering is deleted.

    The redirect leads from a sidecar and from an ingress gateway to the peer's terminating gateway.
    """
    west, east, far = start_peers(mesh, "api", "legacy")
    east.add_service("api", id="far")
    east.add_external("legacy")
    east.write_config("terminating-gateway", "terminating-gateway", Services=[{"Name": "legacy"}])
    east.start_gateway("terminating")
    near = west.add_native("api", id="near")
    west.write_config("service-resolver", "api", Failover={"*": {"Targets": [{"Peer": "east"}]}})
    west.write_config("service-resolver", "old", Redirect={"Service": "legacy", "Peer": "east"})
    west.write_config(
        "ingress-gateway",
        "ingress-gateway",
        Listeners=[{"Port": 8080, "Protocol": "tcp", "Services": [{"Name": "old"}]}],
    )
    for name, who in (("api", "far"), ("legacy", "legacy")):
        mesh.wait_for_outcome(
            call_exported_api(west, east, far.wan).copy_with(sni=f"{name}.default.default.west.external.{east.domain}"),
            who,
            seconds=60,
        )
    web = west.add_service("web", ["api", "old"])
    front = west.start_gateway("ingress").get_port(8080)
    mesh.wait_for_outcome(web.get_upstream("api"), "near", seconds=60)
    mesh.wait_for_outcome(web.get_upstream("old"), "legacy")
    mesh.wait_for_outcome(front, "legacy", seconds=60)
    east.set_intentions("legacy", {"web@west": "deny"})
    mesh.wait_for_outcome(web.get_upstream("old"), 0)
    mesh.wait_for_outcome(front, "legacy")
    near.set_health("critical")
    mesh.wait_for_outcome(web.get_upstream("api"), "far")
    west.manage("DELETE", "/v1/peering/east")
    mesh.wait_for_outcome(web.get_upstream("api"), 0)
    mesh.wait_for_outcome(front, 0)
    near.set_health("passing")
    mesh.wait_for_outcome(web.get_upstream("api"), "near")


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_peering_export_ends(mesh):
    """The end of an export closes the peer's open connections to that service, and no others."""
    west, east, far = start_peers(mesh, "api", "db")
    api = east.add_service("api", tcp=echo)
    east.add_service("db", tcp=echo)
    gateway = call_exported_api(west, east, far.wan)
    targets = (gateway, gateway.copy_with(sni=f"db.default.default.west.external.{east.domain}"), api.call_as("web"))
    cut, other, local = (mesh.wait_until(it.try_echo, "a connection echoes", seconds=60) for it in targets)
    export(east, "west", ["db"])
    mesh.wait_until(lambda: not echoes(cut), "the peer's connection closes")
    assert [echoes(other), echoes(local)] == [True, True], (
        "the peer's connection to another service and a local connection stay open"
    )


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_peering_transparent(mesh):
    """A transparent proxy reaches an imported service at its virtual IP, and a local one of that name at another."""
    west, east, far = start_peers(mesh, "api")
    east.add_service("api", id="far")
    west.add_native("api", id="near")
    mesh.wait_for_outcome(call_exported_api(west, east, far.wan), "far", seconds=60)
    west.add_service("web", proxy={"Mode": "transparent"})
    client = redirect_to_proxy()
    mesh.wait_for_outcome(client(west.wait_for_virtual_ip("api", "?peer=east"), 80), "far", seconds=60)
    mesh.wait_for_outcome(client(west.wait_for_virtual_ip("api"), 80), "near")


class Network:
    """A network namespace. Within `with`, the sockets and processes that this thread makes belong to it."""

    def __init__(self, mesh, name):
        self.mesh = mesh
        self.pid = mesh.start_process(name, ["unshare", "--net", "sleep", "infinity"]).pid
        self.outer = []
        mesh.wait_until(
            lambda: os.readlink(f"/proc/{self.pid}/ns/net") != os.readlink("/proc/thread-self/ns/net"),
            f"{name} has a namespace",
        )
        self.run_ip("link set lo up")

    def __enter__(self):
        self.outer.append(open("/proc/thread-self/ns/net"))
        self.enter(open(f"/proc/{self.pid}/ns/net"))

    def __exit__(self, *_):
        self.enter(self.outer.pop())

    @staticmethod
    def enter(namespace):
        with namespace:
            assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0

    def run_ip(self, *commands):
        with self:
            run_ip(*commands)

    def connect(self, name, address, other, other_address):
        self.run_ip(f"link add {name} type veth peer name {name} netns {other.pid}")
        for network, own in ((self, address), (other, other_address)):
            network.run_ip(f"addr add {own}/24 dev {name}", f"link set {name} up")


class Cluster:
    """Three servers and a client agent in one network, and a mesh gateway in another. Only the gateway's network has the link to the peer."""

    def __init__(self, mesh, name):
        self.mesh = mesh
        self.name = name
        self.inner = Network(mesh, f"{name}-inner")
        self.edge = Network(mesh, f"{name}-edge")
        self.servers = []
        self.names, self.changes = [], itertools.count(1)
        self.inner.run_ip("addr add 10.77.0.254/16 dev lo")
        self.inner.connect("lan", "10.78.0.1", self.edge, "10.78.0.2")
        self.edge.run_ip("route add 10.77.0.0/16 via 10.78.0.1")
        with self.inner:
            for number in (1, 2, 3):
                self.servers.append(
                    mesh.start_agent(
                        name,
                        wait=False,
                        persistent=True,
                        node_name=f"{name}-{number}",
                        bootstrap=False,
                        bootstrap_expect=3,
                        retry_join=[it.address for it in self.servers],
                        retry_interval="1s",
                        performance={"raft_multiplier": 3},
                    )
                )
            self.agent = mesh.start_agent(
                name,
                node_name=f"{name}-client",
                server=False,
                retry_join=[it.address for it in self.servers],
                retry_interval="1s",
            )
            self.agent.write_config("mesh", Peering={"PeerThroughMeshGateways": True})
            self.agent.write_config("proxy-defaults", "global", MeshGateway={"Mode": "local"})
            self.agent.write_config("service-defaults", "api", Protocol="http")

    def manage(self, *request):
        with self.inner:
            return self.agent.manage(*request)

    def get(self, path):
        """Returns None while the cluster cannot respond."""
        with self.inner:
            return self.agent.try_get(path)

    def open(self, wan):
        with self.edge:
            self.agent.start_proxy(
                f"{self.name}-gateway",
                [
                    "-gateway",
                    "mesh",
                    "-register",
                    "-service",
                    "gateway",
                    "-address",
                    "10.78.0.2:8443",
                    "-wan-address",
                    f"{wan}:8443",
                ],
            )
        self.mesh.wait_until(
            lambda: self.get("/v1/health/service/gateway?passing"), f"the gateway of {self.name} is healthy", seconds=60
        )

    def wait_for_leader(self):
        return self.mesh.wait_until(
            lambda: [
                it
                for it in self.servers
                if it in self.mesh.processes and self.get("/v1/status/leader") == f"{it.address}:8300"
            ],
            f"{self.name} has a leader",
            seconds=60,
        )[0]

    def change(self, peer):
        """Exports a new name in place of the oldest, and replaces an instance of `stock`."""
        number = next(self.changes)
        self.names = [*self.names[-1:], f"job-{number}"]
        for name in (self.names[-1], "stock"):
            self.manage(
                "PUT",
                "/v1/catalog/register",
                {
                    "Node": f"host-{number}",
                    "Address": f"192.0.2.{number}",
                    "Service": {"Service": name, "Port": number},
                    "Check": {
                        "Name": name,
                        "ServiceID": name,
                        "Status": ("passing", "warning", "critical")[number % 3],
                    },
                },
            )
        self.manage("PUT", "/v1/catalog/deregister", {"Node": f"host-{number - 2}"})
        with self.inner:
            export(self.agent, peer, ["api", "db", "stock", *self.names])

    def list_instances(self, names, query=""):
        def find_worst(checks):
            return max((it["Status"] for it in checks), key=["passing", "warning", "critical"].index, default="passing")

        return sorted(
            (
                name,
                it["Node"]["Node"],
                it["Node"]["Address"],
                it["Service"]["ID"],
                it["Service"]["Port"],
                find_worst(it["Checks"]),
            )
            for name in names
            for it in self.get(f"/v1/health/service/{name}{query}")
        )

    def read_exports(self):
        names = [it["Name"] for it in self.get("/v1/config/exported-services/default")["Services"]]
        return self.list_instances(names), sorted(
            it["RootCert"].strip() for it in self.get("/v1/connect/ca/roots")["Roots"]
        )

    def read_imports(self, peer):
        names = [
            "api",
            "db",
            "stock",
            "web",
            *(f"job-{number}" for number in range(1, 12)),
        ]  # All that the peer ever has, exported or not.
        return self.list_instances(names, f"?peer={peer}"), sorted(
            it.strip() for it in self.get(f"/v1/peering/{peer}")["PeerCAPems"]
        )


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
@pytest.mark.timeout(1980, func_only=True)
def test_peering_two_clusters(mesh):
    """Two clusters of three servers meet only at their gateways.

    The peering survives failovers, lost leaders, a cut link, CA rotations and restored snapshots.
    """
    west, east = Cluster(mesh, "west"), Cluster(mesh, "east")
    pairs, ports = ((west, east), (east, west)), {}
    west.edge.connect("wan", "10.79.0.1", east.edge, "10.79.0.2")
    west.open("10.79.0.1")
    east.open("10.79.0.2")
    with west.inner:
        assert subprocess.run(["ip", "route", "get", "10.79.0.2"], capture_output=True).returncode != 0, (
            "the servers have no route to the far gateway"
        )
    token = east.manage("POST", "/v1/peering/token", {"PeerName": "west"})["PeeringToken"]
    with west.inner:
        mesh.wait_for_value(
            lambda: (
                west.agent.request("POST", "/v1/peering/establish", {"PeerName": "east", "PeeringToken": token}).status
            ),
            200,
            "the peering is established",
            seconds=60,
        )
    for own, other in pairs:
        with own.inner:
            own.agent.set_intentions("*", {"*": "deny"})
            own.agent.set_intentions("api", {"web": "allow", f"web@{other.name}": "allow"})
            own.agent.set_intentions("db", {f"web@{other.name}": "allow"})
            own.local = own.agent.add_service("api", id=f"api-{own.name}")
            own.agent.add_service("db", id=f"db-{own.name}")
            own.agent.write_config("service-resolver", "api", Failover={"*": {"Targets": [{"Peer": other.name}]}})
            ports[own] = own.agent.add_service(
                "web", ["api", define_upstream("db", other.name), define_upstream("api", other.name, key="far")]
            )

    def change():
        for own, other in pairs:
            own.change(other.name)

    def wait_until_settled(what):
        began = time.monotonic()
        for own, other in pairs:
            mesh.wait_for_value(
                lambda: own.get(f"/v1/peering/{other.name}")["State"],
                "ACTIVE",
                f"{what}: {own.name} has its stream",
                seconds=240,
            )
            mesh.wait_for_value(
                lambda: [(a, b) for a, b in zip(own.read_imports(other.name), other.read_exports()) if a != b],
                [],
                f"{what}: {own.name} has imported the exports of {other.name}",
                seconds=120,
            )
        print(f"{what}: seconds until imports equal exports:", round(time.monotonic() - began, 1))
        for own, other in pairs:
            with own.inner:
                mesh.wait_for_outcome(ports[own].get_upstream("db"), f"db-{other.name}", seconds=90)
                mesh.wait_for_outcome(ports[own].get_upstream("far"), f"api-{other.name}", seconds=90)

    def lose_leaders(what):
        for cluster in (east, west):
            leader = cluster.wait_for_leader()
            mesh.kill(leader)
            cluster.wait_for_leader()
            mesh.wait_until(lambda: cluster.get("/v1/catalog/nodes?consistent"), f"{cluster.name} responds again")
            change()
            wait_until_settled(f"{what} in {cluster.name}")
            with cluster.inner:
                leader.start(wait=False)
            mesh.wait_for_value(
                lambda: cluster.get("/v1/operator/autopilot/health")["FailureTolerance"],
                1,
                f"{leader.name} is back",
                seconds=90,
            )

    change()
    wait_until_settled("at first")
    for own, other in pairs:
        with own.inner:
            mesh.wait_for_outcome(ports[own].get_upstream("api"), f"api-{own.name}")
            own.local.set_health("critical")
            mesh.wait_for_outcome(ports[own].get_upstream("api"), f"api-{other.name}", what=f"{own.name} fails over")
            own.local.set_health("passing")
            mesh.wait_for_outcome(
                ports[own].get_upstream("api"), f"api-{own.name}", what=f"{own.name} returns to its local instance"
            )
    lose_leaders("after the loss of the leader")

    before = [own.read_imports(other.name) for own, other in pairs]
    west.edge.run_ip("neigh replace 10.79.0.2 lladdr 02:00:00:00:00:01 dev wan")
    east.edge.run_ip(
        "neigh replace 10.79.0.1 lladdr 02:00:00:00:00:01 dev wan"
    )  # Packets are lost, and neither side is told.
    change()
    time.sleep(150)
    for own, other in pairs:
        mesh.wait_for_value(
            lambda: own.get(f"/v1/peering/{other.name}")["State"], "FAILING", f"{own.name} has noticed the cut"
        )
    assert [own.read_imports(other.name) for own, other in pairs] == before, "imports stay during the cut"
    west.edge.run_ip("neigh del 10.79.0.2 dev wan")
    east.edge.run_ip("neigh del 10.79.0.1 dev wan")
    wait_until_settled("after the cut")

    for cluster in (west, east):
        key = run_openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout")
        cluster.manage(
            "PUT",
            "/v1/connect/ca/configuration",
            {"Provider": "consul", "Config": {"PrivateKey": key, "CSRMaxPerSecond": 0}},
        )
        assert len(cluster.read_exports()[1]) == 2, f"{cluster.name} has two root certificates"
    wait_until_settled("after new roots")
    time.sleep(35)  # Agents spread the renewal of leaves over 30 s.
    lose_leaders("with new leaves, after the loss of the leader")

    for cluster in (west, east):

        def run_snapshot(verb):
            return run_command(
                mesh.agent_binary,
                "snapshot",
                verb,
                "-http-addr",
                f"{cluster.agent.address}:8500",
                f"{cluster.name}.snap",
            )

        with cluster.inner:
            run_snapshot("save")
        change()
        wait_until_settled(f"before the restore in {cluster.name}")
        with cluster.inner:
            run_snapshot("restore")
        wait_until_settled(f"after the restore in {cluster.name}")
