"""A server and some client agents are cut off until autopilot has forced that server out.

Expected: once it is back, all agents show it as alive, and the client agents use it.
"""

import pytest

from harness.clusters import read_members, start_client, wait_for_leader
from harness.faults import drop_packets, heal_network
from harness.waiting import wait_until


@pytest.mark.full(reason="it waits for reconnects")
def test_server_is_alive_again_after_a_partition(servers):
    clients = [start_client(n) for n in range(3, 7)]
    leader = wait_for_leader(servers)
    zone = [next(it for it in servers if it is not leader), *clients[:3]]
    for inside in zone:
        for outside in (it for it in servers + clients if it not in zone):
            drop_packets(f"from {inside.address} to {outside.address}")
            drop_packets(f"from {outside.address} to {inside.address}")
    wait_until(lambda: read_members(leader).get(zone[0].node) == 3, "the server is forced out")
    heal_network()

    def is_whole():
        return all(set(read_members(it).values()) == {1} for it in servers + clients) and all(
            it.try_get("/v1/agent/self")["Stats"]["consul"]["known_servers"] == "3" for it in clients
        )

    # Members reconnect every 30 s, and one that stays leaving is corrected within 45 s.
    wait_until(
        is_whole,
        "all members are alive, and the client agents know all servers",
        seconds=180,
        pause=1,
        show=lambda: [read_members(it) for it in servers + clients],
    )
