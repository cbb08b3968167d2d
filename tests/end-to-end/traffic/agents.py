"""An agent of the mesh, with its config entries, certificates, proxies and gateways."""

import os

from harness.acl import ROOT_TOKEN, build_acl_config
from harness.agents import AgentProcess
from harness.files import write_file
from harness.hosts import run_ip
from traffic.services import Gateway, Service

# The arguments are Envoy, the path of its bootstrap file, and the command that prints that file.
ENVOY_SCRIPT = 'e=$1 f=$2; shift 2; "$@" >"$f" && exec "$e" -c "$f" --concurrency 1 --disable-hot-restart -l warn'


class MeshAgent(AgentProcess):
    """By default, the agent is the only server of its datacenter, in development mode.

    With `acl`, ACLs and intentions deny by default. A `persistent` agent has a data directory. `ca` adds to the
    configuration of the CA. The other options are config keys.
    """

    def __init__(self, mesh, datacenter, acl=False, persistent=False, ca=(), **config):
        self.mesh = mesh
        self.datacenter = datacenter
        self.token = ROOT_TOKEN if acl else None
        self.domain = None  # The trust domain is known when the agent is ready.
        name = config.get("node_name", f"node-{datacenter}")
        address = f"10.77.0.{next(mesh.numbers)}"
        defaults = {
            "datacenter": datacenter,
            "node_name": name,
            "bind_addr": address,
            "client_addr": address,
            "log_level": "info",
            "ports": {"grpc": 8502, "grpc_tls": 8503},
            "peering": {"enabled": True},
            "disable_update_check": True,
            "connect": {"enabled": True, "ca_config": {"csr_max_per_second": 0, **dict(ca)}},
        }
        if acl:
            defaults |= build_acl_config()
        if persistent:
            defaults.update(server=True, bootstrap=True, data_dir=os.path.abspath(name))
            defaults["performance"] = {"raft_multiplier": 1}
        config = defaults | config
        self.grpc_port = config["ports"]["grpc"]
        flags = ["-config-file", write_file(f"{name}.json", config), *([] if persistent else ["-dev"])]
        super().__init__(name, flags, address=address, binary=mesh.agent_binary)

    @property
    def management_headers(self):
        return {"X-Consul-Token": self.token} if self.token else {}

    def start(self, wait=True):
        super().start(wait=False)
        self.mesh.processes.add(self)
        if wait:
            self.wait_until_ready()
            self.domain = self.manage("GET", "/v1/connect/ca/roots")["TrustDomain"]
        return self

    def is_ready(self):
        """Whether the CA has a root certificate, and the catalog has a node."""
        ca = self.try_get("/v1/connect/ca/roots", headers=self.management_headers)
        return bool(ca and ca["Roots"] and self.try_get("/v1/catalog/nodes", headers=self.management_headers))

    def write_config(self, kind, name=None, **fields):
        """Writes a config entry."""
        self.manage("PUT", "/v1/config", {"Kind": kind, **({"Name": name} if name else {}), **fields})

    def set_protocol(self, protocol, **fields):
        """Sets the protocol of all services."""
        self.write_config("proxy-defaults", "global", Config={"protocol": protocol}, **fields)

    def set_intentions(self, destination, sources, **fields):
        """`sources` maps "NAME" or "NAME@PEER" to "allow", to "deny" or to a list of permissions."""
        definitions = [
            {**dict(zip(["Name", "Peer"], name.split("@"))), "Action" if isinstance(rule, str) else "Permissions": rule}
            for name, rule in sources.items()
        ]
        self.write_config("service-intentions", destination, Sources=definitions, **fields)

    def set_routes(self, name, *routes):
        """Each route is a pair of an HTTP match and a destination."""
        definitions = [{"Match": {"HTTP": match}, "Destination": destination} for match, destination in routes]
        self.write_config("service-router", name, Routes=definitions)

    def build_spiffe_id(self, name):
        return f"spiffe://{self.domain}/ns/default/dc/{self.datacenter}/svc/{name}"

    def save_roots(self):
        """Returns the path of a new file with the root certificates."""
        roots = self.manage("GET", "/v1/connect/ca/roots")["Roots"]
        return write_file(f"roots-{next(self.mesh.numbers)}.pem", "\n".join(it["RootCert"] for it in roots))

    def save_leaf(self, name):
        """Returns the paths of new files with a service's leaf certificate and with its key."""
        leaf = self.manage("GET", f"/v1/agent/connect/ca/leaf/{name}")
        stem = f"leaf-{next(self.mesh.numbers)}"
        return write_file(f"{stem}.pem", leaf["CertPEM"]), write_file(f"{stem}.key", leaf["PrivateKeyPEM"])

    def add_service(self, name, upstreams=(), **options):
        """Adds an instance with a backend and a sidecar."""
        return Service(self, name, upstreams, **options)

    def add_native(self, name, **options):
        """Adds an instance that serves mTLS itself, so that its traffic passes only the client's proxy."""
        return Service(self, name, kind="native", **options)

    def add_external(self, name, **options):
        """Adds an instance that is not in the mesh."""
        return Service(self, name, kind="external", **options)

    def wait_for_virtual_ip(self, name, query=""):
        def read_address():
            service = self.manage("GET", f"/v1/health/connect/{name}{query}")[0]["Service"]
            return service["TaggedAddresses"]["consul-virtual"]["Address"]

        return self.mesh.wait_until(read_address, f"{name} has a virtual IP")

    def start_proxy(self, name, flags, token=None, launcher=(), **options):
        """Starts the built-in proxy or Envoy. `launcher` is a command that runs the proxy's command line."""
        mesh = self.mesh
        flags = [*flags, "-http-addr", f"{self.address}:8500"]
        if token:
            flags += ["-token", token]
        if self.grpc_port > 0:
            flags += ["-grpc-addr", f"{self.address}:{self.grpc_port}"]
            flags += ["-admin-bind", f"127.0.0.1:{19000 + next(mesh.numbers)}"]
        command = [mesh.binary, "connect", "proxy"]
        if mesh.envoy:
            bootstrap = [mesh.binary, "connect", "envoy", "-bootstrap"]
            command = ["sh", "-c", ENVOY_SCRIPT, "sh", mesh.envoy, f"{name}.json", *bootstrap]
        return mesh.start_process(name, [*launcher, *command, *flags], **options)

    def start_gateway(self, kind, name=None):
        """Starts a gateway that registers itself with port 8443. Only a mesh gateway uses its WAN address."""
        name = name or f"{kind}-gateway"
        number = next(self.mesh.numbers)
        address, wan = f"10.77.2.{number}", f"10.77.3.{number}"
        run_ip(f"addr add {address}/32 dev lo", f"addr add {wan}/32 dev lo")  # -register looks for these addresses.
        flags = ["-gateway", kind, "-register", "-service", name, "-address", f"{address}:8443"]
        if kind == "mesh":
            flags += ["-wan-address", f"{wan}:8443"]
        process = self.start_proxy(f"{name}-{self.datacenter}", flags, self.token)
        self.mesh.wait_until(lambda: self.manage("GET", f"/v1/catalog/service/{name}"), f"{name} registers itself")
        if kind in ("mesh", "terminating"):
            self._remove_checks(name)
        return Gateway(address, wan, process)

    def _remove_checks(self, name):
        """A gateway's own check runs only every 10 seconds. Without that check, the gateway is healthy at once."""
        service = self.manage("GET", f"/v1/agent/service/{name}")
        keys = ("Kind", "ID", "Address", "Port", "TaggedAddresses", "Proxy", "Meta")
        kept = {key: service[key] for key in keys if service.get(key)}
        self.manage("PUT", "/v1/agent/service/register?replace-existing-checks=true", {**kept, "Name": name})


def allow(**http):
    """Returns a permission for `set_intentions`."""
    return {"Action": "allow", "HTTP": http}


def deny(**http):
    """Returns a permission for `set_intentions`."""
    return {"Action": "deny", "HTTP": http}
