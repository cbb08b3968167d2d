"""Reports about the subscriptions and caches of client agents. The numbers refer to
https://github.com/hashicorp/consul/issues.

Expected: a response from a view or from a shared call equals the server's response.
"""

import os

import pytest

from harness.agents import Agent
from harness.clusters import start_client
from harness.dns import parse_status
from harness.waiting import run_in_background, wait_until


@pytest.mark.full(reason="it waits for many confirmations of a view")
def test_subscriptions_and_caches_of_client_agents():
    server = Agent()
    agent = start_client(1)

    def put(path, body=None):
        server.put(f"/v1/{path}", body).require_ok()

    def register(node, number, health="passing", name="web", tags=("a",), **more):
        put(
            "catalog/register",
            {
                "Node": node,
                "Address": f"10.0.0.{number}",
                "Service": {"ID": "web", "Service": name, "Tags": tags, "Port": 80},
                "Check": {"Name": "c", "ServiceID": "web", "Status": health},
                **more,
            },
        )

    def wait_for_same_response(what, query="web?stale", from_view=True):
        def read_both():
            got, want = (it.get(f"/v1/health/service/{query}") for it in (agent, server))
            is_view = got.headers["X-Consul-Query-Backend"] == "streaming"
            return (got.status, got.index, is_view or not from_view, got.text), (200, want.index, True, want.text)

        wait_until(lambda: len(set(read_both())) == 1, f"{what}: {query}", show=read_both)

    register("w10", 1, tags=("a", "B"), NodeMeta={"os": "linux"})
    register("W2", 2, "warning")
    wait_for_same_response("#5300: frequent reads come from a view")
    register("w1", 3, "critical")
    register("w1-a", 4, name="Web", ID="11111111-1111-1111-1111-111111111111")
    wait_for_same_response("#9239: later instances are in the server's order")
    wait_for_same_response("#9702: the case of the name is ignored", "WEB?stale")
    for meta in "os:linux", "os:other", "os":
        wait_for_same_response("#9730: the metadata of nodes selects", f"web?stale&node-meta={meta}")
    for tags in "a&tag=B", "b", "a&tag=x", "":
        wait_for_same_response("#3483: tags select", f"web?stale&tag={tags}")
    assert (
        agent.resolve("b.wEb.service.consul") == ["10.0.0.1"]
        and parse_status(agent.dig("x.web.service.consul")) == "NXDOMAIN"
    ), "#9695: DNS selects by tag and ignores case"
    for query in "web?stale&passing", "web?stale":
        wait_for_same_response("#5038: a filter leaves the view as it is", query)
    wait_for_same_response("#5961: an expression selects", "web?stale&filter=Node.Node==w1", from_view=False)
    wait_for_same_response("#21548: the cache shares the view", "web?cached")
    assert int(agent.get("/v1/health/service/web?max_stale=1ms").headers["X-Consul-LastContact"]) <= 1, (
        "#4541: max_stale bounds the age"
    )

    put("catalog/register", {"Node": "W2", "Address": "10.0.0.22"})
    wait_for_same_response("#5450: a node has a new address")
    put("catalog/register", {"Node": "w0", "Address": "10.0.0.4", "ID": "11111111-1111-1111-1111-111111111111"})
    wait_for_same_response("#4413: a node has a new name")
    put("catalog/register", {"Node": "W2", "SkipNodeUpdate": True, "Check": {"Name": "disk", "Status": "critical"}})
    wait_for_same_response("#3970: a node has a new check")
    put("catalog/deregister", {"Node": "W2", "CheckID": "disk"})
    wait_for_same_response("#3970: a node loses a check")
    register("w1", 3, name="other")
    wait_for_same_response("#3899: an instance changes to another service")

    for path in "catalog/service/web?stale", "health/checks/web?stale", "health/service/web?cached":
        wait_for_same_response("the view is current")
        url, tag = f"/v1/{path}&index={server.get(f'/v1/{path}').index}", os.urandom(8).hex()
        waits = [run_in_background(lambda: agent.get(url)) for _ in range(8)]
        assert agent.get(f"{url}&wait=100ms").index > 0, f"#5358: a short wait ends beside long ones: {path}"
        register("w10", 1, tags=[tag])
        assert all(tag in it.result().text for it in waits), f"#8980: all that wait get the change: {path}"

    for node in "w10", "W2":
        put("catalog/deregister", {"Node": node})
    wait_until(
        lambda: parse_status(agent.dig("web.service.consul")) == "NXDOMAIN", "#1188: the last instance leaves DNS"
    )
    register("w1", 3)
    wait_for_same_response("#564: a new instance is found")
    server.kill()
    wait_until(lambda: parse_status(agent.dig("web.service.consul")) == "SERVFAIL", "#1888: without servers DNS fails")
