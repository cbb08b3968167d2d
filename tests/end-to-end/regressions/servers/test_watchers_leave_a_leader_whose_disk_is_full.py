"""The leader's disk fills up, and another server takes over. A client agent has blocking queries at the old leader.

Expected: the watchers see a changed key long before their wait time is over. This includes a watcher with
`?consistent`, which holders of a lock use.
"""

import os
import time

import pytest

from harness.clusters import list_voters, start_client, start_server, transfer_leadership, try_write, wait_for_leader
from harness.faults import build_pin_rule, fill_disk, set_firewall
from harness.hosts import get_address
from harness.waiting import run_in_background, wait_for_value, wait_until

CHANGE_SECONDS_MAX = 45


def watch(agent, query, index):
    """Repeats a blocking query until it returns the second value."""
    while agent.get(f"/v1/kv/k?raw&index={index}&wait=5m{query}", timeout=400).text != "second":
        time.sleep(1)


def count_blocking_queries(server):
    gauges = server.manage("GET", "/v1/agent/metrics")["Gauges"]
    return sum(it["Value"] for it in gauges if it["Name"].endswith("rpc.queries_blocking"))


@pytest.mark.full(reason="it needs nftables, and waits until the leader steps down")
def test_watchers_leave_a_leader_whose_disk_is_full(small_disk):
    faulty = start_server(0, data_dir=small_disk)
    healthy = [start_server(1), start_server(2)]
    servers = [faulty, *healthy]
    wait_until(lambda: len(list_voters(faulty)) == 3, "the cluster has 3 voters")
    transfer_leadership(servers, faulty)

    set_firewall(build_pin_rule(get_address(3), faulty, servers))
    agent = start_client(3)
    agent.manage("PUT", "/v1/kv/k", "first")
    index = agent.get("/v1/kv/k").index
    other_queries = count_blocking_queries(faulty)
    watchers = {
        "default": run_in_background(lambda: watch(agent, "", index)),
        "consistent": run_in_background(lambda: watch(agent, "&consistent", index)),
    }
    wait_until(
        lambda: count_blocking_queries(faulty) >= other_queries + len(watchers), "the queries wait at the leader"
    )
    set_firewall()

    fill_disk(faulty, writer=healthy[0])
    wait_until(lambda: try_write(healthy[0]), "another server accepts writes")
    leader = wait_for_leader(healthy)
    # The old leader could still fit a small entry into its log.
    leader.manage("PUT", "/v1/kv/ballast", os.urandom(400_000))
    leader.manage("PUT", "/v1/kv/k", "second")

    wait_for_value(
        lambda: [name for name, it in watchers.items() if not it.done()],
        [],
        "no watcher still waits for the changed key",
        seconds=CHANGE_SECONDS_MAX,
    )
    for watcher in watchers.values():
        watcher.result()
