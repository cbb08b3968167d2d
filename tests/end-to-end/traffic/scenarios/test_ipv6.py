"""The service mesh on hosts that have only IPv6 between them. docs/howto/run-on-ipv6.md describes the setup."""

import os
import socket

import pytest

from harness.hosts import run_ip
from harness.machines import Machine
from traffic.namespaces import Namespace, create_bridge
from traffic.wire import Backend, Target

APPLICATION_USER = 4242


class Node(Namespace):
    """A host whose agent is set up with `praetor init` or `praetor join`."""

    def __init__(self, mesh, number, name):
        super().__init__(mesh, number)
        self.mesh = mesh
        self.agent = Machine(number, name, bind_address=self.address)

    def init(self):
        try:
            return self.run(self.agent.init)
        finally:
            self._keep_agent()

    def join(self, token):
        result = self.run(self.agent.set_up, "join", "-", input=token)
        assert result.returncode == 0, result.err
        self.run(self.agent.start, wait=False)
        self._keep_agent()

    def _keep_agent(self):
        if self.agent.is_running():
            self.mesh.processes.add(self.agent)

    def manage(self, *request):
        return self.run(self.agent.manage, *request)

    def add_service(self, name, port, public_port, **proxy):
        """The application listens on all addresses, so only the firewall can keep other hosts from it."""
        self.run(Backend, name, ("::", port))
        sidecar = {"Port": public_port, "Proxy": proxy}
        service = {"Name": name, "Port": port, "Connect": {"SidecarService": sidecar}}
        self.manage("PUT", "/v1/agent/service/register", service)
        self.start_proxy(name, self.run(self.agent.create_service_secret, name), "-sidecar-for", name)

    def start_proxy(self, name, token, *flags):
        environment = {"CONSUL_HTTP_ADDR": f"{self.agent.address}:8500", "CONSUL_HTTP_TOKEN": token}
        self.run(self.mesh.start_process, name, [self.mesh.binary, "connect", "proxy", *flags], env=environment)

    def redirect_traffic(self, firewall):
        """The token is that of the service, which may not read the agent's configuration."""
        flags = ("-proxy-id=web-sidecar-proxy", "-proxy-uid=0", "-exclude-inbound-port=8301", f"-firewall={firewall}")
        token = {"CONSUL_HTTP_TOKEN": self.run(self.agent.create_service_secret, "web")}
        result = self.run(self.agent.run_cli, "connect", "redirect-traffic", *flags, env=token)
        assert (result.returncode, result.err) == (0, "")

    def find_virtual_ip(self, service, record):
        def resolve():
            return self.agent.resolve(f"{service}.virtual.consul", record)

        return self.run(self.mesh.wait_until, resolve, f"{service} has a virtual IP")[0]

    def wait_for_check(self, check, output):
        def read():
            return self.manage("GET", "/v1/agent/checks")[check]["Output"]

        self.mesh.wait_for_value(read, output, f"the check {check} passes")

    def wait_for_outcome(self, address, outcome):
        self.run(self.mesh.wait_for_outcome, Target(address, uid=APPLICATION_USER), outcome, timeout=2)

    def fetch_outcome(self, address):
        return self.run(Target(address, uid=APPLICATION_USER).fetch_outcome)


def start_cluster(mesh):
    """Starts three servers and two client agents, and returns the client agents."""
    create_bridge()
    first, *others = (Node(mesh, number, name) for number, name in enumerate(["s1", "s2", "s3", "c1", "c2"], 1))
    server_token, client_token = first.init()
    for node, token in zip(others, [server_token] * 2 + [client_token] * 2, strict=True):
        node.join(token)
    for node in others:
        node.run(node.agent.wait_until_ready)

    def list_servers():
        return sorted(it["Address"] for it in first.manage("GET", "/v1/operator/raft/configuration")["Servers"])

    mesh.wait_for_value(list_servers, [f"[fd00::{it}]:8300" for it in (1, 2, 3)], "all servers are Raft peers")
    return others[2:]


