"""A leader stands still for 3 s, longer than its lease and shorter than any election timeout.

Expected: it goes on leading. When it leaves, it hands the leadership over first: Consul's servers forward nothing to
a leader that has left.
"""

import time

import pytest

from harness.clusters import read_members, start_cluster, try_write, wait_for_leader
from harness.waiting import run_in_background, wait_until


@pytest.mark.full(reason="it takes five stalls")
def test_leader_outlasts_a_short_stall():
    servers = start_cluster(config={"performance": {"leave_drain_time": "5s"}})
    leader = wait_for_leader(servers)
    before = leader.try_get("/v1/agent/self")["Stats"]["raft"]["term"]
    for _ in range(5):
        leader.freeze()
        time.sleep(3)  # The fault itself.
        leader.resume()
        wait_until(
            lambda: leader.try_get("/v1/kv/?keys&consistent") or try_write(leader), "the resumed server serves requests"
        )
    assert leader.try_get("/v1/agent/self")["Stats"]["raft"]["term"] == before, "no stall ends in an election"

    other = next(it for it in servers if it is not leader)
    run_in_background(lambda: leader.run_cli("leave"))
    wait_until(
        lambda: read_members(other).get(leader.node) != 1, "another server learns that the leader leaves", pause=0.02
    )
    assert other.manage("GET", "/v1/status/leader") != f"{leader.address}:8300", (
        "the server is no longer the leader when the pool learns that it leaves"
    )
