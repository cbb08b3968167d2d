"""Peered clusters, beyond what clusters.py has proven with Envoy."""

import ctypes
from traffic import *


def peered(t, *names, **config):
    """west, and east with its mesh gateway, which exports these names."""
    west, east = t.agent("west", **config), t.agent("east", **config)
    far = east.gateway("mesh")
    t.peer(west, east)
    export(east, "west", names)
    return west, east, far


def export(agent, peer, names):
    agent.config(
        "exported-services", "default", Services=[{"Name": name, "Consumers": [{"Peer": peer}]} for name in names]
    )


def imported(name, peer="east", **fields):
    return {"DestinationName": name, "DestinationPeer": peer, **fields}


@scenario
def peering_http(t):
    "With ACLs: the exporter's gateway ends the TLS of an http service and routes it, and the sidecar's intentions see the peer's caller."
    west, east, far = peered(t, "api", acl=True)
    east.protocol("http")
    api, _ = east.service("api"), east.service("cart")
    east.routes("api", ({"PathPrefix": "/cart"}, {"Service": "cart"}))
    east.intentions("api", {"web@west": [deny(PathPrefix="/admin"), allow(PathPrefix="/")], "shop": "allow"})
    east.intentions("cart", {"*@west": "allow", "shop@west": "deny"})
    web, shop = t.exported(west, east, far.wan), t.exported(west, east, far.wan, "shop")
    t.reaches(web, "api", times=2), t.reaches(web, "cart", "/cart")
    port = west.service("web", [imported("api")]).to("api")
    t.reaches(port, "api", times=2)
    t.table(port, [("cart", "/cart"), (403, "/admin"), (403, "/x/../admin")])
    t.check(
        f"URI={west.spiffe('web')}," in api.backend.requests[-1].headers.get("x-forwarded-client-cert"),
        "the application is told the caller",
    )
    forged = {"x-forwarded-client-cert": f"By=x;URI={west.spiffe('web')}"}
    t.table(shop, [(403, "/"), (403, "/cart"), (403, "/", forged)])
    t.equal(api.called_by("web").who("/", forged), 403, "east's own web, with a forged header")


@scenario(needs=["h2"])
def peering_denies(t):
    "Under default allow, a deny of a grpc service holds on every way: through the gateway, and passed on by it."
    west, east, far = peered(t, "api")
    east.protocol("grpc")
    east.intentions("api", {"shop@west": "deny", "mail": "deny"})
    api = east.service("api")
    web, shop = t.exported(west, east, far.wan), t.exported(west, east, far.wan, "shop")
    t.reaches(web, "api", times=2)
    t.equal(api.backend.requests[-1].headers.get("x-forwarded-client-cert"), None, "what a grpc application is told")
    t.reaches(shop, 403)
    passed = {"sni": f"api.default.east.internal.{east.domain}"}
    t.equal([web.but(**passed).who(), shop.but(**passed).who()], ["api", 403], "passed on by the gateway")
    t.equal(
        [web.but(tls=context(pair=east.leaf(name))).who() for name in ("shop", "mail")],
        ["api", 403],
        "east's own services at the gateway",
    )


@scenario
def peering_chains(t):
    "A failover and a redirect to a peer, also from an ingress gateway; a service behind the peer's terminating gateway; the end of the peering."
    west, east, far = peered(t, "api", "legacy")
    east.service("api", id="far"), east.outside("legacy")
    east.config("terminating-gateway", "terminating-gateway", Services=[{"Name": "legacy"}])
    east.gateway("terminating")
    near = west.native("api", id="near")
    west.config("service-resolver", "api", Failover={"*": {"Targets": [{"Peer": "east"}]}})
    west.config("service-resolver", "old", Redirect={"Service": "legacy", "Peer": "east"})
    west.config(
        "ingress-gateway",
        "ingress-gateway",
        Listeners=[{"Port": 8080, "Protocol": "tcp", "Services": [{"Name": "old"}]}],
    )
    for name, who in (("api", "far"), ("legacy", "legacy")):
        t.reaches(
            t.exported(west, east, far.wan).but(sni=f"{name}.default.default.west.external.{east.domain}"), who, times=2
        )
    web, front = west.service("web", ["api", "old"]), west.gateway("ingress").port(8080)
    t.reaches(web.to("api"), "near", times=2), t.reaches(web.to("old"), "legacy"), t.reaches(front, "legacy", times=2)
    east.intentions("legacy", {"web@west": "deny"})
    t.reaches(web.to("old"), 0), t.reaches(front, "legacy")
    near.health("critical")
    t.reaches(web.to("api"), "far")
    west.api("DELETE", "/v1/peering/east")
    t.reaches(web.to("api"), 0), t.reaches(front, 0)
    near.health("passing")
    t.reaches(web.to("api"), "near")


