"""Reports about tokens and registration. The numbers refer to https://github.com/hashicorp/consul/issues/."""

from harness.agents import Agent
from harness.waiting import wait_until

# 2401: a management token that is no UUID.
SECRET = "c2VjcmV0+w=="
ROOT = {"X-Consul-Token": SECRET}
WEB = {"Name": "web", "Check": {"TTL": "10m"}}


def test_tokens_of_services():
    agent = Agent(
        config={
            "acl": {
                "enabled": True,
                "default_policy": "deny",
                "tokens": {"initial_management": SECRET, "agent": SECRET},
            }
        },
        wait=False,
    )

    def read_checks():
        """Returns the node's checks in the catalog. The result is empty while the agent starts."""
        try:
            return {it["CheckID"]: it["Status"] for it in agent.get(f"/v1/health/node/{agent.node}", headers=ROOT).json}
        except (OSError, ValueError):
            return {}

    wait_until(read_checks, "#2401: the management token works")
    got = agent.put("/v1/agent/service/register", WEB)
    assert got.status == 403, "#798, #1313: the agent's token does not register for a client without one"
    assert agent.get("/v1/agent/checks", headers=ROOT).json == {}, "#1263: the rejected check does not exist"
    assert agent.put("/v1/catalog/deregister", {"Node": agent.node}).status == 403, (
        "#842: a node is not removed without a token"
    )
    assert agent.get("/v1/internal/ui/nodes").json == [], "#1383: the web UI shows no nodes without a token"

    token = agent.put("/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]}, headers=ROOT).json
    own = {"X-Consul-Token": token["SecretID"]}
    agent.put("/v1/agent/service/register", WEB, headers=own)
    agent.kill()
    agent.start(wait=False)
    wait_until(read_checks, "the restarted agent serves the catalog")
    got = agent.put("/v1/agent/check/pass/service:web", headers=own)
    wait_until(
        lambda: read_checks().get("service:web") == "passing",
        "#391, #1285: the token works after a crash and an election",
        show=lambda: got,
    )

    agent.request("DELETE", f"/v1/acl/token/{token['AccessorID']}", headers=ROOT)
    got = agent.put("/v1/agent/service/deregister/web", headers=ROOT)
    wait_until(
        lambda: list(read_checks()) == ["serfHealth"],
        "#3157, #8078: a service whose token was deleted can be removed",
        show=lambda: got,
    )
