"""Public reports about what running gateways are sent. Numbers are issues and pull requests of hashicorp/consul."""

import pytest

from harness.agents import Agent
from harness.files import write_file
from harness.mesh import GRPC_PORT, connect_gateway, register_sidecar, write_config_entry
from harness.pki import run_openssl
from harness.waiting import wait_until
from harness.xds import Envoy, find_values

SUBSETS = {it: {"Filter": f"Service.Meta.version == {it}"} for it in ("v1", "v2")}


@pytest.mark.full(reason="four kinds of proxies")
def test_gateways_follow_their_config_entries():
    agent = Agent(config=GRPC_PORT)
    write_config_entry(agent, "proxy-defaults", "global", Config={"protocol": "http"})

    def register_external(name, host, port, **meta):
        agent.put(
            "/v1/catalog/register",
            {"Node": f"{name}-{port}", "Address": host, "Service": {"Service": name, "Port": port, "Meta": meta}},
        ).require_ok()

    register_external("legacy", "10.0.0.1", 81, version="v1")
    register_external("legacy", "10.0.0.2", 82, version="v2")
    register_external("cloud", "cloud.example.com", 443)
    write_config_entry(
        agent,
        "terminating-gateway",
        "exit",
        Services=[{"Name": "*"}, {"Name": "cloud", "CAFile": "/ca.pem", "SNI": "cloud.example.com"}],
    )
    terminating = connect_gateway(agent, "terminating-gateway", "exit")
    web = Envoy(agent, register_sidecar(agent, "web", ["legacy"]))
    web.wait_until(lambda: web.list_ports("legacy.") == [8443], "a sidecar reaches an external service at the gateway")
    terminating.wait_until(
        lambda: (
            find_values(terminating.get_cluster("cloud."), "match_subject_alt_names")
            == [[{"exact": "cloud.example.com"}]]
        ),
        "#20360: the SNI is looked for among all names of a certificate",
    )
    write_config_entry(agent, "service-resolver", "legacy", DefaultSubset="v2", Subsets=SUBSETS, RequestTimeout="30s")
    terminating.wait_until(
        lambda: terminating.list_ports("v1.legacy.") + terminating.list_ports("v2.legacy.") == [81, 82],
        "the gateway has the subsets",
    )
    web.wait_until(
        lambda: web.list_ports("v2.legacy.") == [8443],
        "#16499: a sidecar reaches a subset of an external service at the gateway",
    )
    for proxy in (web, terminating):
        proxy.wait_until(
            lambda: {"seconds": 30} in find_values(proxy.routes, "timeout"),
            "#16495, #20269: the resolver's timeout holds on both hops",
        )
    agent.request("DELETE", "/v1/config/service-resolver/legacy").require_ok()
    terminating.wait_until(
        lambda: not terminating.get_cluster("v1.") and terminating.list_ports("legacy.") == [81, 82],
        "#16498: the subsets of a deleted resolver go",
    )
    agent.request("DELETE", "/v1/config/terminating-gateway/exit").require_ok()

    for version in SUBSETS:
        register_sidecar(agent, "api", ID=f"api-{version}", Meta={"version": version})
    agent.put("/v1/agent/service/register", {"Name": "apart", "Port": 80}).require_ok()
    agent.put(
        "/v1/agent/service/register",
        {"Name": "apart-proxy", "Kind": "connect-proxy", "Port": 22000, "Proxy": {"DestinationServiceName": "apart"}},
    ).require_ok()
    listeners = [
        {"Port": 8080, "Protocol": "http", "Services": [{"Name": "*"}]},
        {"Port": 8081, "Protocol": "http", "Services": [{"Name": "api", "Hosts": ["*"]}]},
    ]
    write_config_entry(agent, "ingress-gateway", "edge", Listeners=listeners)
    edge = connect_gateway(agent, "ingress-gateway", "edge")
    edge.wait_until(
        lambda: "*" in sum(find_values(edge.routes.get("8081"), "domains"), []),
        "#9359, #8083: the host * takes all requests",
    )
    edge.wait_until(lambda: "apart.ingress.*" in str(edge.routes.get("8080")), "a wildcard has each service")
    register_sidecar(agent, "late")
    edge.wait_until(lambda: "late.ingress.*" in str(edge.routes), "a wildcard gets a new service")
    for name in ("apart", "apart-proxy"):
        agent.put(f"/v1/agent/service/deregister/{name}").require_ok()
    edge.wait_until(
        lambda: "apart" not in str(edge.routes) and not edge.get_cluster("apart."),
        "#18831: a service that goes before its proxy leaves the wildcard",
    )

    def read_certificate_names():
        chain = find_values(edge.find_secrets(edge.get_listener("http:")), "certificate_chain")
        return (
            run_openssl(
                "x509", "-noout", "-ext", "subjectAltName", "-in", write_file("shown", chain[0]["inline_string"])
            )
            if chain
            else ""
        )

    for host in ("one.example.com", "two.example.com"):
        write_config_entry(
            agent,
            "ingress-gateway",
            "edge",
            TLS={"Enabled": True},
            Listeners=[{"Port": 8080, "Protocol": "http", "Services": [{"Name": "api", "Hosts": [f"{host}:8080"]}]}],
        )
        edge.wait_until(
            lambda: (
                f"DNS:{host}," in read_certificate_names() and [f"{host}:8080"] in find_values(edge.routes, "domains")
            ),
            "#11092, #8045: the port of a host is in the routes, and not in the certificate",
        )

    write_config_entry(
        agent,
        "api-gateway",
        "front",
        Listeners=[
            {"Name": "http", "Port": 8090, "Protocol": "http", "Hostname": "*.example.com"},
            {"Name": "tcp", "Port": 8091, "Protocol": "tcp"},
        ],
    )
    front = connect_gateway(agent, "api-gateway", "front")

    def write_route(name, host, services):
        write_config_entry(
            agent,
            "http-route",
            name,
            Parents=[{"Name": "front", "SectionName": "http"}],
            Hostnames=[host],
            Rules=[{"Services": services}],
        )

    def list_hosts():
        return sorted(it[0] for it in find_values(front.routes, "domains"))

    write_route("stranger", "example.org", [{"Name": "web"}])
    write_route("first", "a.example.com", [{"Name": "web", "Weight": 2}, {"Name": "api", "Weight": 1}])
    write_route("second", "b.example.com", [{"Name": "api"}])
    front.wait_until(
        lambda: list_hosts() == ["a.example.com", "b.example.com"],
        "#19120, #16300: each host that fits the listener is served",
    )
    assert sum(find_values(front.routes, "weight")) == 10000, (
        "#16455: weights of 2 and 1 have the total that Envoy wants"
    )
    write_config_entry(agent, "service-resolver", "api", DefaultSubset="v2", Subsets=SUBSETS)
    front.wait_until(
        lambda: (
            find_values(front.routes, "cluster") == [front.get_cluster("v2.api.").get("name")]
            and len(front.list_ports("v2.api.")) == 1
        ),
        "#23294: a route leads to the default subset",
    )
    rule = {"Services": [{"Name": "api"}], "Filters": {"Headers": [{"Set": {"host": "x"}, "Remove": [":path"]}]}}
    reply = agent.put("/v1/config", {"Kind": "http-route", "Name": "second", "Rules": [rule]})
    assert reply.status == 500 and "the header Host" in reply.text, "cilium 39588: a rule may not change Host"
    agent.request("DELETE", "/v1/config/http-route/second").require_ok()
    front.wait_until(lambda: list_hosts() == ["a.example.com"], "consul-api-gateway 14: a deleted route goes")

    for name in ("raw", "rival"):
        write_config_entry(
            agent, "tcp-route", name, Parents=[{"Name": "front", "SectionName": "tcp"}], Services=[{"Name": "raw"}]
        )
    wait_until(
        lambda: "InvalidDiscoveryChain" in agent.get("/v1/config/tcp-route/raw").text,
        "a route to a service of another protocol is not accepted",
    )
    write_config_entry(agent, "service-defaults", "raw", Protocol="tcp")
    wait_until(
        lambda: "RouteConflict" in agent.get("/v1/config/api-gateway/front").text,
        "#16377: two routes on a tcp listener are a conflict",
    )
    agent.request("DELETE", "/v1/config/tcp-route/rival").require_ok()
    front.wait_until(
        lambda: front.list_filters("raw:") == ["tcp_proxy"], "the listener is served when the conflict ends"
    )
