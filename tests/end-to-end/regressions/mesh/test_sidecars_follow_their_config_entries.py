"""Public reports about what a running sidecar is sent. Numbers are issues and pull requests of hashicorp/consul."""

import json

from harness.agents import Agent
from harness.mesh import GRPC_PORT, register_sidecar, write_config_entry
from harness.xds import URLS, Envoy, find_values


def test_sidecars_follow_their_config_entries():
    agent = Agent(config=GRPC_PORT)
    for name in ("db", "other"):
        register_sidecar(agent, name)
    for version in ("v1", "v2"):
        register_sidecar(agent, "api", ID=f"api-{version}", Meta={"version": version})
    agent.request("POST", "/v1/query", {"Name": "near", "Service": {"Service": "db", "Connect": True}}).require_ok()
    agent.request("POST", "/v1/query", {"Name": "own", "Service": {"Service": "db"}}).require_ok()
    own = {"name": "own", "address": {"socket_address": {"address": "127.0.0.1", "port_value": 9100}}}
    query = {"DestinationType": "prepared_query", "DestinationName": "near"}
    hatch = {
        **query,
        "DestinationName": "own",
        "Config": {"envoy_listener_json": json.dumps({"@type": URLS["listeners"], **own})},
    }
    write_config_entry(agent, "service-defaults", "web", Protocol="tcp", UpstreamConfig={"Defaults": {}})
    web = Envoy(agent, register_sidecar(agent, "web", ["db", "api", "old", query, hatch]))

    web.wait_until(
        lambda: web.get_listener("public_listener") and web.list_filters("db:") == ["tcp_proxy"],
        "#10714: the sidecar gets its public listener and the listeners of its upstreams",
    )
    web.wait_until(
        lambda: web.list_ports("near.") == [21000] and "/svc/db'" in str(web.get_cluster("near.")),
        "#10825: a prepared query expects the identity of its service",
    )
    web.wait_until(lambda: web.get_listener("own"), "#10897: a prepared query has its own listener")

    write_config_entry(agent, "proxy-defaults", "global", Config={"protocol": "http", "local_connect_timeout_ms": 7000})
    web.wait_until(
        lambda: web.list_filters("db:") == ["http_connection_manager"],
        "#7859: upstreams take the protocol of proxy-defaults",
    )
    web.wait_until(
        lambda: web.get_cluster("local_app")["connect_timeout"] == {"seconds": 7},
        "#8582: a running sidecar follows proxy-defaults",
    )
    assert web.get_cluster("db.")["connect_timeout"] == {"seconds": 5}, (
        "#16021: upstreams do not take the local timeout from proxy-defaults"
    )

    seen = len(web.received)
    write_config_entry(
        agent,
        "service-defaults",
        "web",
        Protocol="tcp",
        UpstreamConfig={"Defaults": {"Limits": {"MaxConnections": 512}, "PassiveHealthCheck": {"MaxFailures": 12345}}},
    )
    web.wait_until(
        lambda: (
            find_values(web.get_cluster("db."), "max_connections")
            + find_values(web.get_cluster("db."), "consecutive_5xx")
            == [512, 12345]
        ),
        "#17131: limits that are added later hold",
    )
    web.wait_until(
        lambda: any(
            kind == "endpoints" and web.get_cluster("db.")["name"] in names for kind, names in web.received[seen:]
        ),
        "#10379: a changed cluster gets its endpoints again",
    )

    write_config_entry(agent, "service-resolver", "old", Redirect={"Service": "other"})
    web.wait_until(
        lambda: (
            find_values(web.routes.get("old"), "cluster") == [web.get_cluster("other.").get("name")]
            and web.list_ports("other.") == [21001]
        ),
        "#6122: a redirect reaches a service without config entries",
    )

    subsets = {"v1": {"Filter": "Service.Meta.version != v2"}, "v2": {"Filter": "Service.Meta.version == v2"}}
    write_config_entry(
        agent, "service-resolver", "api", DefaultSubset="v1", Subsets=subsets, Failover={"v2": {"ServiceSubset": "v1"}}
    )
    write_config_entry(
        agent,
        "service-router",
        "api",
        Routes=[
            {
                "Match": {"HTTP": {"PathPrefix": "/bird"}},
                "Destination": {"ServiceSubset": "v2", "RequestTimeout": "120s"},
            }
        ],
    )
    web.wait_until(
        lambda: (
            web.list_ports("failover-target~0~v2.") == [21003] and web.list_ports("failover-target~1~v2.") == [21002]
        ),
        "#11876: a route to a subset with a failover has its endpoints",
    )
    web.wait_until(
        lambda: find_values(web.routes.get("api"), "timeout") == [{"seconds": 120}], "#6382: a route has its timeout"
    )
    write_config_entry(
        agent, "service-router", "api", Routes=[{"Destination": {"RequestTimeout": "-1s", "IdleTimeout": "-1s"}}]
    )
    web.wait_until(
        lambda: find_values(web.routes["api"], "timeout") + find_values(web.routes["api"], "idle_timeout") == [{}, {}],
        "#11408, #19992: a negative timeout disables the route's timeout",
    )

    write_config_entry(
        agent,
        "service-splitter",
        "api",
        Splits=[
            {"Weight": 0, "ServiceSubset": "v1"},
            {"Weight": 33.34, "ServiceSubset": "v2"},
            {"Weight": 66.66, "Service": "db"},
        ],
    )
    web.wait_until(
        lambda: (it := find_values(web.routes["api"], "weight")[:3]) and it[0] == 0 and sum(it) == 10000,
        "consul-k8s 349: a split of weight 0 gets nothing",
    )

    write_config_entry(
        agent,
        "service-resolver",
        "db",
        LoadBalancer={"Policy": "ring_hash", "RingHashConfig": {"MaximumRingSize": 4096}},
    )
    web.wait_until(
        lambda: (it := web.get_cluster("db.").get("ring_hash_lb_config")) and it.get("minimum_ring_size", 1024) > 0,
        "envoy 31724: a ring without a smallest size is not empty",
    )

    # Envoy would reject the response, and with it the routes of all other upstreams.
    routes = [{"Destination": {"RequestHeaders": {"Set": {"Host": "db.example"}}}}]
    reply = agent.put("/v1/config", {"Kind": "service-router", "Name": "db", "Routes": routes})
    assert reply.status == 500 and "Routes[0].Destination" in reply.text, "kgateway 6624: a route may not set Host"
    permissions = [{"Action": "deny", "HTTP": {"PathRegex": "(?!a)"}}]
    reply = agent.put("/v1/connect/intentions/exact?source=web&destination=db", {"Permissions": permissions})
    assert reply.status == 500 and "Permissions[0]" in reply.text, "the API for intentions rejects an invalid pattern"

    write_config_entry(agent, "service-resolver", "primary", Failover={"*": {"Targets": [{"Service": "other"}]}})
    write_config_entry(agent, "service-resolver", "virtual", Redirect={"Service": "other"})
    clear = Envoy(agent, register_sidecar(agent, "clear", proxy={"Mode": "transparent"}))
    for name in ("primary", "virtual"):
        addresses = agent.resolve(f"{name}.virtual.consul")
        clear.wait_until(
            lambda: (
                addresses and addresses[0] in find_values(clear.get_listener("outbound_listener"), "address_prefix")
            ),
            f"#17757: a transparent proxy reaches {name}, which has no instance",
        )

    agent.put("/v1/connect/ca/configuration", {"Provider": "consul", "Config": {"PrivateKeyBits": 384}}).require_ok()
    root = next(it["RootCert"] for it in agent.get("/v1/connect/ca/roots").json["Roots"] if it["Active"])
    web.wait_until(
        lambda: all(
            any(root in roots["inline_string"] for roots in find_values(web.find_secrets(it), "trusted_ca"))
            for it in (web.get_listener("public_listener"), web.get_cluster("db."))
        ),
        "#10213: listeners and clusters get a new root",
    )
