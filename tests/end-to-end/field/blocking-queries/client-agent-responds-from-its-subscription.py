"""A client agent answers frequent stale reads from a subscription. Expected: the answer of a server, also after changes; nothing for a deleted
token; the header of filtered results; and no such answers with performance.share_reads off.
"""

# full: it waits for several confirmations, and the simulation of a client agent shows most of it.
from acl import *

PATH = "/v1/health/service/web?stale"
head = AclAgent(config=acl_config())
agent, plain = (
    AclAgent(
        "-retry-join",
        head.host,
        which=which,
        role=(),
        config={**acl_config({"default": "root"}), "performance": {"share_reads": shares}},
    )
    for which, shares in ((1, True), (2, False))
)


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


def from_view(token, at=agent):
    got = at.get(PATH, headers=token)
    return got if got.headers["X-Consul-Query-Backend"] == "streaming" else None


register(head, 1)
reader, partial = (
    head.token(f'service "web" {{ policy = "read" }} node_prefix "{nodes}" {{ policy = "read" }}')
    for nodes in ("", "w1")
)
for what, change in (
    ("an instance", lambda: register(agent, 2)),
    ("a node's metadata", lambda: register(agent, 1, NodeMeta={"a": "b"})),
    ("a check", lambda: register(agent, 2, "critical")),
):
    change()
    got = until(
        lambda: (from_view(header(partial)), from_view(ROOT, plain), from_view(header(reader)), from_view(ROOT))[-1]
    )
    want = head.get(PATH, headers=ROOT)
    check(
        got and (got.text, got.index) == (want.text, want.index),
        f"the view has the server's answer after a change of {what}",
        (got and got.text, want.text),
    )
for path, body, token in (
    ("txn", [{"KV": {"Verb": "set", "Key": "k"}}], ROOT),
    ("catalog/register", {"Node": "x", "Address": "x"}, header(reader)),
):
    check(
        until(lambda: all(agent.put(f"/v1/{path}", body, headers=token) and from_view(ROOT) for _ in range(5))),
        f"a {path} that changes no instance leaves the view in use",
    )
check(agent.short("web.service.consul") == ["10.0.0.1"], "DNS leaves the critical instance out")
check(not from_view(ROOT, plain), "the setting turns it off")
check(
    agent.get(PATH, headers=header(partial)).headers["X-Consul-Results-Filtered-By-ACLs"] == "true",
    "a filtered answer says so",
)
check(
    until(lambda: from_view(ROOT) and "praetor.agent.reads.age" in agent.get("/v1/agent/metrics").text),
    "a metric has the age",
)
check(until(lambda: from_view(header(reader))), "another token has a view")
head.manage("DELETE", f"/v1/acl/token/{reader['AccessorID']}")
check(until(lambda: agent.get(PATH, headers=header(reader)).status == 403), "a deleted token is refused")
done()
