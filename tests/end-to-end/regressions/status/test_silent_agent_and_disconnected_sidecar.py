"""A sidecar's token is deleted. Later a firewall rejects a client agent's calls to the servers, but not its gossip.
Neither can report that itself.

Expected: `status` on a server names both, and is green after each repair.
"""

import json
import subprocess

import pytest

from harness.mesh import start_proxy
from harness.waiting import run_in_background, wait_until
from regressions.status.findings import start_healthy_cluster, wait_for_status, wait_until_green


@pytest.mark.full(reason="four agents, and both findings wait for a retry")
def test_silent_agent_and_disconnected_sidecar():
    (server, *_), (worker,) = start_healthy_cluster(clients=1)
    registration = {
        "Name": "api",
        "Port": 8080,
        "Check": {"TTL": "1h", "Status": "passing"},
        "Connect": {"SidecarService": {"Checks": [{"Name": "listens", "TTL": "1h", "Status": "passing"}]}},
    }
    worker.manage("PUT", "/v1/agent/service/register", registration)
    token = server.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "api"}]})
    proxy = start_proxy(worker, "-sidecar-for", "api", "-token", token["SecretID"])
    wait_until(
        lambda: '"current"' in json.dumps(worker.manage("GET", "/v1/praetor/proxies")),
        "the sidecar has its configuration",
    )

    server.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
    wait_for_status(
        server,
        2,
        r"A proxy of api has lost its xDS stream.*c1/api-sidecar-proxy.*ACL token",
        "a sidecar without a valid token is reported",
    )
    proxy.kill()
    start_proxy(worker, "-sidecar-for", "api", "-token", server.create_service_secret("api"))
    wait_until_green(server, "with a new token")

    rule = f"ip saddr {worker.address} tcp dport 8300 reject with tcp reset"
    subprocess.run(
        ["nft", "-f", "-"],
        input=f"table inet wall {{\n chain out {{\n type filter hook output priority 0;\n {rule}\n }}\n}}\n",
        text=True,
        check=True,
    )
    run_in_background(lambda: worker.put("/v1/agent/check/fail/service:api", headers=worker.management_headers))
    wait_for_status(
        server, 3, r"The agent on c1 cannot reach the servers", "an agent that cannot sync a failing check is reported"
    )
    subprocess.run(["nft", "delete", "table", "inet", "wall"], check=True)
    worker.put("/v1/agent/check/pass/service:api", headers=worker.management_headers)
    wait_until_green(server, "without the firewall")
