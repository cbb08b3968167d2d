"""Reports about tokens and registration. The numbers are those of https://github.com/hashicorp/consul/issues/."""

from field import *

# 2401: a management token that is no UUID.
SECRET = "c2VjcmV0+w=="
ROOT = {"X-Consul-Token": SECRET}
WEB = {"Name": "web", "Check": {"TTL": "10m"}}
a = Agent(
    config={
        "acl": {"enabled": True, "default_policy": "deny", "tokens": {"initial_management": SECRET, "agent": SECRET}}
    },
    wait=False,
)


def checks():
    """The node's checks in the catalog; none while the agent starts."""
    try:
        return {it["CheckID"]: it["Status"] for it in a.get(f"/v1/health/node/{a.node}", headers=ROOT).json}
    except (OSError, ValueError):
        return {}


check(until(checks), "2401: the management token works")
got = a.put("/v1/agent/service/register", WEB)
check(got.status == 403, "798, 1313: the agent's token does not register for a client without one", got)
check(a.get("/v1/agent/checks", headers=ROOT).json == {}, "1263: the refused check does not exist")
check(a.put("/v1/catalog/deregister", {"Node": a.node}).status == 403, "842: a node is not removed without a token")
check(a.get("/v1/internal/ui/nodes").json == [], "1383: the web UI shows no nodes without a token")

token = a.put("/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]}, headers=ROOT).json
own = {"X-Consul-Token": token["SecretID"]}
a.put("/v1/agent/service/register", WEB, headers=own)
a.stop(signal.SIGKILL)
a.start(wait=False)
until(checks)
got = a.put("/v1/agent/check/pass/service:web", headers=own)
check(
    until(lambda: checks().get("service:web") == "passing"),
    "391, 1285: the token works after a crash and an election",
    got,
)

a.request("DELETE", f"/v1/acl/token/{token['AccessorID']}", headers=ROOT)
got = a.put("/v1/agent/service/deregister/web", headers=ROOT)
check(
    until(lambda: list(checks()) == ["serfHealth"]), "3157, 8078: a service whose token was deleted can be removed", got
)
done()
