"""The central settings of one service's proxies are too long for the list of their node. The other proxies of that
node still follow their entries.
"""

import json

from harness.agents import Agent
from harness.mesh import GRPC_PORT, write_config_entry
from harness.xds import URLS, Envoy


def test_large_proxies_stop_no_other_proxy_of_their_node():
    agent = Agent(config=GRPC_PORT)

    def register(proxy, service, upstreams):
        listed = [
            {"DestinationName": "db", "Datacenter": f"dc{n + 1}", "LocalBindPort": n + 2} for n in range(upstreams)
        ]
        settings = {"DestinationServiceName": service, "LocalServicePort": 80, "Upstreams": listed}
        agent.put(
            "/v1/catalog/register",
            {
                "Node": "far",
                "Address": "10.0.0.1",
                "Service": {"Kind": "connect-proxy", "Service": proxy, "Port": 1, "Proxy": settings},
            },
        ).require_ok()

    register("good", "pay", 1)
    envoy = Envoy(agent, "good", node="far")
    envoy.wait_until(lambda: "tcp_proxy" in envoy.list_filters("public_listener"), "the proxy is served")

    cluster = json.dumps({"@type": URLS["clusters"], "name": "x" * 400_000})
    write_config_entry(agent, "service-defaults", "web", UpstreamConfig={"Defaults": {"EnvoyClusterJSON": cluster}})
    for number in range(3):
        register(f"large{number}", "web", 8)
    assert agent.get("/v1/catalog/node-services/far?merge-central-config").status == 500, (
        "the settings of an upstream count each time it is named"
    )

    write_config_entry(agent, "service-defaults", "pay", Protocol="http")
    envoy.wait_until(
        lambda: "http_connection_manager" in envoy.list_filters("public_listener"), "the proxy follows its entry"
    )
