"""A client agent cannot serve DNS or sync a service.

Expected: every agent reports it, to tokens that may read the node and the service.
"""

import time

import pytest

from harness.acl import READ_ALL, build_token_header
from harness.dns import parse_status
from harness.waiting import wait_until
from regressions.status.findings import read_findings, start_healthy_cluster, wait_for_status, wait_until_green


@pytest.mark.full(reason="five agents, and a new server becomes a voter only after ten seconds")
def test_dns_and_unsynced_service_at_another_agent():
    (server, *_), (broken, other) = start_healthy_cluster(clients=2)

    server.run_cli("settings", "dns", "off")
    wait_for_status(
        other,
        2,
        r"DNS cannot resolve services on .*praetor settings dns on",
        "a cluster without its DNS token is reported with the repair",
    )
    server.run_cli("settings", "dns", "on")
    wait_until_green(other, "with the cluster's DNS token")

    own = server.create_token(READ_ALL)
    broken.configure({"acl": {"tokens": {"dns": own["SecretID"]}}}, name="z-dns")
    broken.run_cli("reload")
    wait_until(lambda: parse_status(broken.dig("consul.service.consul")) == "NOERROR", "DNS works")
    server.manage("DELETE", f"/v1/acl/token/{own['AccessorID']}")
    wait_for_status(
        other,
        3,
        r"DNS cannot resolve services on c1\..*does not exist.*set-agent-token dns",
        "a deleted DNS token is reported with its repair",
    )
    assert "DNS cannot resolve services. The ACL token of DNS does not exist" in broken.read_log(), (
        "the agent logs that its DNS token was deleted"
    )
    broken.run_cli("acl", "set-agent-token", "dns", server.create_token(READ_ALL)["SecretID"])
    wait_until_green(other, "with a new DNS token")

    broken.configure({"service": {"name": "api", "port": 80}}, name="api")
    broken.run_cli("reload")
    wait_for_status(
        other,
        3,
        r"The service api on c1 cannot be synced.*service:write",
        "a rejected service is reported with its node and the reason",
    )
    assert "no instance in the catalog" in other.run_cli("health", "api").err, (
        "health does not blame a token that can read everything"
    )
    for rules in ('node_prefix "" { policy = "read" }', 'service_prefix "" { policy = "read" }'):
        for agent in (broken, other):
            got = read_findings(agent, build_token_header(server.create_token(rules)))
            assert got == [], f"{agent.node} hides it from a token with only {rules}"

    broken.configure({"service": {"name": "api", "port": 80, "token": server.create_service_secret("api")}}, name="api")
    broken.run_cli("reload")
    reloaded = time.monotonic()
    wait_until(lambda: server.manage("GET", "/v1/catalog/service/api"), "the service reaches the catalog")
    assert time.monotonic() - reloaded < 15, (
        "the reload syncs the service without waiting a minute for the next anti-entropy sync"
    )
    wait_until_green(other, "with a token for the service")
