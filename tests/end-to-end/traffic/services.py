"""The service instances and gateways that a `MeshAgent` creates."""

from dataclasses import dataclass

from harness.processes import Process
from traffic.wire import Backend, Target, build_tls_context


class Service:
    """A registered instance with a `Backend`, which names itself by `id` in its responses.

    Each upstream is a name, or a definition without a port. `tcp` and `tls` are options of the backend, and `local` is
    its address. `proxy` adds to the sidecar's Proxy, and `config` to Proxy.Config. Other fields go into the registration.
    """

    def __init__(
        self,
        agent,
        name,
        upstreams=(),
        kind="sidecar",
        id=None,
        tcp=None,
        tls=None,
        proxy=(),
        config=(),
        local=None,
        start=True,
        **fields,
    ):
        numbers = agent.mesh.numbers
        self.agent = agent
        self.name = name
        self.id = id or name
        self.kind = kind
        self.address = f"10.77.1.{next(numbers)}"
        if kind == "native":
            tls = tls or build_tls_context(True, agent.save_leaf(name), agent.save_roots())
        local = local or ("127.0.0.1" if kind == "sidecar" else self.address, 8000 + next(numbers))
        self.backend = Backend(self.id, local, tcp, tls)
        self.port = 0 if isinstance(local, str) else local[1]
        self.public = (self.address, 21000 if kind == "sidecar" else self.port)
        self.token = None
        if agent.token:
            identity = {"ServiceIdentities": [{"ServiceName": name}]}
            self.token = agent.manage("PUT", "/v1/acl/token", identity)["SecretID"]
        check = {"CheckID": f"{self.id}-health", "Name": "health", "TTL": "1h", "Status": "passing"}
        self.registration = {"ID": self.id, "Name": name, "Address": self.address, "Port": self.port, **fields}
        if kind == "sidecar":
            self.proxy = {"Config": {"bind_address": self.address, **dict(config)}, **dict(proxy)}
            sidecar = {"Address": self.address, "Port": 21000, "Checks": [check], "Proxy": self.proxy}
            self.registration["Connect"] = {"SidecarService": sidecar}
        else:
            self.registration.update(Check=check, Connect={"Native": kind == "native"})
        self.targets = {}
        self.register(upstreams)
        if kind == "sidecar" and start:
            self.start()

    def register(self, upstreams=()):
        """An upstream keeps its port when the instance registers again."""
        if self.kind == "sidecar":
            self.proxy["Upstreams"] = [self._define_upstream(it) for it in upstreams]
        self.agent.manage("PUT", "/v1/agent/service/register", self.registration)

    def _define_upstream(self, upstream):
        definition = {"DestinationName": upstream} if isinstance(upstream, str) else dict(upstream)
        key = definition.pop("key", definition["DestinationName"])
        if "LocalBindSocketPath" in definition:
            self.targets[key] = Target(definition["LocalBindSocketPath"])
        else:
            target = self.targets.setdefault(key, Target(("127.0.0.1", 9000 + next(self.agent.mesh.numbers))))
            definition["LocalBindPort"] = target.address[1]
        return definition

    def start(self, flags=None, **options):
        """Starts a sidecar, which becomes `process`. An earlier sidecar keeps running."""
        name = f"{self.id}-sidecar-{self.agent.datacenter}"
        self.process = self.agent.start_proxy(name, flags or ["-sidecar-for", self.id], self.token, **options)

    def get_upstream(self, key):
        """Returns the Target of an upstream. The key is its name, unless its definition has the field "key"."""
        return self.targets[key]

    def call_as(self, name, **options):
        """Returns a Target that presents a service's certificate at the public port, without a proxy of its own."""
        tls = build_tls_context(False, self.agent.save_leaf(name), self.agent.save_roots(), **options)
        return Target(self.public, tls=tls)

    def set_health(self, status):
        self.agent.manage("PUT", f"/v1/agent/check/update/{self.id}-health", {"Status": status})

    def deregister(self):
        self.agent.manage("PUT", f"/v1/agent/service/deregister/{self.id}")


@dataclass
class Gateway:
    address: str
    wan: str
    process: Process

    def get_port(self, port, **options):
        return Target((self.address, port), **options)