@scenario
def peering_export_ends(t):
    "The end of an export closes the peer's open connections to that service, and no others."
    west, east, far = peered(t, "api", "db")
    api, _ = east.service("api", tcp=echo), east.service("db", tcp=echo)
    gateway = t.exported(west, east, far.wan)
    targets = (gateway, gateway.but(sni=f"db.default.default.west.external.{east.domain}"), api.called_by("web"))
    cut, other, local = (t.until(it.echoing, "an echo comes", times=2) for it in targets)
    export(east, "west", ["db"])
    t.until(lambda: not echoes(cut), "the peer's connection ends")
    t.equal(
        [echoes(other), echoes(local)], [True, True], "the peer's connection to another service, and a local caller's"
    )


@scenario(needs=["nft"])
def peering_transparent(t):
    "A transparent proxy reaches an imported service at its virtual IP, and a local one of that name at another."
    west, east, far = peered(t, "api")
    east.service("api", id="far"), west.native("api", id="near")
    t.reaches(t.exported(west, east, far.wan), "far", times=2)
    west.service("web", proxy={"Mode": "transparent"})
    client = t.capture()
    t.reaches(client(t.virtual(west, "api", "?peer=east"), 80), "far", times=2)
    t.reaches(client(t.virtual(west, "api"), 80), "near")


class Network:
    """A network namespace. Within `with`, the sockets and processes that this thread makes belong to it."""

    def __init__(self, t, name):
        self.t, self.pid, self.outer = t, t.spawn(name, ["unshare", "--net", "sleep", "infinity"]).pid, []
        t.until(
            lambda: os.readlink(f"/proc/{self.pid}/ns/net") != os.readlink("/proc/thread-self/ns/net"),
            f"{name} has a namespace",
        )
        self.ip("link set lo up")

    def __enter__(self):
        self.outer.append(open("/proc/thread-self/ns/net"))
        self.enter(open(f"/proc/{self.pid}/ns/net"))

    def __exit__(self, *_):
        self.enter(self.outer.pop())

    @staticmethod
    def enter(namespace):
        with namespace:
            assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0

    def ip(self, *commands):
        with self:
            self.t.sh("ip", "-batch", "-", input="\n".join(commands) + "\n")

    def connect(self, name, address, other, other_address):
        self.ip(f"link add {name} type veth peer name {name} netns {other.pid}")
        for network, own in ((self, address), (other, other_address)):
            network.ip(f"addr add {own}/24 dev {name}", f"link set {name} up")


class Server(Agent):
    def start(self):
        self.process = self.t.spawn(self.node, self.command)


