"""What no recording drives: the keys of a proxy in a file, and commands that came after Consul 1.16."""

import re

from harness.acl import AclAgent, build_acl_config

PROXY = {
    "destination_service_name": "web",
    "destination_service_id": "web-1",
    "local_service_address": "127.0.0.9",
    "local_service_port": 81,
    "mode": "transparent",
    "transparent_proxy": {"outbound_listener_port": 15002, "dialed_directly": True},
    "config": {"protocol": "http"},
    "mesh_gateway": {"mode": "local"},
    "expose": {"paths": [{"listener_port": 21500, "path": "/health", "protocol": "http2", "local_path_port": 82}]},
    "upstreams": [
        {
            "destination_name": "db",
            "destination_peer": "east",
            "local_bind_address": "127.0.0.8",
            "local_bind_port": 83,
            "config": {"protocol": "tcp"},
        },
        {
            "destination_name": "near",
            "destination_type": "prepared_query",
            "local_bind_socket_path": "/run/near",
            "local_bind_socket_mode": "0600",
        },
        {"destination_name": "far", "datacenter": "dc2", "local_bind_port": 84, "mesh_gateway": {"mode": "remote"}},
    ],
}
SERVICES = {
    "by-port": {"kind": "connect-proxy", "port": 1, "proxy": PROXY, "locality": {"region": "north", "zone": "a"}},
    "by-socket": {
        "kind": "connect-proxy",
        "port": 2,
        "proxy": {"destination_service_name": "web", "local_service_socket_path": "/run/web"},
    },
    "own": {"port": 3, "connect": {"native": True}},
}


def flatten(value, path=""):
    """Each plain value with its path, spelled alike for a file and for the API."""
    if not isinstance(value, (dict, list)):
        return {(path.replace("_", "").lower(), value)}
    return {
        leaf
        for key, it in (value.items() if isinstance(value, dict) else enumerate(value))
        for leaf in flatten(it, f"{path}.{key}")
    }


def test_proxy_settings_and_newer_commands():
    agent = AclAgent(config={**build_acl_config(), "services": [{"name": name, **it} for name, it in SERVICES.items()]})
    for name, written in SERVICES.items():
        lost = flatten(written) - flatten(agent.manage("GET", f"/v1/agent/service/{name}"))
        assert not lost, f"each key of {name} reaches its registration"

    agent.manage(
        "PUT",
        "/v1/config",
        {
            "Kind": "exported-services",
            "Name": "default",
            "Services": [{"Name": "own", "Consumers": [{"Peer": "east"}]}],
        },
    )
    for command, expected in (
        ("acl templated-policy list", "builtin/dns"),
        ("acl templated-policy read -name builtin/node", "builtin/node"),
        ("acl templated-policy preview -name builtin/service -var name:web", '"web-sidecar-proxy"'),
        ("services exported-services", "own +east"),
    ):
        assert re.search(expected, (got := agent.run_root_cli(*command.split())).out), f"{command}: {got.out + got.err}"
