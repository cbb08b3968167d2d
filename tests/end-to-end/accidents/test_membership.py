"""Servers are replaced, leave, or are removed by mistake."""

import pytest

from accidents.host import list_addresses
from accidents.lab import let_mistake_last, wait_for_cluster
from harness.waiting import wait_until

pytestmark = pytest.mark.full(reason="each accident takes about a minute")


def test_all_servers_are_replaced_while_a_client_is_off(lab, assert_recovery):
    """New servers replace the old ones, one by one. The client agent is off meanwhile, and gets the new addresses."""
    servers = lab.go_live_with_three_servers()
    lab.old_client.kill()
    for number in 4, 5, 6:
        servers.append(lab.add_server(number, join=range(1, 7), bootstrap_expect=3).start())
        wait_for_cluster(servers)
        servers.pop(0).leave()
    lab.old_client.start(retry_join=list_addresses(4, 5, 6))
    assert_recovery()


def test_cluster_shrinks_to_one_server_and_grows_again(lab, assert_recovery):
    """Two of three servers leave. They start again later with the data that they had."""
    *followers, _ = lab.go_live_with_three_servers()
    for server in followers:
        server.leave()
    lab.application.wait_for_write(lab.old_client)
    for server in followers:
        server.start()
    assert_recovery()


def test_all_servers_leave(lab, assert_recovery):
    """The operator shuts the cluster down with `leave` on one server after another, and starts all servers again."""
    servers = lab.go_live_with_three_servers()
    for server in servers:
        server.leave()
    for server in servers:
        server.start()
    assert_recovery()


def test_live_server_is_forced_to_leave(lab, assert_recovery):
    """The operator runs `force-leave -prune` with the name of a healthy server, and then restarts that server."""
    victim, _, leader = lab.go_live_with_three_servers()
    assert leader.operate("force-leave", "-prune", victim.node), "the command succeeds"
    let_mistake_last(5)
    victim.restart()
    assert_recovery()


def test_wrong_raft_peer_is_removed(lab, assert_recovery):
    """The operator runs `remove-peer` with the address of a healthy server, and then restarts that server."""
    victim, _, leader = lab.go_live_with_three_servers()
    command = ("operator", "raft", "remove-peer", f"-address={victim.address}:8300")
    wait_until(lambda: leader.operate(*command), "the leader removes the peer")
    let_mistake_last(5)
    victim.restart()
    assert_recovery()
