"""The proxies of a client agent share one subscription, with the token of the first. Bug: when that token lost
permissions, all of them lost endpoints, because a subscription does not say that it is filtered.
"""

from harness.acl import AclAgent, build_acl_config, build_token_header
from harness.mesh import GRPC_PORT
from harness.waiting import wait_for_value
from harness.xds import Envoy


def test_narrowed_token_takes_no_endpoints_from_others():
    server = AclAgent(config=build_acl_config())

    def register(service, node, port):
        server.manage(
            "PUT",
            "/v1/catalog/register",
            {
                "Node": node,
                "Address": "10.0.0.1",
                "Service": {"Service": service, "Port": port, "Connect": {"Native": True}},
            },
        )

    def connect_sidecar(agent, name, upstream):
        token = server.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": name}]})
        proxy = {"DestinationServiceName": name, "Upstreams": [{"DestinationName": upstream, "LocalBindPort": 9000}]}
        agent.put(
            "/v1/agent/service/register",
            {"Name": f"{name}-sidecar-proxy", "Kind": "connect-proxy", "Port": 2000, "Proxy": proxy},
            headers=build_token_header(token),
        ).require_ok()
        envoy = Envoy(agent, f"{name}-sidecar-proxy", token=token["SecretID"])
        wait_for_value(lambda: envoy.list_ports(upstream), [1], f"{name} has its upstream")
        return token, envoy

    # The first agent does not learn of the token's change. For the second, the change hides no instance until a later one is registered.
    for host, ttl, denied in ((1, "1h", "x1"), (2, "1s", "x4")):
        agent = AclAgent(
            "-retry-join", server.address, host=host, role=(), config={**build_acl_config(token_ttl=ttl), **GRPC_PORT}
        )
        db = f"db{host}"
        register(db, "x1", 1)
        (token, _), (_, other) = connect_sidecar(agent, "first", db), connect_sidecar(agent, "other", db)
        register(db, "x2", 2)
        wait_for_value(lambda: other.list_ports(db), [1, 2], "the subscription delivers")
        deny = server.create_policy(f'node "{denied}" {{ policy = "deny" }}')
        server.manage("PUT", f"/v1/acl/token/{token['AccessorID']}", {**token, "Policies": [{"ID": deny["ID"]}]})
        for last in (3, 4):
            register(db, f"x{last}", last)
            wait_for_value(
                lambda: other.list_ports(db),
                list(range(1, last + 1)),
                f"the other proxy has all {last} instances after a deny of {denied}",
            )
