"""Public reports about what a running sidecar is sent. Numbers are issues and pull requests of hashicorp/consul."""

from mesh import *

agent = Agent(config=GRPC_PORT)
for name in ("db", "other"):
    sidecar(agent, name)
for version in ("v1", "v2"):
    sidecar(agent, "api", ID=f"api-{version}", Meta={"version": version})
must(agent.request("POST", "/v1/query", {"Name": "near", "Service": {"Service": "db", "Connect": True}}))
must(agent.request("POST", "/v1/query", {"Name": "own", "Service": {"Service": "db"}}))
own = {"name": "own", "address": {"socket_address": {"address": "127.0.0.1", "port_value": 9100}}}
query = {"DestinationType": "prepared_query", "DestinationName": "near"}
hatch = {
    **query,
    "DestinationName": "own",
    "Config": {"envoy_listener_json": json.dumps({"@type": URLS["listeners"], **own})},
}
entry(agent, "service-defaults", "web", Protocol="tcp", UpstreamConfig={"Defaults": {}})
web = Envoy(agent, sidecar(agent, "web", ["db", "api", "old", query, hatch]))

web.expect(
    "10714: the public listener and those of upstreams come",
    lambda: web.listener("public_listener") and web.filters("db:") == ["tcp_proxy"],
)
web.expect(
    "10825: a prepared query expects the identity of its service",
    lambda: web.ports("near.") == [21000] and "/svc/db'" in str(web.cluster("near.")),
)
web.expect("10897: a prepared query has its own listener", lambda: web.listener("own"))

entry(agent, "proxy-defaults", "global", Config={"protocol": "http", "local_connect_timeout_ms": 7000})
web.expect(
    "7859: upstreams take the protocol of proxy-defaults", lambda: web.filters("db:") == ["http_connection_manager"]
)
web.expect(
    "8582: a running sidecar follows proxy-defaults",
    lambda: web.cluster("local_app")["connect_timeout"] == {"seconds": 7},
)
check(web.cluster("db.")["connect_timeout"] == {"seconds": 5}, "16021: upstreams take nothing else from there")

seen = len(web.received)
entry(
    agent,
    "service-defaults",
    "web",
    Protocol="tcp",
    UpstreamConfig={"Defaults": {"Limits": {"MaxConnections": 512}, "PassiveHealthCheck": {"MaxFailures": 12345}}},
)
web.expect(
    "17131: limits that are added later hold",
    lambda: find(web.cluster("db."), "max_connections") + find(web.cluster("db."), "consecutive_5xx") == [512, 12345],
)
web.expect(
    "10379: a changed cluster gets its endpoints again",
    lambda: any(kind == "endpoints" and web.cluster("db.")["name"] in names for kind, names in web.received[seen:]),
)

entry(agent, "service-resolver", "old", Redirect={"Service": "other"})
web.expect(
    "6122: a redirect to a service without entries",
    lambda: (
        find(web.routes.get("old"), "cluster") == [web.cluster("other.").get("name")] and web.ports("other.") == [21001]
    ),
)

subsets = {"v1": {"Filter": "Service.Meta.version != v2"}, "v2": {"Filter": "Service.Meta.version == v2"}}
entry(agent, "service-resolver", "api", DefaultSubset="v1", Subsets=subsets, Failover={"v2": {"ServiceSubset": "v1"}})
entry(
    agent,
    "service-router",
    "api",
    Routes=[
        {"Match": {"HTTP": {"PathPrefix": "/bird"}}, "Destination": {"ServiceSubset": "v2", "RequestTimeout": "120s"}}
    ],
)
web.expect(
    "11876: a route to a subset with a failover has its endpoints",
    lambda: web.ports("failover-target~0~v2.") == [21003] and web.ports("failover-target~1~v2.") == [21002],
)
web.expect("6382: a route has its timeout", lambda: find(web.routes.get("api"), "timeout") == [{"seconds": 120}])
entry(agent, "service-router", "api", Routes=[{"Destination": {"RequestTimeout": "-1s", "IdleTimeout": "-1s"}}])
web.expect(
    "11408, 19992: a negative timeout is none",
    lambda: find(web.routes["api"], "timeout") + find(web.routes["api"], "idle_timeout") == [{}, {}],
)

entry(
    agent,
    "service-splitter",
    "api",
    Splits=[
        {"Weight": 0, "ServiceSubset": "v1"},
        {"Weight": 33.34, "ServiceSubset": "v2"},
        {"Weight": 66.66, "Service": "db"},
    ],
)
web.expect(
    "consul-k8s 349: a split of weight 0 gets nothing",
    lambda: (it := find(web.routes["api"], "weight")[:3]) and it[0] == 0 and sum(it) == 10000,
)

entry(
    agent, "service-resolver", "db", LoadBalancer={"Policy": "ring_hash", "RingHashConfig": {"MaximumRingSize": 4096}}
)
web.expect(
    "envoy 31724: a ring without a smallest size is not empty",
    lambda: (it := web.cluster("db.").get("ring_hash_lb_config")) and it.get("minimum_ring_size", 1024) > 0,
)

# Envoy would reject the response, and with it the routes of all other upstreams.
entry(agent, "service-router", "db", Routes=[{"Destination": {"RequestHeaders": {"Set": {"Host": "db.example"}}}}])
web.expect(
    "kgateway 6624: a route that sets Host is not sent",
    lambda: "the header Host" in agent.get("/v1/praetor/proxies").text and "Host" not in find(web.routes, "key"),
)
must(agent.request("DELETE", "/v1/config/service-router/db"))

entry(agent, "service-resolver", "primary", Failover={"*": {"Targets": [{"Service": "other"}]}})
entry(agent, "service-resolver", "virtual", Redirect={"Service": "other"})
clear = Envoy(agent, sidecar(agent, "clear", proxy={"Mode": "transparent"}))
for name in ("primary", "virtual"):
    addresses = agent.short(f"{name}.virtual.consul")
    clear.expect(
        f"17757: a transparent proxy reaches {name}, which has no instance",
        lambda: addresses and addresses[0] in find(clear.listener("outbound_listener"), "address_prefix"),
    )

must(agent.put("/v1/connect/ca/configuration", {"Provider": "consul", "Config": {"PrivateKeyBits": 384}}))
root = next(it["RootCert"] for it in agent.get("/v1/connect/ca/roots").json["Roots"] if it["Active"])
web.expect(
    "10213: listeners and clusters get a new root",
    lambda: all(
        root in find(it, "trusted_ca")[0]["inline_string"]
        for it in (web.listener("public_listener"), web.cluster("db."))
    ),
)
done()
