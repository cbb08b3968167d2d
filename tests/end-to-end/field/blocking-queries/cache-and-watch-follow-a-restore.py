"""https://github.com/allegro/consul-recipes/issues/13 , https://github.com/hashicorp/consul/pull/9738
A client agent follows queries while its server is restored. Expected: cached replies and watches follow, and a
deleted token gets no cached reply.
"""

# full: it needs two agents, and waits for the rate of cached queries.
from acl import *
from peers import *

watched = []


def register(name):
    server.manage(
        "PUT",
        "/v1/catalog/register",
        {"Node": "x", "Address": "10.0.0.1", "Service": {"ID": "web", "Service": "web", "Tags": [name]}},
    )


def follows(name, what):
    for path in "catalog/service/web?cached", "catalog/services?cached", "health/service/web?cached":
        check(until(lambda: f'"{name}"' in client.get(f"/v1/{path}", headers=ROOT).text), f"{what}: {path}")
    check(until(lambda: f'"{name}"'.encode() in b"".join(watched[-1:])), f"{what}: the watch", watched[-1:])


web(lambda request: watched.append(request.body) or (200, ""), (address(2), 8080))
server = AclAgent(config=acl_config())
watch = {
    "type": "service",
    "service": "web",
    "token": "root",
    "handler_type": "http",
    "http_handler_config": {"path": f"http://{address(2)}:8080/"},
}
client = AclAgent("-retry-join", server.host, which=1, role=(), config={**acl_config(), "watches": [watch]})
register("saved")
snapshot = server.get("/v1/snapshot", headers=ROOT).body
for number in range(100):
    register(f"v{number}")
follows("v99", "the last of many changes")

token = server.token('service_prefix "" { policy = "read" }')
check("web" in client.get("/v1/catalog/services?cached", headers=header(token)).text, "a token gets a cached reply")
server.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
check(
    until(lambda: client.get("/v1/catalog/services?cached", headers=header(token)).status == 403),
    "9738: and none after it is deleted",
)

server.put("/v1/snapshot", snapshot, headers=ROOT)
follows("saved", "13: a restore")
done()
