"""Servers with IPv6 addresses did not join each other in the WAN pool.

Expected: they do, and a client agent works with them.

https://github.com/hashicorp/consul/issues/22225
"""

import pytest

from harness.agents import Agent
from harness.clusters import SHORT_TIMEOUTS, read_members
from harness.hosts import get_address, run_ip
from harness.waiting import wait_until


@pytest.mark.full(reason="it starts several agents, and waits for gossip or elections")
def test_wan_flood_join_with_ipv6():
    for n in (1, 2, 3):
        run_ip(f"address add fd00::{n}/64 dev lo nodad")
    agents = [
        Agent(
            "-bind",
            f"fd00::{n + 1}",
            "-client",
            get_address(n),
            "-retry-join",
            "[fd00::1]",
            "-retry-interval",
            "1s",
            host=n,
            bind=False,
            wait=False,
            role=("-server", "-bootstrap-expect", "2") if n < 2 else (),
            config=SHORT_TIMEOUTS,
        )
        for n in range(3)
    ]
    wait_until(lambda: all(it.is_ready() for it in agents), "the cluster forms")
    wait_until(lambda: len(read_members(agents[0], "?wan=1")) == 2, "#22225: both servers are in the WAN pool")
    got = agents[2].get("/v1/health/service/consul?index=1")
    assert len(got.json) == 2 and got.headers["X-Consul-Query-Backend"] == "streaming", "a subscription works"
    got = agents[2].try_get("/v1/status/peers")
    assert sorted(got) == ["[fd00::1]:8300", "[fd00::2]:8300"], "the peers have brackets"
