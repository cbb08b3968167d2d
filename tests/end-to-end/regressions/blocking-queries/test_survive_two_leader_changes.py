"""Met with Vault's standby, which waits for its lock: "failed to read lock: 500 (rpc error making call: No cluster
leader)" in a rolling restart.

Expected: a query that waits is held through each short election, however long ago the last one was.
"""

import time

import pytest

from harness.clusters import start_client, start_cluster, transfer_leadership, wait_for_leader
from harness.waiting import run_in_background


@pytest.mark.full(reason="it waits for elections, or for gossip to detect failures")
def test_survive_two_leader_changes():
    servers = start_cluster(config={"autopilot": {"min_quorum": 3}})
    agent = start_client(3)
    agent.put("/v1/kv/k", "v")
    index = agent.get("/v1/kv/k").index
    waits = {
        it: run_in_background(lambda it=it: it.get(f"/v1/kv/k?index={index}&wait=200s", timeout=230))
        for it in (*servers, agent)
    }
    for _ in range(3):
        # Between one and two times rpc_hold_timeout.
        time.sleep(10)
        leader = wait_for_leader(servers)
        transfer_leadership(servers, next(it for it in servers[1:] if it is not leader))
    agent.put("/v1/kv/k", "w")
    for it, query in waits.items():
        got = query.result()
        assert got.status == 200, f"the query at {it.node} got no error"
