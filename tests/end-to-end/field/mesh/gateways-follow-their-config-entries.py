"""Public reports about what running gateways are sent. Numbers are issues and pull requests of hashicorp/consul."""

# full: four kinds of proxies
from mesh import *
from pki import *

agent = Agent(config=GRPC_PORT)
entry(agent, "proxy-defaults", "global", Config={"protocol": "http"})
SUBSETS = {it: {"Filter": f"Service.Meta.version == {it}"} for it in ("v1", "v2")}


def external(name, host, port, **meta):
    must(
        agent.put(
            "/v1/catalog/register",
            {"Node": f"{name}-{port}", "Address": host, "Service": {"Service": name, "Port": port, "Meta": meta}},
        )
    )


external("legacy", "10.0.0.1", 81, version="v1")
external("legacy", "10.0.0.2", 82, version="v2")
external("cloud", "cloud.example.com", 443)
entry(
    agent,
    "terminating-gateway",
    "exit",
    Services=[{"Name": "*"}, {"Name": "cloud", "CAFile": "/ca.pem", "SNI": "cloud.example.com"}],
)
exit_ = gateway(agent, "terminating-gateway", "exit")
web = Envoy(agent, sidecar(agent, "web", ["legacy"]))
web.expect("a sidecar reaches an external service at the gateway", lambda: web.ports("legacy.") == [8443])
exit_.expect(
    "20360: the SNI is looked for among all names of a certificate",
    lambda: find(exit_.cluster("cloud."), "match_subject_alt_names") == [[{"exact": "cloud.example.com"}]],
)
entry(agent, "service-resolver", "legacy", DefaultSubset="v2", Subsets=SUBSETS, RequestTimeout="30s")
exit_.expect("the gateway has the subsets", lambda: exit_.ports("v1.legacy.") + exit_.ports("v2.legacy.") == [81, 82])
web.expect(
    "16499: a sidecar reaches a subset of an external service at the gateway", lambda: web.ports("v2.legacy.") == [8443]
)
for proxy in (web, exit_):
    proxy.expect(
        "16495, 20269: the resolver's timeout holds on both hops",
        lambda: {"seconds": 30} in find(proxy.routes, "timeout"),
    )
must(agent.request("DELETE", "/v1/config/service-resolver/legacy"))
exit_.expect(
    "16498: the subsets of a deleted resolver go",
    lambda: not exit_.cluster("v1.") and exit_.ports("legacy.") == [81, 82],
)
must(agent.request("DELETE", "/v1/config/terminating-gateway/exit"))

for version in SUBSETS:
    sidecar(agent, "api", ID=f"api-{version}", Meta={"version": version})
must(agent.put("/v1/agent/service/register", {"Name": "apart", "Port": 80}))
must(
    agent.put(
        "/v1/agent/service/register",
        {"Name": "apart-proxy", "Kind": "connect-proxy", "Port": 22000, "Proxy": {"DestinationServiceName": "apart"}},
    )
)
listeners = [
    {"Port": 8080, "Protocol": "http", "Services": [{"Name": "*"}]},
    {"Port": 8081, "Protocol": "http", "Services": [{"Name": "api", "Hosts": ["*"]}]},
]
entry(agent, "ingress-gateway", "edge", Listeners=listeners)
edge = gateway(agent, "ingress-gateway", "edge")
edge.expect(
    "9359, 8083: the host * takes all requests", lambda: "*" in sum(find(edge.routes.get("8081"), "domains"), [])
)
edge.expect("a wildcard has each service", lambda: "apart.ingress.*" in str(edge.routes.get("8080")))
entry(agent, "service-router", "apart", Routes=[{"Destination": {"RequestHeaders": {"Set": {"Host": "x"}}}}])
check(
    until(lambda: "the header Host" in agent.get("/v1/praetor/proxies").text),
    "a router that Envoy would reject is named",
)
sidecar(agent, "late")
edge.expect(
    "the other services of its port still change",
    lambda: "late.ingress.*" in str(edge.routes) and "Host" not in find(edge.routes, "key"),
)
for name in ("apart", "apart-proxy"):
    must(agent.put(f"/v1/agent/service/deregister/{name}"))
