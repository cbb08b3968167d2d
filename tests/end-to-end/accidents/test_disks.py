"""A data directory is lost, old, copied or full."""

import pytest

from accidents.lab import OTHER_CLIENT, OTHER_SERVER, let_mistake_last
from accidents.outcomes import Outcome
from harness.faults import fill_disk
from harness.waiting import happens_within

pytestmark = pytest.mark.full(reason="each accident takes about a minute")


def test_power_cut(lab, assert_recovery):
    """All agents are killed at once, and start again. This test is the control, without a mistake."""
    hosts = [*lab.go_live_with_three_servers(), lab.old_client]
    for host in hosts:
        host.kill()
    for host in hosts:
        host.start()
    assert_recovery()


def test_one_of_three_servers_starts_without_its_volume(lab, assert_recovery):
    """One of three servers starts on an empty directory. The operator mounts the volume, and restarts the server."""
    server, _, _ = lab.go_live_with_three_servers()
    server.stop()
    volume = server.copy_disk()
    server.wipe_disk()
    server.start()
    let_mistake_last()
    server.stop()
    server.load_disk(volume)
    server.start()
    assert_recovery()


def test_leader_returns_to_an_old_disk_snapshot(lab, assert_recovery):
    """The leader's virtual machine is reset to a snapshot from before the latest writes."""
    _, _, leader = lab.go_live_with_three_servers()
    disk = leader.copy_disk()
    for _ in range(10):
        lab.application.wait_for_write(leader)
    leader.kill()
    leader.load_disk(disk)
    leader.start()
    assert_recovery()


def test_server_disk_is_cloned(lab, assert_recovery):
    """Two servers are made from the only server's disk. The operator deletes `node-id`, and all data if that fails."""
    disk = lab.go_live_with_one_server().copy_disk()
    clones = [lab.add_server(it, join=[1]) for it in (2, 3)]
    for clone in clones:
        clone.load_disk(disk)
        clone.start()
    let_mistake_last()
    for clone in clones:
        clone.stop()
        clone.delete("node-id")
        clone.start()
        if happens_within(lambda: not clone.is_running(), seconds=15):
            clone.wipe_disk()
            clone.start()
    assert_recovery(may_fail=[Outcome.NEW_WRITES])


def test_data_directories_are_swapped(lab, assert_recovery):
    """Two of three servers get each other's volume. The operator swaps the volumes back."""
    one, other, _ = lab.go_live_with_three_servers()

    def swap_volumes():
        one.stop()
        other.stop()
        disk_of_one, disk_of_other = one.copy_disk(), other.copy_disk()
        one.load_disk(disk_of_other)
        other.load_disk(disk_of_one)
        one.start()
        other.start()

    swap_volumes()
    let_mistake_last()
    swap_volumes()
    assert_recovery()


def test_disk_fills_up(lab, small_disk, assert_recovery):
    """Another program fills the disk of the only server, while a client stores large values. The operator frees it."""
    server = lab.go_live_with_one_server(disk=small_disk)
    fill_disk(server, writer=server)
    let_mistake_last()
    server.delete("ballast")
    assert_recovery()


def test_node_id_and_serf_directory_are_deleted(lab, assert_recovery):
    """The operator deletes `node-id` and `serf/` on one of three servers and on the client agent, and restarts them."""
    server, _, _ = lab.go_live_with_three_servers()
    for host in server, lab.old_client:
        host.stop()
        host.delete("node-id", "serf")
        host.start()
    assert_recovery()


def test_raft_directory_of_the_only_server_is_deleted(lab, assert_recovery):
    """The operator deletes `raft/` on the only server, which keeps its node ID, and restores a backup."""
    server = lab.go_live_with_one_server()
    backup = server.save_snapshot()
    server.stop()
    server.delete("raft")
    server.start(wait=True)
    server.restore_snapshot(backup)
    lab.application.accept_loss()
    assert_recovery()


def test_machine_image_has_a_used_data_directory(lab, assert_recovery):
    """An image is built while its agent runs in a temporary cluster. The client host is replaced from that image."""
    lab.go_live_with_one_server()
    temporary = lab.start_other_cluster()
    builder = lab.add_client(OTHER_CLIENT, [OTHER_SERVER], is_production=False).start(wait=True)
    let_mistake_last(2)
    builder.kill()
    builder.delete("node-id")
    temporary.kill()
    lab.old_client.leave()
    lab.old_client.load_disk(builder.copy_disk())
    lab.old_client.start()
    assert_recovery()
