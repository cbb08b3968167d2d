"""Two of three servers lose their data at once, and come back at their addresses with new IDs, as pods without
volumes do.

Expected: the third is elected with their votes, and has the data.
"""

import pytest

from harness.clusters import start_server, try_write
from harness.waiting import wait_until


@pytest.mark.full(reason="it waits for an election with Raft's default timing")
def test_servers_without_disks_are_replaced(servers):
    wait_until(lambda: try_write(servers[0], "kept"), "a key is written")
    wait_until(lambda: servers[2].try_get("/v1/kv/kept?stale"), "the third server has the key")
    for old in servers[:2]:
        old.kill()
    rebuilt = [start_server(host, join=2) for host in (0, 1)]
    wait_until(lambda: try_write(servers[2]), "the cluster takes writes again")
    wait_until(lambda: rebuilt[0].try_get("/v1/kv/kept"), "the key is there")
