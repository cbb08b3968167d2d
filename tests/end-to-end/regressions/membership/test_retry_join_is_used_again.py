"""A client agent and a server have completed `retry_join`, but have reached only themselves. Another server then
starts, which has no `retry_join`.

Expected: both agents join again, because they know no other server.

https://github.com/hashicorp/consul/issues/9235
"""

import pytest

from harness.agents import Agent
from harness.clusters import read_members
from harness.hosts import get_address
from harness.waiting import wait_for_value, wait_until


def build_join_flags(own):
    return ("-retry-join", get_address(own), "-retry-join", get_address(0), "-retry-interval", "1s")


@pytest.mark.full(reason="it needs three agents")
def test_retry_join_is_used_again():
    agents = [
        Agent(*build_join_flags(1), host=1, role=(), wait=False),
        Agent(*build_join_flags(2), host=2, role=("-server",), wait=False),
    ]
    wait_until(lambda: all("Join LAN completed" in it.read_log() for it in agents), "the first joins are complete")
    late = Agent()
    wait_for_value(lambda: read_members(late), {"n0": 1, "n1": 1, "n2": 1}, "both agents have joined the new server")
