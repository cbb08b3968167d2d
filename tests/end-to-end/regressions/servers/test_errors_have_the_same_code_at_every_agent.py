"""The leader, a follower and a client agent give the same status and error code, through net/rpc, gRPC and the
snapshot protocol. Bug: a client's input in the text of an error turned status 500 into 403 when the error was
forwarded.
"""

from harness.acl import ROOT, build_acl_config
from harness.agents import Agent
from harness.clusters import start_client, start_server
from harness.waiting import wait_until

REQUESTS = [
    ("PUT", "/v1/kv/k?acquire=ACL%20not%20found", None, ROOT, 500, "invalid"),
    ("PUT", "/v1/kv/k", None, {"X-Consul-Token": "anonymous"}, 403, "permission-denied"),
    ("GET", "/v1/kv/k", None, {"X-Consul-Token": "none"}, 403, "token-not-found"),
    ("GET", "/v1/kv/k?dc=none", None, ROOT, 500, "unknown-datacenter"),
    ("GET", "/v1/query/none/execute", None, ROOT, 404, "not-found"),
    ("PUT", "/v1/acl/bootstrap", None, ROOT, 403, "acl-bootstrap-done"),
    ("POST", "/v1/peering/token", {"PeerName": "ACL not found"}, ROOT, 500, "invalid"),
    ("POST", "/v1/operator/raft/transfer-leader?id=ACL%20not%20found", None, ROOT, 500, "invalid"),
    ("PUT", "/v1/snapshot", "not an archive", ROOT, 500, "invalid"),
]


def test_errors_have_the_same_code_at_every_agent():
    config = build_acl_config({"default": "root"})
    agents = {
        "the leader": Agent(config=config),
        "a follower": start_server(1, expect=0, config=config),
        "a client agent": start_client(2, config=config, wait=False),
    }
    wait_until(lambda: all(it.is_ready() for it in agents.values()), "the agents have joined")
    for method, path, body, headers, *expected in REQUESTS:
        for role, agent in agents.items():
            got = agent.request(method, path, body, headers)
            code = got.headers["X-Praetor-Error"]
            assert [got.status, code] == expected, f"{method} {path} at {role}"
