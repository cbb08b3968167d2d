"""A server's configuration tells it to found a cluster, although a cluster exists."""

from pathlib import Path

import pytest

from accidents.host import list_addresses
from accidents.lab import let_mistake_last, wait_for_election
from accidents.outcomes import SPLIT_BRAIN, Outcome
from harness.clusters import list_voters
from harness.faults import set_firewall
from harness.waiting import wait_until

pytestmark = pytest.mark.full(reason="each accident takes about a minute")


def destroy_server(server, survivor):
    server.kill()
    server.wipe_disk()
    wait_for_election(survivor)
    wait_until(lambda: len(list_voters(survivor)) == 2, "autopilot removes the server")


def test_first_server_of_a_grown_cluster_is_reinstalled(lab, assert_recovery):
    """A cluster grew from one server, which keeps `bootstrap_expect = 1`. That server gets an empty disk."""
    first, second, _ = lab.grow_to_three_servers(lab.go_live_with_one_server())
    destroy_server(first, survivor=second)
    first.start()
    assert_recovery()


def test_bootstrap_server_is_reinstalled_behind_a_firewall(lab, assert_recovery):
    """The server with `bootstrap = true` is installed again. The operator opens its firewall only after its start."""
    first, second, _ = lab.go_live_with_bootstrap_server()
    destroy_server(first, survivor=second)
    set_firewall(f"ip daddr {first.address} th dport 8300-8302 drop", "tcp dport { 8301, 8302 } drop")
    first.start()
    lab.application.wait_for_write(first)
    set_firewall()
    assert_recovery(may_fail=(Outcome.CLUSTER, *SPLIT_BRAIN))


def test_dev_agents_join_each_other(lab, assert_recovery):
    """Two agents start with `-dev -join ADDRESS`, as container tutorials show."""
    plain = {"data_dir": None, "performance": None}
    first = lab.add_server(1, flags=["-dev"], **plain).start(wait=True)
    lab.go_live()
    for number in 2, 3:
        lab.add_server(number, flags=["-dev", "-join", first.address], **plain).start()
    assert_recovery()


def test_new_servers_copy_bootstrap_expect_one(lab, assert_recovery):
    """Two servers are added with a copy of the only server's `bootstrap_expect = 1`. The operator corrects it to 3."""
    first = lab.go_live_with_one_server()
    added = [lab.add_server(it, join=[1], bootstrap_expect=1).start() for it in (2, 3)]
    let_mistake_last()
    for server in *added, first:
        server.restart(bootstrap_expect=3, retry_join=list_addresses(1, 2, 3))
    assert_recovery()


@pytest.mark.parametrize("is_client_empty", [False, True])
def test_bootstrap_server_boots_first_without_its_volume(lab, assert_recovery, is_client_empty):
    """After a power cut, the server with `bootstrap = true` starts an empty cluster before the other servers boot."""
    first, *others = lab.go_live_with_bootstrap_server()
    client = lab.old_client
    for host in lab.list_production_hosts():
        host.kill()
    first.wipe_disk()
    if is_client_empty:
        client.delete(*(it.name for it in Path(client.data_dir).iterdir() if it.name != "node-id"))
    first.start()
    client.start()
    lab.application.wait_for_write(client if is_client_empty else first)
    for server in others:
        server.start()

    wait_until(lambda: "empty disk" in first.put("/v1/kv/new").text, "the empty server rejects writes")
    assert "empty disk" in first.put("/v1/snapshot", others[0].save_snapshot()).text, "it rejects a restore"
    assert "empty disk" in first.get("/v1/kv/app/old/0?consistent").text, "it rejects a consistent read"
    assert "empty disk" in first.run_cli("status").out, "status names the cause"
    wait_until(lambda: client.read("/v1/kv/app/old/0"), "the client agent uses the cluster with the data")
    first.restart()
    lab.application.accept_loss()
    assert_recovery(may_fail=[Outcome.CLUSTER])
