"""A client agent and a server restart on their data directories with a new name, then a new address, and then new
tokens.

Expected: after each restart, every kind of persisted record is still in effect, and the catalog follows the checks.
"""

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config, build_token_header
from harness.clusters import SHORT_TIMEOUTS
from harness.hosts import get_address
from harness.waiting import wait_for_value, wait_until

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


def build_config(secret, **more):
    return {
        **SHORT_TIMEOUTS,
        **build_acl_config({"agent": secret, "default": secret}, enable_token_persistence=True),
        **more,
    }


@pytest.mark.full(reason="it restarts agents six times")
def test_restart_with_a_changed_identity():
    def replace_token(agent):
        """Configures a new agent token and default token. From now on, the gossip key is only in the data directory."""
        agent.own = first.create_token(WRITE_ALL)
        agent.configure(build_config(agent.own["SecretID"]))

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
            "/v1/agent/maintenance?enable=true",
            headers=build_token_header(first.create_token(f'node "{agent.node}" {{ policy = "write" }}')),
        )

    def restart(agent, what, status):
        """Starts the stopped agent, checks its records, and sets the checks of its services to a new status."""
        what = f"{agent.node} with {what}"
        agent.start()

        def read_checks():
            return {it["CheckID"]: it["Status"] for it in first.manage("GET", f"/v1/health/node/{agent.node}")}

        def list_nodes():
            return [
                (it["Node"], it["Address"])
                for it in first.manage("GET", "/v1/catalog/service/web")
                if it["ID"] == agent.id
            ]

        for name in "service:web", "service:tokenless":
            agent.manage("PUT", f"/v1/agent/check/update/{name}", {"Status": status})
        wait_until(lambda: set(read_checks()) == CHECKS, f"{what}: the catalog has all checks")
        wait_until(
            lambda: read_checks().get("service:web") == read_checks().get("service:tokenless") == status,
            f"{what}: the catalog follows the checks",
            show=read_checks,
        )
        wait_for_value(list_nodes, [(agent.node, agent.address)], f"{what}: the node keeps its ID")
        assert read_checks().get("disk") == "warning", f"{what}: a TTL check keeps its result"
        assert agent.get("/v1/agent/self", headers={"X-Consul-Token": "persisted"}).status == 200, (
            f"{what}: a persisted token works"
        )
        assert agent.get("/v1/kv/kept?raw", headers=ROOT).text == "value", f"{what}: the KV store keeps its entry"

    first = AclAgent(config=build_config("root", encrypt=KEY), node="server")
    second = AclAgent(
        "-retry-join",
        first.address,
        "-retry-interval",
        "1s",
        host=1,
        role=(),
        config=build_config("root", encrypt=KEY),
        node="client",
    )
    first.manage("PUT", "/v1/kv/kept", "value")
    for agent, new_address in (second, get_address(2)), (first, get_address(3)):
        agent.id = agent.manage("GET", "/v1/agent/self")["Config"]["NodeID"]
        persist_records(agent)
        replace_token(agent)

        agent.stop()
        agent.node += "-renamed"
        restart(agent, "a new name", "passing")

        agent.kill()
        agent.address = new_address
        restart(agent, "a new address", "critical")

        old = agent.own
        replace_token(agent)
        first.manage("DELETE", f"/v1/acl/token/{old['AccessorID']}")
        agent.kill()
        restart(agent, "new tokens", "passing")
        agent.stop()
