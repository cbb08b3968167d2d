"""The four accidents that run in CI. Each is quick, and depends on another rule of the servers or client agents."""

from accidents.host import list_addresses
from accidents.lab import wait_for_election
from accidents.outcomes import SPLIT_BRAIN
from harness.clusters import read_members
from harness.waiting import wait_until


def test_bootstrap_server_is_reinstalled(lab, assert_recovery):
    """The first of three servers keeps `bootstrap = true`. It is installed again with an empty disk."""
    first, second, _ = lab.go_live_with_bootstrap_server()
    first.kill()
    first.wipe_disk()
    wait_for_election(second)
    first.start()
    assert_recovery()


def test_first_server_returns_to_a_disk_snapshot_from_when_it_was_alone(lab, assert_recovery):
    """A cluster grew from one server. That server's disk is restored from a backup from before the growth."""
    (first,) = lab.start_servers(1)
    disk = first.copy_disk()
    lab.go_live()
    _, second, _ = lab.grow_to_three_servers(first)
    first.kill()
    first.load_disk(disk)
    wait_for_election(second)
    first.start(bootstrap_expect=3)
    assert_recovery()


def test_only_server_starts_without_its_volume(lab, assert_recovery):
    """The only server starts on an empty directory. The operator mounts the volume, and restarts the server."""
    server = lab.go_live_with_one_server()
    server.stop()
    volume = server.copy_disk()
    wait_until(lambda: read_members(lab.old_client)[server.node] != 1, "the client agent notices the reboot")
    server.wipe_disk()
    server.start()
    lab.application.wait_for_write(lab.old_client)
    server.stop()
    server.load_disk(volume)
    server.start()
    assert_recovery(may_fail=SPLIT_BRAIN)


def test_client_leaves_and_joins_an_older_cluster(lab, assert_recovery):
    """A client agent is tried in a newer staging cluster. It then leaves that cluster, and joins production."""
    lab.go_live_with_one_server()
    staging, client = lab.start_other_cluster(), lab.old_client
    client.leave()
    client.is_production = False
    client.wipe_disk()
    client.start(wait=True, retry_join=[staging.address])
    client.leave()
    client.is_production = True
    client.start(retry_join=list_addresses(1))
    assert_recovery()
