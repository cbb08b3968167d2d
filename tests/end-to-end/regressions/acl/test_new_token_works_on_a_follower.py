"""A token that was created a moment ago got "ACL not found" from a follower, and programs that log in and then
register failed to start.

https://github.com/hashicorp/consul-k8s/pull/887
"""

from harness.acl import ROOT
from harness.agents import Agent
from harness.waiting import wait_until


def test_new_token_works_on_a_follower():
    # The default token is for the wait until an agent is ready.
    config = {
        "acl": {"enabled": True, "default_policy": "deny", "tokens": {"initial_management": "root", "default": "root"}}
    }
    leader = Agent(config=config)
    follower = Agent("-retry-join", leader.address, config=config, host=1, role=("-server",))
    wait_until(lambda: follower.get("/v1/agent/self").status == 200, "the follower resolves its default token")

    def create_token():
        token = follower.put("/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]}, headers=ROOT).json
        return {"X-Consul-Token": token["SecretID"]}

    for _ in range(3):
        got = follower.put("/v1/agent/service/register", {"Name": "web"}, headers=create_token())
        assert got.status == 200, "a new token registers its service"
        got = follower.get("/v1/catalog/service/web?stale", headers=create_token())
        assert got.status == 200 and len(got.json) == 1, "a new token finds its service in a stale read"
    got = follower.get("/v1/catalog/service/web?stale", headers={"X-Consul-Token": "unknown"})
    assert (got.status, got.text) == (403, "ACL not found"), "an unknown token is rejected"