class Cluster:
    """Three servers and a client agent in one network, and a mesh gateway in another. Only the gateway's network has the link to the peer."""

    def __init__(self, t, name):
        self.t, self.name, self.inner, self.edge, self.servers = (
            t,
            name,
            Network(t, f"{name}-inner"),
            Network(t, f"{name}-edge"),
            [],
        )
        self.names, self.changes = [], itertools.count(1)
        self.inner.ip("addr add 10.77.0.254/16 dev lo")
        self.inner.connect("lan", "10.78.0.1", self.edge, "10.78.0.2")
        self.edge.ip("route add 10.77.0.0/16 via 10.78.0.1")
        with self.inner:
            for number in (1, 2, 3):
                self.servers.append(
                    Server(
                        t,
                        name,
                        lasting=True,
                        node_name=f"{name}-{number}",
                        bootstrap=False,
                        bootstrap_expect=3,
                        retry_join=[it.ip for it in self.servers],
                        retry_interval="1s",
                        performance={"raft_multiplier": 3},
                    )
                )
            self.agent = t.agent(
                name,
                node_name=f"{name}-client",
                server=False,
                retry_join=[it.ip for it in self.servers],
                retry_interval="1s",
            )
            self.agent.config("mesh", Peering={"PeerThroughMeshGateways": True})
            self.agent.config("proxy-defaults", "global", MeshGateway={"Mode": "local"})
            self.agent.config("service-defaults", "api", Protocol="http")

    def api(self, *request):
        with self.inner:
            return self.agent.api(*request)

    def get(self, path):
        """None while the cluster cannot answer."""
        with self.inner:
            status, answer = self.agent.ask("GET", path)
            return answer if status == 200 else None

    def open(self, wan):
        with self.edge:
            self.agent.proxy(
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
        self.t.until(
            lambda: self.get("/v1/health/service/gateway?passing"), f"the gateway of {self.name} is healthy", times=2
        )

    def leader(self):
        return self.t.until(
            lambda: [
                it
                for it in self.servers
                if it.process in self.t.processes and self.get("/v1/status/leader") == f"{it.ip}:8300"
            ],
            f"{self.name} has a leader",
            times=2,
        )[0]

    def change(self, peer):
        """Exports a new name in place of the oldest, and replaces an instance of `stock`."""
        number = next(self.changes)
        self.names = [*self.names[-1:], f"job-{number}"]
        for name in (self.names[-1], "stock"):
            self.api(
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
        self.api("PUT", "/v1/catalog/deregister", {"Node": f"host-{number - 2}"})
        with self.inner:
            export(self.agent, peer, ["api", "db", "stock", *self.names])

    def instances(self, names, query=""):
        worst = lambda checks: max(
            (it["Status"] for it in checks), key=["passing", "warning", "critical"].index, default="passing"
        )
        return sorted(
            (
                name,
                it["Node"]["Node"],
                it["Node"]["Address"],
                it["Service"]["ID"],
                it["Service"]["Port"],
                worst(it["Checks"]),
            )
            for name in names
            for it in self.get(f"/v1/health/service/{name}{query}")
        )

    def exports(self):
        names = [it["Name"] for it in self.get("/v1/config/exported-services/default")["Services"]]
        return self.instances(names), sorted(it["RootCert"].strip() for it in self.get("/v1/connect/ca/roots")["Roots"])

    def imports(self, peer):
        names = [
            "api",
            "db",
            "stock",
            "web",
            *(f"job-{number}" for number in range(1, 12)),
        ]  # All that the peer ever has, exported or not.
        return self.instances(names, f"?peer={peer}"), sorted(
            it.strip() for it in self.get(f"/v1/peering/{peer}")["PeerCAPems"]
        )


@scenario(needs=["root"], seconds=1800)
def peering_two_clusters(t):
    "Two clusters of three servers that meet only at their gateways: failover, lost leaders, a cut link, new roots, restored snapshots. Some ten minutes."
    west, east = Cluster(t, "west"), Cluster(t, "east")
    pairs, ports = ((west, east), (east, west)), {}
    west.edge.connect("wan", "10.79.0.1", east.edge, "10.79.0.2")
    west.open("10.79.0.1"), east.open("10.79.0.2")
    with west.inner:
        t.check(
            subprocess.run(["ip", "route", "get", "10.79.0.2"], capture_output=True).returncode != 0,
            "the servers have no route to the far gateway",
        )
    token = east.api("POST", "/v1/peering/token", {"PeerName": "west"})["PeeringToken"]
    with west.inner:
        t.until(
            lambda: west.agent.ask("POST", "/v1/peering/establish", {"PeerName": "east", "PeeringToken": token})[0],
            "the peering is established",
            200,
            times=2,
        )
    for own, other in pairs:
        with own.inner:
            own.agent.intentions("*", {"*": "deny"})
            own.agent.intentions("api", {"web": "allow", f"web@{other.name}": "allow"})
            own.agent.intentions("db", {f"web@{other.name}": "allow"})
            own.local = own.agent.service("api", id=f"api-{own.name}")
            own.agent.service("db", id=f"db-{own.name}")
            own.agent.config("service-resolver", "api", Failover={"*": {"Targets": [{"Peer": other.name}]}})
            ports[own] = own.agent.service(
                "web", ["api", imported("db", other.name), imported("api", other.name, key="far")]
            )

    def change():
        for own, other in pairs:
            own.change(other.name)

    def settles(what):
        began = time.monotonic()
        for own, other in pairs:
            t.until(
                lambda: own.get(f"/v1/peering/{other.name}")["State"],
                f"{what}: {own.name} has its stream",
                "ACTIVE",
                times=8,
            )
            t.until(
                lambda: [(a, b) for a, b in zip(own.imports(other.name), other.exports()) if a != b],
                f"{what}: {own.name} has imported the exports of {other.name}",
                [],
                times=4,
            )
        t.note(f"{what}: seconds until imports equal exports", round(time.monotonic() - began, 1))
        for own, other in pairs:
            with own.inner:
                (
                    t.reaches(ports[own].to("db"), f"db-{other.name}", times=3),
                    t.reaches(ports[own].to("far"), f"api-{other.name}", times=3),
                )

    def lose_leaders(what):
        for cluster in (east, west):
            leader = cluster.leader()
            t.end(leader.process)
            cluster.leader()
            t.until(lambda: cluster.get("/v1/catalog/nodes?consistent"), f"{cluster.name} answers again")
            change()
            settles(f"{what} in {cluster.name}")
            with cluster.inner:
                leader.start()
            t.until(
                lambda: cluster.get("/v1/operator/autopilot/health")["FailureTolerance"],
                f"{leader.node} is back",
                1,
                times=3,
            )

    change()
    settles("at first")
    for own, other in pairs:
        with own.inner:
            t.reaches(ports[own].to("api"), f"api-{own.name}")
            own.local.health("critical")
            t.reaches(ports[own].to("api"), f"api-{other.name}", what=f"{own.name} fails over")
            own.local.health("passing")
            t.reaches(ports[own].to("api"), f"api-{own.name}", what="and back")
    lose_leaders("after the loss of the leader")

    before = [own.imports(other.name) for own, other in pairs]
    west.edge.ip("neigh replace 10.79.0.2 lladdr 02:00:00:00:00:01 dev wan")
    east.edge.ip(
        "neigh replace 10.79.0.1 lladdr 02:00:00:00:00:01 dev wan"
    )  # Packets are lost, and neither side is told.
    change()
    time.sleep(150)
    for own, other in pairs:
        t.until(lambda: own.get(f"/v1/peering/{other.name}")["State"], f"{own.name} has noticed the cut", "FAILING")
    t.equal([own.imports(other.name) for own, other in pairs] == before, True, "imports stay during the cut")
    west.edge.ip("neigh del 10.79.0.2 dev wan"), east.edge.ip("neigh del 10.79.0.1 dev wan")
    settles("after the cut")

    for cluster in (west, east):
        key = t.sh("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout")
        cluster.api(
            "PUT",
            "/v1/connect/ca/configuration",
            {"Provider": "consul", "Config": {"PrivateKey": key, "CSRMaxPerSecond": 0}},
        )
        t.equal(len(cluster.exports()[1]), 2, f"the roots of {cluster.name}")
    settles("after new roots")
    time.sleep(35)  # Agents spread the renewal of leaves over 30 s.
    lose_leaders("with new leaves, after the loss of the leader")

    for cluster in (west, east):
        snapshot = lambda verb: t.sh(
            t.options.agent, "snapshot", verb, "-http-addr", f"{cluster.agent.ip}:8500", f"{cluster.name}.snap"
        )
        with cluster.inner:
            snapshot("save")
        change()
        settles(f"before the restore in {cluster.name}")
        with cluster.inner:
            snapshot("restore")
        settles(f"after the restore in {cluster.name}")
