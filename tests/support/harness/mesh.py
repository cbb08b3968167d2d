"""Config entries, sidecars and gateways of the service mesh."""

from harness.processes import Process
from harness.xds import Envoy

GRPC_PORT = {"ports": {"grpc": 8502}}


def write_config_entry(agent, kind, name, **fields):
    agent.manage("PUT", "/v1/config", {"Kind": kind, "Name": name, **fields})


def register_sidecar(agent, name, upstreams=(), proxy=None, **fields):
    """Registers a service with a healthy sidecar, and returns the sidecar's ID. An upstream is a name or a definition."""
    definitions = [
        {"LocalBindPort": 9000 + n, **(it if isinstance(it, dict) else {"DestinationName": it})}
        for n, it in enumerate(upstreams)
    ]
    sidecar = {
        "Proxy": {"Upstreams": definitions, **(proxy or {})},
        "Checks": [{"Name": "up", "TTL": "1h", "Status": "passing"}],
    }
    service = {"Name": name, "Port": 80, "Connect": {"SidecarService": sidecar}, **fields}
    agent.manage("PUT", "/v1/agent/service/register", service)
    return fields.get("ID", name) + "-sidecar-proxy"


def connect_gateway(agent, kind, name):
    """Registers a gateway, and returns an xDS client that receives its resources."""
    agent.put("/v1/agent/service/register", {"Kind": kind, "Name": name, "Port": 8443}).require_ok()
    return Envoy(agent, name)


def start_proxy(agent, *flags):
    """Starts the built-in proxy, and returns its Process."""
    env = {"CONSUL_HTTP_ADDR": f"{agent.address}:8500", "CONSUL_GRPC_ADDR": f"{agent.address}:8502"}
    return Process("proxy", [agent.binary, "connect", "proxy", *flags], env=env).start()
