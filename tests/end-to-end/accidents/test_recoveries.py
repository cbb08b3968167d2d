"""Servers are lost, and the operator makes a mistake during the recovery."""

import uuid

import pytest

from accidents.host import list_addresses
from accidents.lab import MISTAKE_SECONDS, OTHER_SERVER, let_mistake_last, wait_for_election
from harness.clusters import try_write
from harness.waiting import happens_within, wait_until

pytestmark = pytest.mark.full(reason="each accident takes about a minute")


def test_peers_json_has_a_wrong_id(lab, assert_recovery):
    """Two of three servers are lost. The first `peers.json` has a wrong node ID, and the second one is right."""
    *lost, survivor = lab.go_live_with_three_servers()
    for server in lost:
        server.kill()
    survivor.stop()
    survivor.write_peers_json(str(uuid.uuid4()))
    survivor.start()
    let_mistake_last()
    survivor.stop()
    survivor.write_peers_json(survivor.read_node_id())
    survivor.start()
    assert_recovery()


def test_old_servers_return_after_a_rebuild(lab, assert_recovery):
    """All servers are lost, and a new server gets the backup. The old servers start again, until the operator notices.

    Consul makes the old servers voters, and loses its quorum when they stop. The Raft cluster ID prevents that.
    """
    old = lab.go_live_with_three_servers()
    backup = old[-1].save_snapshot()
    for server in old:
        server.kill()
        server.is_production = False
    lab.add_server(4, bootstrap_expect=1).start(wait=True).restore_snapshot(backup)
    lab.old_client.restart(retry_join=list_addresses(1, 2, 3, 4))
    wait_until(lambda: try_write(lab.old_client), "the client agent uses the new server")
    lab.application.accept_loss()
    for server in old:
        server.start()
    let_mistake_last(2 * MISTAKE_SECONDS)
    for server in old:
        server.kill()
    assert_recovery()


def test_survivor_keeps_running_beside_a_rebuild(lab, assert_recovery):
    """Two of three servers are lost, and a new server gets the backup. The third keeps running without a quorum."""
    *lost, survivor = lab.go_live_with_three_servers()
    backup = survivor.save_snapshot()
    survivor.is_production = False
    for server in lost:
        server.kill()
    lab.add_server(4, bootstrap_expect=1).start(wait=True).restore_snapshot(backup)
    lab.application.accept_loss()
    lab.old_client.restart(retry_join=list_addresses(1, 2, 3, 4))
    assert_recovery()


def test_primary_datacenter_is_rebuilt(lab, assert_recovery):
    """The primary datacenter's server is installed again, and gets a backup. The secondary must reach it again."""
    federation = {"primary_datacenter": "dc1", "retry_join_wan": list_addresses(1, OTHER_SERVER)}
    primary = lab.go_live_with_one_server(**federation)
    secondary = lab.start_other_cluster(datacenter="dc2", **federation)

    def is_federated():
        return secondary.read("/v1/kv/app/old/0?dc=dc1") and try_write(primary, "remote?dc=dc2")

    wait_until(is_federated, "the datacenters are federated")
    backup = primary.save_snapshot()
    primary.kill()
    primary.wipe_disk()
    primary.start(wait=True)
    primary.restore_snapshot(backup)
    lab.application.accept_loss()
    assert_recovery()
    wait_until(is_federated, "the datacenters are federated again")


def test_only_server_is_replaced_start_first(lab, assert_recovery):
    """A deployment starts the replacement before it stops the old server. The operator restores a backup."""
    old = lab.add_server(1, [1, 2], bootstrap_expect=1).start(wait=True)
    lab.go_live()
    backup = old.save_snapshot()
    new = lab.add_server(2, [1, 2], bootstrap_expect=1).start()
    wait_until(lambda: "the only server" in new.read_log(), "the replacement finds the old server")
    old.stop()
    new.restore_snapshot(backup)
    lab.application.accept_loss()
    assert_recovery()


def test_old_server_returns_after_its_replacement_has_bootstrapped(lab, assert_recovery):
    """The old server is only down for a while, so the client agent must return from the empty replacement."""
    old = lab.add_server(1, [1, 2], bootstrap_expect=1).start(wait=True)
    lab.go_live()
    new = lab.add_server(2, [1, 2], is_production=False, bootstrap_expect=1).start()
    wait_until(lambda: "the only server" in new.read_log(), "the replacement finds the old server")
    old.stop()
    wait_until(lambda: lab.old_client.read_leader() == f"{new.address}:8300", "the client agent uses the replacement")
    old.start()
    wait_until(lambda: lab.old_client.read_leader() == f"{old.address}:8300", "the client agent returns")
    lab.application.accept_loss()
    assert_recovery()


def test_replacement_is_down_for_a_minute_beside_the_old_server(lab, assert_recovery):
    """A lost server returns beside its restored replacement, which is then down. Nobody notices the old server."""
    old = lab.go_live_with_one_server()
    backup = old.save_snapshot()
    old.kill()
    old.is_production = False
    new = lab.add_server(4, bootstrap_expect=1).start(wait=True)
    new.restore_snapshot(backup)
    lab.old_client.restart(retry_join=list_addresses(1, 4))
    wait_until(lambda: try_write(lab.old_client), "the client agent uses the new server")
    old.start(wait=True)
    let_mistake_last()
    new.stop()
    let_mistake_last(4 * MISTAKE_SECONDS)
    new.start()
    wait_until(lambda: lab.old_client.read_leader() == f"{new.address}:8300", "the client agent returns")
    lab.application.accept_loss()
    assert_recovery()


def test_old_leader_contacts_a_restored_server_at_the_address_of_its_peer(lab):
    """The restored server is a copy, so it has not lost its disk, and keeps accepting writes."""
    first, *others = lab.go_live_with_bootstrap_server()
    backup = first.save_snapshot()
    for server in first, *others:
        server.kill()
    first.wipe_disk()
    first.start(wait=True).restore_snapshot(backup)
    for server in others:
        server.start()
    wait_for_election(others[0])
    assert not happens_within(lambda: "empty disk" in first.read_log(), seconds=10), "the server sees the copy"
    assert try_write(first), "the restored server accepts writes"
