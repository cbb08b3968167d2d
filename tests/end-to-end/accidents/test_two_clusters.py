"""Agents or snapshots of two clusters meet."""

import pytest

from accidents.application import KEY_PREFIX, OLD_KEYS
from accidents.lab import OTHER_CLIENT, let_mistake_last, wait_for_election
from accidents.outcomes import SPLIT_BRAIN
from harness.clusters import read_members, try_write
from harness.waiting import wait_until

pytestmark = pytest.mark.full(reason="each accident takes about a minute")


def test_two_clusters_are_joined_and_separated(lab, assert_recovery):
    """Someone joins production to a newer staging cluster. A client host is replaced before staging is shut down."""
    server, staging = lab.go_live_with_one_server(), lab.start_other_cluster()
    assert server.operate("join", staging.address), "the gossip pools merge"
    lab.old_client.leave()
    lab.old_client.wipe_disk()
    lab.old_client.start()
    let_mistake_last()
    staging.kill()
    assert server.operate("force-leave", staging.node), "the command succeeds"
    assert_recovery(may_fail=SPLIT_BRAIN)


def test_snapshot_of_another_cluster_is_restored(lab, assert_recovery):
    """The operator restores the staging cluster's snapshot in production, and then the right snapshot."""
    staging = lab.start_other_cluster()
    wrong = staging.save_snapshot()
    staging.kill()
    _, _, leader = lab.go_live_with_three_servers()
    right = leader.save_snapshot()
    leader.restore_snapshot(wrong)
    let_mistake_last(5)
    leader.restore_snapshot(right)
    lab.application.accept_loss()
    assert_recovery()


def test_blue_green_switch_is_rolled_back(lab, assert_recovery):
    """A new server gets a snapshot of the old one, and the client agent moves to it. The operator switches back."""
    blue, green = lab.go_live_with_one_server(), lab.start_other_cluster()
    green.restore_snapshot(blue.save_snapshot())
    blue.stop()
    lab.old_client.restart(retry_join=[green.address])
    wait_until(lambda: try_write(lab.old_client), "the client agent uses the new server")
    green.stop()
    lab.application.accept_loss()
    blue.start()
    lab.old_client.restart(retry_join=[blue.address])
    assert_recovery()


def test_quorum_is_lost_beside_a_stray_server(lab, assert_recovery):
    """Two of three servers are down for 45 s, while a stray server with a leader is in the gossip pool.

    The client agents may move to the stray server after 30 s. They must return although that server keeps running.
    """
    *lost, survivor = lab.go_live_with_three_servers()
    clients = [lab.old_client, lab.add_client(OTHER_CLIENT, join=(1, 2, 3)).start(wait=True)]
    stray = lab.start_other_cluster()
    assert stray.operate("join", survivor.address), "the gossip pools merge"
    wait_until(lambda: all(read_members(it).get(stray.node) == 1 for it in clients), "the agents see the stray server")

    for server in lost:
        server.kill()
    let_mistake_last(45)
    for server in lost:
        server.start()
    wait_for_election(survivor)

    def list_strayed_clients():
        return [it for it in clients if not OLD_KEYS <= set(it.read(f"/v1/kv/{KEY_PREFIX}?keys") or [])]

    wait_until(lambda: not list_strayed_clients(), "the client agents return", seconds=60, show=list_strayed_clients)
    # The writes to the stray server are lost. No agent may use that server from now on.
    lab.application.accept_loss()
    assert_recovery()
    assert stray.read_leader() == f"{stray.address}:8300", "the stray server still leads its own cluster"