edge.expect(
    "18831: a service that goes before its proxy leaves the wildcard",
    lambda: "apart" not in str(edge.routes) and not edge.cluster("apart."),
)


def names():
    chain = find(edge.listener("http:"), "certificate_chain")
    return (
        openssl("x509", "-noout", "-ext", "subjectAltName", "-in", write(f"{PKI}/shown", chain[0]["inline_string"]))
        if chain
        else ""
    )


for host in ("one.example.com", "two.example.com"):
    entry(
        agent,
        "ingress-gateway",
        "edge",
        TLS={"Enabled": True},
        Listeners=[{"Port": 8080, "Protocol": "http", "Services": [{"Name": "api", "Hosts": [f"{host}:8080"]}]}],
    )
    edge.expect(
        "11092, 8045: the port of a host is in the routes, and not in the certificate",
        lambda: f"DNS:{host}," in names() and [f"{host}:8080"] in find(edge.routes, "domains"),
    )

entry(
    agent,
    "api-gateway",
    "front",
    Listeners=[
        {"Name": "http", "Port": 8090, "Protocol": "http", "Hostname": "*.example.com"},
        {"Name": "tcp", "Port": 8091, "Protocol": "tcp"},
    ],
)
front = gateway(agent, "api-gateway", "front")


def route(name, host, services, **rule):
    entry(
        agent,
        "http-route",
        name,
        Parents=[{"Name": "front", "SectionName": "http"}],
        Hostnames=[host],
        Rules=[{"Services": services, **rule}],
    )


def hosts():
    return sorted(it[0] for it in find(front.routes, "domains"))


route("stranger", "example.org", [{"Name": "web"}])
route("first", "a.example.com", [{"Name": "web", "Weight": 2}, {"Name": "api", "Weight": 1}])
route("second", "b.example.com", [{"Name": "api"}])
front.expect(
    "19120, 16300: each host that fits the listener is served", lambda: hosts() == ["a.example.com", "b.example.com"]
)
check(
    sum(find(front.routes, "weight")) == 10000,
    "16455: weights of 2 and 1 have the total that Envoy wants",
    front.routes,
)
entry(agent, "service-resolver", "api", DefaultSubset="v2", Subsets=SUBSETS)
front.expect(
    "23294: a route leads to the default subset",
    lambda: (
        find(front.routes, "cluster") == [front.cluster("v2.api.").get("name")] and len(front.ports("v2.api.")) == 1
    ),
)
route(
    "second",
    "b.example.com",
    [{"Name": "api"}],
    Filters={"Headers": [{"Set": {"host": "api.internal"}, "Remove": [":path"]}]},
)
front.expect(
    "cilium 39588: a rule with headers that Envoy would reject costs no other host",
    lambda: find(front.routes, "direct_response") and ":path" not in str(front.routes) and len(hosts()) == 2,
)
must(agent.request("DELETE", "/v1/config/http-route/second"))
front.expect("consul-api-gateway 14: a deleted route goes", lambda: hosts() == ["a.example.com"])

for name in ("raw", "rival"):
    entry(agent, "tcp-route", name, Parents=[{"Name": "front", "SectionName": "tcp"}], Services=[{"Name": "raw"}])
check(
    until(lambda: "InvalidDiscoveryChain" in agent.get("/v1/config/tcp-route/raw").text),
    "a route to a service of another protocol is not accepted",
)
entry(agent, "service-defaults", "raw", Protocol="tcp")
check(
    until(lambda: "RouteConflict" in agent.get("/v1/config/api-gateway/front").text),
    "16377: two routes on a tcp listener are a conflict",
)
must(agent.request("DELETE", "/v1/config/tcp-route/rival"))
front.expect("the listener is served when the conflict ends", lambda: front.filters("raw:") == ["tcp_proxy"])
done()
