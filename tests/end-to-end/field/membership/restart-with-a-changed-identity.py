"""A client agent and a server restart on their data directories with a new name, then a new address, and then new tokens.
Expected: after each restart, every kind of persisted record is still in effect, and the catalog follows the checks.
"""

# full: it restarts agents six times.
from acl import *
from cluster import *

KEY = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s="
CHECKS = {
    "serfHealth",
    "service:web",
    "service:web-sidecar-proxy:1",
    "service:web-sidecar-proxy:2",
    "disk",
    "service:tokenless",
    "_service_maintenance:web",
    "_node_maintenance",
}
WRITE_ALL = 'node_prefix "" { policy = "write" } service_prefix "" { policy = "write" }'


def config_with(secret, **more):
    return {**SHORT, **acl_config({"agent": secret, "default": secret}, enable_token_persistence=True), **more}


def replace_token(agent):
    """Configures a new agent token and default token. From now on, the gossip key is only in the data directory."""
    agent.own = first.token(WRITE_ALL)
    agent.configure(config_with(agent.own["SecretID"]))


def persist_records(agent):
    agent.manage(
        "PUT",
        "/v1/agent/service/register",
        {"Name": "web", "Port": 80, "Check": {"TTL": "1h"}, "Connect": {"SidecarService": {}}},
    )
    agent.manage("PUT", "/v1/agent/check/register", {"Name": "disk", "TTL": "1h"})
    agent.manage("PUT", "/v1/agent/check/warn/disk")
    agent.manage("PUT", "/v1/agent/service/maintenance/web?enable=true")
    agent.manage("PUT", "/v1/agent/token/agent_recovery", {"Token": "persisted"})
    agent.put("/v1/agent/service/register", {"Name": "tokenless", "Check": {"TTL": "1h"}})
    agent.put(
        "/v1/agent/maintenance?enable=true", headers=header(first.token(f'node "{agent.node}" {{ policy = "write" }}'))
    )


def restart(agent, what, status):
    """Starts the stopped agent, checks its records, and sets the checks of its services to a new status."""
    what = f"{agent.node} with {what}"
    agent.start()
    checks = lambda: {it["CheckID"]: it["Status"] for it in first.manage("GET", f"/v1/health/node/{agent.node}")}
    nodes = lambda: [
        (it["Node"], it["Address"]) for it in first.manage("GET", "/v1/catalog/service/web") if it["ID"] == agent.id
    ]
    for name in "service:web", "service:tokenless":
        agent.manage("PUT", f"/v1/agent/check/update/{name}", {"Status": status})
    check(
        until(lambda: set(checks()) == CHECKS),
        f"{what}: the catalog has all checks",
        (checks(), agent.output()[-3000:]),
    )
    check(
        until(lambda: checks().get("service:web") == checks().get("service:tokenless") == status),
        f"{what}: the catalog follows the checks",
        checks(),
    )
    check(until(lambda: nodes() == [(agent.node, agent.host)]), f"{what}: the node keeps its ID", nodes())
    check(checks().get("disk") == "warning", f"{what}: a TTL check keeps its result", checks())
    check(
        agent.get("/v1/agent/self", headers={"X-Consul-Token": "persisted"}).status == 200,
        f"{what}: a persisted token works",
    )
    check(agent.get("/v1/kv/kept?raw", headers=ROOT).text == "value", f"{what}: the KV store keeps its entry")


first = AclAgent(config=config_with("root", encrypt=KEY), node="server")
second = AclAgent(
    "-retry-join",
    first.host,
    "-retry-interval",
    "1s",
    which=1,
    role=(),
    config=config_with("root", encrypt=KEY),
    node="client",
)
first.manage("PUT", "/v1/kv/kept", "value")
for agent, new_address in (second, address(2)), (first, address(3)):
    agent.id = agent.manage("GET", "/v1/agent/self")["Config"]["NodeID"]
    persist_records(agent)
    replace_token(agent)

    agent.stop()
    agent.node += "-renamed"
    restart(agent, "a new name", "passing")

    agent.stop(signal.SIGKILL)
    agent.host = new_address
    restart(agent, "a new address", "critical")

    old = agent.own
    replace_token(agent)
    first.manage("DELETE", f"/v1/acl/token/{old['AccessorID']}")
    agent.stop(signal.SIGKILL)
    restart(agent, "new tokens", "passing")
    agent.stop()
done()
