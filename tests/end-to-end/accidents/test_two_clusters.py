"""Agents or snapshots of two clusters meet."""

import pytest

from accidents.lab import MISTAKE_SECONDS, OLD_CLIENT, let_mistake_last, wait_for_election
from accidents.outcomes import SPLIT_BRAIN
from harness.acl import ROOT, build_acl_config
from harness.clusters import read_members, try_write
from harness.waiting import happens_within, wait_until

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


def join_stray_server(lab, server):
    """Starts a forgotten test server, which leads its own cluster in the gossip pool of production."""
    stray = lab.start_other_cluster()
    assert stray.operate("join", server.address), "the gossip pools merge"
    wait_until(lambda: read_members(lab.old_client).get(stray.node) == 1, "the client agent sees the stray server")
    return stray


def test_quorum_is_lost_beside_a_stray_server(lab, assert_recovery):
    """Two of three servers are down for a minute. The client agent must not send its writes to the stray server."""
    *lost, survivor = lab.go_live_with_three_servers()
    stray = join_stray_server(lab, survivor)
    for server in lost:
        server.kill()
    let_mistake_last(4 * MISTAKE_SECONDS)
    for server in lost:
        server.start()
    wait_for_election(survivor)
    assert_recovery()
    assert stray.read_leader() == f"{stray.address}:8300", "the stray server still leads its own cluster"


def test_only_server_restarts_beside_a_stray_server(lab, assert_recovery):
    """The production server is down for an upgrade."""
    server = lab.go_live_with_one_server()
    join_stray_server(lab, server)
    server.stop()
    let_mistake_last()
    server.start(wait=True)
    assert_recovery()


def test_client_agent_keeps_its_acls_beside_a_stray_server_without_acls(lab):
    """The only server is down for 45 s. A stray server without ACLs would let the client agent allow everything."""
    server = lab.add_server(1, bootstrap_expect=1, **build_acl_config()).start()
    client = lab.add_client(OLD_CLIENT, [1], **build_acl_config()).start()
    wait_until(lambda: client.try_get("/v1/acl/token/self", headers=ROOT), "the client agent resolves tokens")
    stray = lab.start_other_cluster()
    assert stray.operate("join", client.address), "the gossip pools merge"
    server.kill()

    def is_allowed():
        return client.put("/v1/agent/service/deregister/web", headers={"X-Consul-Token": "unknown"}).status == 200

    assert not happens_within(is_allowed, seconds=3 * MISTAKE_SECONDS, pause=1), "an unknown token is denied"
    wait_until(lambda: "cannot safely use" in client.read_log(), "the client agent says why it stays")
