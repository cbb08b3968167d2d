"""The past survives the leader's death and a restart, and begins anew with a restore (hashicorp/consul#461, #1761)."""

import pytest

from harness.clusters import start_cluster, transfer_leadership, wait_for_leader
from harness.waiting import wait_until


def read_journal(agent, query):
    return wait_until(lambda: agent.try_get(f"/v1/praetor/journal?{query}"), f"{agent.node} serves its journal")


def list_events(agent, query):
    return [(it["Action"], it.get("Node")) for it in read_journal(agent, query)["Events"]]


@pytest.mark.full(reason="it waits for three elections")
def test_survives_failover_and_restart():
    servers = start_cluster(config={"journal": {"keep_values": [""]}})

    first = wait_for_leader(servers)
    other = next(it for it in servers if it is not first)
    first.put("/v1/kv/a", "1")
    archive = first.get("/v1/snapshot").body
    first.put("/v1/kv/a", "2")
    past = read_journal(first, "kind=key&values")
    assert [it["After"]["Value"] for it in past["Events"]] == ["Mg==", "MQ=="], f"the leader knows both values: {past}"

    first.kill()
    second = wait_for_leader(servers)
    assert read_journal(second, "kind=key&values") == past, "the next leader knows the same past"
    wait_until(lambda: ("elected", second.node) in list_events(other, "kind=leader"), "the election is an event")
    wait_until(lambda: ("failed", first.node) in list_events(other, "kind=member"), "the failure is an event")
    first.start()
    transfer_leadership(servers, first)
    assert read_journal(first, "kind=key&values") == past, (
        "a restarted server has the same history from its file and its log"
    )

    assert other.put("/v1/snapshot", archive).status == 200, "the archive is restored"
    for it in servers:
        wait_until(
            lambda: list_events(it, "kind=key,snapshot&stale") == [("restored", None)],
            f"{it.node} begins with the restore",
        )
        assert read_journal(it, "stale")["KnownSince"] > past["Events"][0]["Time"], (
            f"{it.node} says since when it knows the past"
        )
