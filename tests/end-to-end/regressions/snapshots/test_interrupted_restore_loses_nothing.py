"""The leader takes a backup over and dies before the others have it. The backup's index is above theirs.

Expected: when that server is back it gets the cluster's state, and the writes that it acknowledges outlast the loss of
either other server.
"""

import pytest

from harness.agents import Agent
from harness.clusters import list_server_connections, start_cluster, try_write, wait_for_leader
from harness.faults import drop_packets, heal_network
from harness.hosts import run_ip
from harness.waiting import WAIT_SECONDS, run_in_background, wait_until


@pytest.mark.full(reason="it starts several agents, and waits for gossip or elections")
def test_interrupted_restore_loses_nothing():
    old = Agent(host=9)
    for _ in range(300):
        old.put("/v1/kv/from-backup", "x")
    backup = old.get("/v1/snapshot").body
    servers = start_cluster(config={"autopilot": {"cleanup_dead_servers": False}})
    first = wait_for_leader(servers)
    rest = [it for it in servers if it is not first]
    wait_until(
        lambda: try_write(first) and all(it.try_get("/v1/kv/probe?stale") for it in rest),
        "all servers have a first key",
    )
    # A snapshot needs a new connection. Cutting those stands for the seconds that a large one takes.
    for line in list_server_connections(first):
        run_ip(f"rule add pref 5 ipproto tcp sport {line.split()[2].split(':')[1]} lookup local")
    drop_packets(f"from {first.address} ipproto tcp dport 8300")
    run_in_background(lambda: first.put("/v1/snapshot", backup))
    wait_until(lambda: first.try_get("/v1/kv/from-backup?stale"), "the leader alone has the backup")
    first.kill()
    heal_network()
    wait_until(lambda: try_write(rest[0], "before"), "the remaining servers accept a write")
    first.start(wait=False)
    wait_until(
        lambda: first.try_get("/v1/kv/?keys&stale") == ["before", "probe"],
        "the former leader gets the state of the cluster",
    )

    second = wait_for_leader(rest)
    third = next(it for it in rest if it is not second)
    third.kill()
    keys = [f"after/{n:02}" for n in range(20)]
    assert all(try_write(second, key, WAIT_SECONDS) for key in keys), "the former leader counts for the quorum"
    second.kill()
    third.start(wait=False)
    assert (
        wait_until(lambda: third.try_get("/v1/kv/after/?keys&consistent"), "the two running servers elect a leader")
        == keys
    ), "no acknowledged write is lost"
