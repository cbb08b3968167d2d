"""https://github.com/hashicorp/consul-k8s/pull/887
A token that was created a moment ago got "ACL not found" from a follower, and programs that log in and then register failed to start.
"""

from field import *

ROOT = {"X-Consul-Token": "root"}
# The default token is for the wait until an agent is ready.
config = {
    "acl": {"enabled": True, "default_policy": "deny", "tokens": {"initial_management": "root", "default": "root"}}
}
leader = Agent(config=config)
follower = Agent("-retry-join", leader.host, config=config, which=1, role=("-server",))
until(lambda: follower.get("/v1/agent/self").status == 200)


def new_token():
    token = follower.put("/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]}, headers=ROOT).json
    return {"X-Consul-Token": token["SecretID"]}


for _ in range(3):
    got = follower.put("/v1/agent/service/register", {"Name": "web"}, headers=new_token())
    check(got.status == 200, "a new token registers its service", got)
    got = follower.get("/v1/catalog/service/web?stale", headers=new_token())
    check(got.status == 200 and len(got.json) == 1, "a new token finds it in a stale read", got)
got = follower.get("/v1/catalog/service/web?stale", headers={"X-Consul-Token": "unknown"})
check((got.status, got.text) == (403, "ACL not found"), "an unknown token is refused", got)
done()
