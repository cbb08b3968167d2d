"""The xDS operations of wide.py. Each returns when a sidecar's delta xDS stream from the client agent has the result.

The sidecar is the test harness's imitation of Envoy. Its processor time does not count. However, the elapsed time
includes the decoding of the resources in Python.
"""

import json
import socket
import threading
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from wide_cluster import MANAGEMENT, Cluster, Unsupported, address
from wide_followers import WAIT_SECONDS_MAX

# isort: split
# The imports above add the harness to the module search path. mypy does not have the harness on its path.
from harness.xds import ClosingEnvoy, find_values  # type: ignore[import-not-found]

# No other row changes these services, so a sidecar has the same configuration at every size.
UPSTREAMS = [f"upstream-{n}" for n in range(5)]
INSTANCES = 10


class Sidecar(ClosingEnvoy):  # type: ignore[misc]
    """Registers a proxy with the client agent and opens its stream. A wait ends at a response, without polling."""

    def __init__(self, c: Cluster, service: str, token: str) -> None:
        if not c.xds_address:
            raise Unsupported("this release has no delta xDS")
        c.once("mesh", lambda: register_mesh(c))
        self.name, self.changed = f"{service}-proxy", threading.Condition()
        upstreams = [{"DestinationName": name, "LocalBindPort": 7000 + n} for n, name in enumerate(UPSTREAMS)]
        proxy = {"DestinationServiceName": service, "LocalServicePort": 80, "Upstreams": upstreams}
        registration = {"Kind": "connect-proxy", "Name": self.name, "Port": 21_000, "Proxy": proxy}
        c.call("PUT", "/v1/agent/service/register", registration, at=c.client)
        super().__init__(SimpleNamespace(address=c.xds_address), self.name, token=token)
        self.connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.wait_for(self.is_configured)

    def is_configured(self) -> bool:
        has_wanted = all(names <= getattr(self, kind).keys() for kind, names in self.wanted.items())
        has_instances = all(len(self.list_ports(name)) == INSTANCES for name in UPSTREAMS)
        return len(self.listeners) == 1 + len(UPSTREAMS) and has_wanted and has_instances

    def apply_response(self, response: Any) -> None:
        with self.changed:
            super().apply_response(response)
            self.changed.notify()

    def wait_for(self, is_done: Callable[[], bool]) -> None:
        with self.changed:
            if not self.changed.wait_for(is_done, WAIT_SECONDS_MAX):
                raise TimeoutError(f"{self.name} has not received its configuration. It has {self._summarize()}")


def configure_new_proxy(c: Cluster) -> bytes:
    # Proxies with the same token share their queries. With a new token, the agent must read everything from the server.
    token = json.loads(c.call("PUT", "/v1/acl/token", {"Policies": [{"Name": "reader"}]}, token=MANAGEMENT))
    sidecar = Sidecar(c, f"job-{c.next()}", token["SecretID"])
    sidecar.connection.shutdown(socket.SHUT_RDWR)
    return c.call("PUT", f"/v1/agent/service/deregister/{sidecar.name}", at=c.client)


def change_endpoint(c: Cluster) -> bytes:
    sidecar, upstream, port = connect_once(c), c.random.choice(UPSTREAMS), 30_000 + c.next() % 30_000
    register_instance(c, upstream, c.random.randrange(INSTANCES), port)
    sidecar.wait_for(lambda: port in sidecar.list_ports(upstream))
    return b""


def change_intention(c: Cluster) -> bytes:
    sidecar, source = connect_once(c), f"source-{c.next()}-new"
    sources = [{"Name": name, "Action": "allow"} for name in (source, "svc-1", "svc-2", "svc-3", "svc-4")]
    c.call("PUT", "/v1/config", {"Kind": "service-intentions", "Name": "web", "Sources": sources})
    sidecar.wait_for(lambda: source in str(sidecar.get_listener("public_listener")))
    return b""


def change_config_entry(c: Cluster) -> bytes:
    sidecar, upstream, path = connect_once(c), c.random.choice(UPSTREAMS), f"/path-{c.next()}"
    routes = [{"Match": {"HTTP": {"PathPrefix": path}}, "Destination": {"NumRetries": 2}}]
    c.call("PUT", "/v1/config", {"Kind": "service-router", "Name": upstream, "Routes": routes})
    sidecar.wait_for(lambda: path in find_values(sidecar.routes, "prefix"))
    return b""


def connect_once(c: Cluster) -> Sidecar:
    sidecar: Sidecar = c.once("web", lambda: Sidecar(c, "web", c.token))
    return sidecar


def register_mesh(c: Cluster) -> None:
    """Registers the upstreams, and a proxy for each service that has config entries, so that the mesh grows too."""
    for name in UPSTREAMS:
        c.call("PUT", "/v1/config", {"Kind": "service-defaults", "Name": name, "Protocol": "http"})
        for n in range(INSTANCES):
            register_instance(c, name, n, 21_000)
    for n in range(c.mesh_services):
        register_instance(c, f"svc-{n}", n, 21_000)


def register_instance(c: Cluster, service: str, node: int, port: int) -> None:
    proxy = {
        "Kind": "connect-proxy",
        "Service": f"{service}-proxy",
        "Port": port,
        "Proxy": {"DestinationServiceName": service},
    }
    instance = {"Node": f"node-{node}", "Address": address(node), "SkipNodeUpdate": True, "Service": proxy}
    c.call("PUT", "/v1/catalog/register", instance)
