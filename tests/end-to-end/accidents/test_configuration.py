"""Agents restart with other names, addresses, roles or keys."""

import pytest

from accidents.host import list_addresses
from accidents.lab import MISTAKE_SECONDS, are_voters, let_mistake_last
from harness.waiting import happens_within

pytestmark = pytest.mark.full(reason="each accident takes about a minute")


def test_servers_are_renamed(lab, assert_recovery):
    """New host names give all servers new node names, in a rolling restart. The operator does not wait for long."""
    servers = lab.go_live_with_three_servers()
    for server in servers:
        server.node += "-renamed"
        server.restart()
        happens_within(lambda: are_voters(servers) and server.is_ready(), seconds=MISTAKE_SECONDS)
    assert_recovery()


def test_all_servers_get_new_addresses(lab, assert_recovery):
    """All servers stop, and start with their data at new addresses. The operator updates `retry_join` everywhere."""
    servers, addresses = lab.go_live_with_three_servers(), list_addresses(4, 5, 6)
    for server in servers:
        server.stop()
    for server, address in zip(servers, addresses):
        server.address = address
        server.start(retry_join=addresses)
    lab.old_client.restart(retry_join=addresses)
    assert_recovery()


def test_server_starts_as_a_client_agent(lab, assert_recovery):
    """A server gets the client agents' configuration. The operator puts the right file back."""
    server, _, _ = lab.go_live_with_three_servers()
    server.restart(server=False, bootstrap_expect=None)
    let_mistake_last()
    server.restart(server=True, bootstrap_expect=3)
    assert_recovery()


def test_datacenter_is_renamed(lab, assert_recovery):
    """The operator changes `datacenter` on all agents, and restarts them with their data."""
    hosts = [lab.go_live_with_one_server(), lab.old_client]
    lab.client_settings = {"datacenter": "berlin"}
    for host in hosts:
        host.stop()
    for host in hosts:
        host.start(datacenter="berlin")
    assert_recovery()


def test_server_has_a_wrong_gossip_key(lab, assert_recovery):
    """The leader restarts with a wrong gossip key. The operator corrects the key."""
    right_key, wrong_key = "A" * 43 + "=", "B" * 42 + "A="
    _, _, leader = lab.go_live_with_three_servers(encrypt=right_key, disable_keyring_file=True)
    leader.restart(encrypt=wrong_key)
    let_mistake_last()
    leader.restart(encrypt=right_key)
    assert_recovery()


def test_acls_are_enabled_on_the_client_agent_first(lab, assert_recovery):
    """The operator enables ACLs with the default policy `allow`, and restarts the client agent before the servers."""
    lab.go_live_with_three_servers()
    lab.client_settings = {"acl": {"enabled": True, "default_policy": "allow"}}
    lab.old_client.restart(**lab.client_settings)
    assert_recovery()
