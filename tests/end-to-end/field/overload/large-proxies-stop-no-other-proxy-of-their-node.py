"""The central settings of one service's proxies are too long for the list of their node. The other proxies of that node still follow their entries."""

from mesh import *

agent = Agent(config=GRPC_PORT)


def register(proxy, service, upstreams):
    listed = [{"DestinationName": "db", "Datacenter": f"dc{n + 1}", "LocalBindPort": n + 2} for n in range(upstreams)]
    settings = {"DestinationServiceName": service, "LocalServicePort": 80, "Upstreams": listed}
    must(
        agent.put(
            "/v1/catalog/register",
            {
                "Node": "far",
                "Address": "10.0.0.1",
                "Service": {"Kind": "connect-proxy", "Service": proxy, "Port": 1, "Proxy": settings},
            },
        )
    )


register("good", "pay", 1)
envoy = Envoy(agent, "good", node="far")
envoy.expect("the proxy is served", lambda: "tcp_proxy" in envoy.filters("public_listener"))

entry(agent, "service-defaults", "web", UpstreamConfig={"Defaults": {"EnvoyClusterJSON": "x" * 400_000}})
for number in range(3):
    register(f"large{number}", "web", 8)
check(
    agent.get("/v1/catalog/node-services/far?merge-central-config").status == 500,
    "the settings of an upstream count each time it is named",
)

entry(agent, "service-defaults", "pay", Protocol="http")
envoy.expect("the proxy follows its entry", lambda: "http_connection_manager" in envoy.filters("public_listener"))
done()
