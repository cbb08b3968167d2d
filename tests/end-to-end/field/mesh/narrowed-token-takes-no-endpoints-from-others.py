"""The proxies of a client agent share one subscription, with the token of the first. Bug: when that token lost rights, all of them lost
endpoints, because a subscription does not say that it is filtered.
"""

from acl import *
from mesh import *

head = AclAgent(config=acl_config())


def register(service, node, port):
    head.manage(
        "PUT",
        "/v1/catalog/register",
        {
            "Node": node,
            "Address": "10.0.0.1",
            "Service": {"Service": service, "Port": port, "Connect": {"Native": True}},
        },
    )


def caller(agent, name, upstream):
    token = head.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": name}]})
    proxy = {"DestinationServiceName": name, "Upstreams": [{"DestinationName": upstream, "LocalBindPort": 9000}]}
    must(
        agent.put(
            "/v1/agent/service/register",
            {"Name": f"{name}-sidecar-proxy", "Kind": "connect-proxy", "Port": 2000, "Proxy": proxy},
            headers=header(token),
        )
    )
    envoy = Envoy(agent, f"{name}-sidecar-proxy", token=token["SecretID"])
    expect(f"{name} has its upstream", lambda: envoy.ports(upstream), [1])
    return token, envoy


# The first agent does not learn of the token's change. For the second, the change hides no instance until a later one is registered.
for which, ttl, denied in ((1, "1h", "x1"), (2, "1s", "x4")):
    agent = AclAgent("-retry-join", head.host, which=which, role=(), config={**acl_config(token_ttl=ttl), **GRPC_PORT})
    db = f"db{which}"
    register(db, "x1", 1)
    (token, _), (_, other) = caller(agent, "first", db), caller(agent, "other", db)
    register(db, "x2", 2)
    expect("the subscription delivers", lambda: other.ports(db), [1, 2])
    deny = head.policy(f'node "{denied}" {{ policy = "deny" }}')
    head.manage("PUT", f"/v1/acl/token/{token['AccessorID']}", {**token, "Policies": [{"ID": deny["ID"]}]})
    for last in (3, 4):
        register(db, f"x{last}", last)
        expect(
            f"the other proxy has all {last} instances after a deny of {denied}",
            lambda: other.ports(db),
            list(range(1, last + 1)),
        )
done()
