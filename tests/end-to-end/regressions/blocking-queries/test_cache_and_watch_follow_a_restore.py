"""A client agent follows queries while its server is restored.

Expected: cached replies and watches follow, and a deleted token gets no cached reply.

https://github.com/allegro/consul-recipes/issues/13
https://github.com/hashicorp/consul/pull/9738
"""

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config, build_token_header
from harness.hosts import get_address
from harness.waiting import wait_until
from harness.web import serve_http


@pytest.mark.full(reason="it needs two agents, and waits for the rate of cached queries")
def test_cache_and_watch_follow_a_restore():
    watched = []

    def register(name):
        server.manage(
            "PUT",
            "/v1/catalog/register",
            {"Node": "x", "Address": "10.0.0.1", "Service": {"ID": "web", "Service": "web", "Tags": [name]}},
        )

    def wait_for_tag(name, what):
        for path in "catalog/service/web?cached", "catalog/services?cached", "health/service/web?cached":
            wait_until(lambda: f'"{name}"' in client.get(f"/v1/{path}", headers=ROOT).text, f"{path} shows {what}")
        wait_until(
            lambda: f'"{name}"'.encode() in b"".join(watched[-1:]), f"the watch shows {what}", show=lambda: watched[-1:]
        )

    serve_http(lambda request: watched.append(request.body) or (200, ""), (get_address(2), 8080))
    server = AclAgent(config=build_acl_config())
    watch = {
        "type": "service",
        "service": "web",
        "token": "root",
        "handler_type": "http",
        "http_handler_config": {"path": f"http://{get_address(2)}:8080/"},
    }
    client = AclAgent("-retry-join", server.address, host=1, role=(), config={**build_acl_config(), "watches": [watch]})
    register("saved")
    snapshot = server.get("/v1/snapshot", headers=ROOT).body
    for number in range(100):
        register(f"v{number}")
    wait_for_tag("v99", "the last of many changes")

    token = server.create_token('service_prefix "" { policy = "read" }')
    assert "web" in client.get("/v1/catalog/services?cached", headers=build_token_header(token)).text, (
        "a token gets a cached reply"
    )
    server.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
    wait_until(
        lambda: client.get("/v1/catalog/services?cached", headers=build_token_header(token)).status == 403,
        "#9738: a deleted token gets no cached reply",
    )

    server.put("/v1/snapshot", snapshot, headers=ROOT)
    wait_for_tag("saved", "the restored state (#13)")
