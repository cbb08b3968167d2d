"""A client agent responds to frequent stale reads from a subscription.

Expected: the response of a server, also after changes; nothing for a deleted token; the header of filtered results;
and no such responses with performance.share_reads off.
"""

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config, build_token_header
from harness.waiting import wait_until

PATH = "/v1/health/service/web?stale"


def register(at, node, health="passing", **more):
    at.manage(
        "PUT",
        "/v1/catalog/register",
        {
            "Node": f"w{node}",
            "Address": f"10.0.0.{node}",
            "Service": {"Service": "web", "Tags": ["a"]},
            "Check": {"Name": "c", "ServiceID": "web", "Status": health},
            **more,
        },
    )


@pytest.mark.full(reason="it waits for several confirmations, and the simulation of a client agent shows most of it")
def test_client_agent_responds_from_its_subscription():
    server = AclAgent(config=build_acl_config())
    agent, plain = (
        AclAgent(
            "-retry-join",
            server.address,
            host=host,
            role=(),
            config={**build_acl_config({"default": "root"}), "performance": {"share_reads": shares}},
        )
        for host, shares in ((1, True), (2, False))
    )

    def read_from_view(token, at=agent):
        got = at.get(PATH, headers=token)
        return got if got.headers["X-Consul-Query-Backend"] == "streaming" else None

    register(server, 1)
    reader, partial = (
        server.create_token(f'service "web" {{ policy = "read" }} node_prefix "{nodes}" {{ policy = "read" }}')
        for nodes in ("", "w1")
    )
    for what, change in (
        ("an instance", lambda: register(agent, 2)),
        ("a node's metadata", lambda: register(agent, 1, NodeMeta={"a": "b"})),
        ("a check", lambda: register(agent, 2, "critical")),
    ):
        change()
        got = wait_until(
            lambda: (
                read_from_view(build_token_header(partial)),
                read_from_view(ROOT, plain),
                read_from_view(build_token_header(reader)),
                read_from_view(ROOT),
            )[-1],
            f"the agent responds from its view after a change of {what}",
        )
        want = server.get(PATH, headers=ROOT)
        assert got and (got.text, got.index) == (want.text, want.index), (
            f"the view has the server's response after a change of {what}: {got and got.text}, {want.text}"
        )
    for path, body, token in (
        ("txn", [{"KV": {"Verb": "set", "Key": "k"}}], ROOT),
        ("catalog/register", {"Node": "x", "Address": "x"}, build_token_header(reader)),
    ):
        wait_until(
            lambda: all(agent.put(f"/v1/{path}", body, headers=token) and read_from_view(ROOT) for _ in range(5)),
            f"a {path} that changes no instance leaves the view in use",
        )
    assert agent.resolve("web.service.consul") == ["10.0.0.1"], "DNS leaves the critical instance out"
    assert not read_from_view(ROOT, plain), "the agent uses no view without share_reads"
    assert (
        agent.get(PATH, headers=build_token_header(partial)).headers["X-Consul-Results-Filtered-By-ACLs"] == "true"
    ), "a filtered response says so"
    wait_until(
        lambda: read_from_view(ROOT) and "praetor.agent.reads.age" in agent.get("/v1/agent/metrics").text,
        "a metric has the age",
    )
    wait_until(lambda: read_from_view(build_token_header(reader)), "another token has a view")
    server.manage("DELETE", f"/v1/acl/token/{reader['AccessorID']}")
    wait_until(lambda: agent.get(PATH, headers=build_token_header(reader)).status == 403, "a deleted token is rejected")