def add_services(front, back):
    """The transparent service web may call db, and may be called by api and by the ingress gateway."""
    for name, sources in {"web": ["api", "edge"], "db": ["web"]}.items():
        allowed = [{"Name": it, "Action": "allow"} for it in sources]
        back.manage("PUT", "/v1/config", {"Kind": "service-intentions", "Name": name, "Sources": allowed})
    listener = {"Port": 8443, "Protocol": "tcp", "Services": [{"Name": "web"}]}
    back.manage("PUT", "/v1/config", {"Kind": "ingress-gateway", "Name": "edge", "Listeners": [listener]})
    front.add_service("web", 8080, 21000, Mode="transparent")
    back.add_service("api", 8081, 21001, Upstreams=[{"DestinationName": "web", "LocalBindPort": 9001}])
    back.add_service("db", 8082, 21002, Upstreams=[{"DestinationName": "web", "LocalBindPort": 9002}])
    # This proxy is not registered, and therefore gets its configuration without xDS.
    back.start_proxy("plain", back.run(back.agent.create_service_secret, "api"), "-service=api", "-upstream=web:9003")
    flags = ("-gateway=ingress", "-register", "-service=edge", "-address=:8443")
    back.start_proxy("edge", os.environ["CONSUL_HTTP_TOKEN"], *flags)


@pytest.mark.parametrize(
    "firewall",
    ["nftables", pytest.param("iptables", marks=pytest.mark.full(reason="CI has time for only one firewall"))],
)
def test_mesh_on_ipv6(mesh, firewall):
    front, back = start_cluster(mesh)
    add_services(front, back)
    mesh.wait_for_outcome(Target((front.address, 8080)), "web", what="before the rules, the application is open")
    front.redirect_traffic(firewall)

    for loopback in "::1", "127.0.0.1":
        back.wait_for_outcome((loopback, 9001), "web")
        back.wait_for_outcome((loopback, 9003), "web")
    mesh.wait_for_outcome(Target((back.address, 8443)), "web", what="the ingress gateway reaches web")
    front.wait_for_outcome((front.find_virtual_ip("db", "AAAA"), 80), "db")
    mesh.wait_until(lambda: back.run(accepts, ("::1", 9002)), "the sidecar of db listens")
    assert back.fetch_outcome(("::1", 9002)) == 0, "db has no intention for web"
    assert Target((front.address, 8080)).fetch_outcome() == 0, "web cannot be reached past its proxy"
    for check, port in ("service:api-sidecar-proxy:1", 21001), ("service:edge", 8443):
        back.wait_for_check(check, f"TCP connect [::1]:{port}: Success")

    assert_no_way_around_the_proxy(mesh, front, back)


def assert_no_way_around_the_proxy(mesh, front, back):
    """Gives the transparent host a link-local address and an IPv4 address, and tries them in both directions."""
    front.run(run_ip, "addr add fe80::4/64 dev eth0 nodad", "addr add 10.78.0.4/24 dev eth0")
    front.run(run_ip, "route add 240.0.0.0/4 dev eth0")
    run_ip("addr add fe80::fe/64 dev bridge nodad", "addr add 10.78.0.254/24 dev bridge")
    for address in ("fe80::4", 8080, 0, socket.if_nametoindex("bridge")), ("10.78.0.4", 8080):
        assert accepts(address), f"the proxy accepts the connection to {address}"
        assert Target(address).fetch_outcome() == 0, f"web cannot be reached past its proxy at {address}"

    ipv4 = front.find_virtual_ip("db", "A")
    for address in ipv4, f"::ffff:{ipv4}":
        assert front.fetch_outcome((address, 80)) == "db"

    Backend("outside", ("::", 7001))
    outside = [(it, 7001) for it in ("fd00::fe", "10.78.0.254", "::ffff:10.78.0.254")]
    assert [front.fetch_outcome(it) for it in outside] == ["outside"] * 3, "the proxy passes other addresses through"
    back.manage("PUT", "/v1/config", {"Kind": "mesh", "TransparentProxy": {"MeshDestinationsOnly": True}})
    for address in outside:
        front.wait_for_outcome(address, 0)


def accepts(address):
    with Target(address).connect():
        return True
