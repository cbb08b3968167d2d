"""Public reports about securing a cluster and checking it from scripts, tried on one that `init` and `join` make
with IPv6 addresses.
"""

import glob
import json
import re

import pytest

from harness.clusters import SHORT_TIMEOUTS
from harness.hosts import run_ip
from harness.machines import Machine
from harness.waiting import wait_for_value, wait_until


def create_ipv6_machine(host, node, own=None):
    run_ip(f"address add fd00::{host + 1}/128 dev lo nodad")
    return Machine(host, node, {**SHORT_TIMEOUTS, **(own or {})}, f"fd00::{host + 1}")


def parse_output(got):
    try:
        return json.loads(got.out)
    except ValueError:
        return None


@pytest.mark.full(reason="it waits for voters and for failure detection")
def test_init_join_and_status():
    first, second, third, worker = (create_ipv6_machine(n, name) for n, name in enumerate(("s1", "s2", "s3", "worker")))
    for_servers, for_clients = first.init()
    for machine, token in ((second, for_servers), (third, for_servers), (worker, for_clients)):
        got = machine.set_up("join", token)
        assert got.returncode == 0, f"consul 11847: {machine.node} joins over IPv6"
        machine.start()
    counted = parse_output(worker.run_cli("status", "-format=json"))["Voters"]
    assert counted <= first.run_cli("operator", "raft", "list-peers").out.count(" true"), (
        "status counts a new server only when it votes"
    )
    wait_until(
        lambda: (
            worker.run_cli("status").returncode == 0
            and parse_output(worker.run_cli("status", "-format=json"))["Voters"] == 3
        ),
        "status finds nothing",
        pause=1,
        show=lambda: worker.run_cli("status").out,
    )
    wait_for_value(
        lambda: first.run_cli("members", "-wan").out.count("alive"), 3, "consul 22225: the servers form the WAN pool"
    )
    assert not any("blocked by ACL" in it.read_log() for it in (first, second, third, worker)), (
        "consul 3054, 5196: no agent lacks a permission"
    )
    assert "no longer allowed" in first.run_cli("acl", "bootstrap").err, "consul 5109: nobody bootstraps a second time"

    logs = "".join(it.read_log() for it in (first, second, third))
    assert re.search(r"Admitted a node .* node=s2 role=server from=[0-9a-f:]+ ", logs), (
        "the leader logs each server that gets the CA's key"
    )
    assert '"REJECT_REQUEST"' in (got := worker.run_cli("config", "read", "-kind", "mesh", "-name", "mesh")).out, (
        f"init makes sidecars reject escaped slashes: {got.out + got.err}"
    )
    assert not any("keep_values" in open(path).read() for path in glob.glob(f"{first.config_dir}/*.hcl")), (
        "init keeps no old values of keys"
    )

    reused = create_ipv6_machine(4, "reused", {"datacenter": "old"})
    assert reused.set_up("join", for_clients).returncode == 1, "a file that names another datacenter stops a join"
    reused.configure({"client_addr": reused.address}, name="server")
    got = reused.set_up("join", for_clients)
    assert got.returncode == 0, "the join works after the file is corrected"

    for command in (
        "members",
        "members -detailed",
        "catalog nodes",
        "catalog services -tags",
        "operator raft list-peers",
        "intention list",
        "peering list",
        "session list",
        "locks",
        "health",
        "history",
        "acl token list",
        "acl role list",
        "acl auth-method list",
        "acl binding-rule list",
        "catalog nodes -service=none",
    ):
        assert parse_output(got := worker.run_cli(*command.split(), "-format=json")) is not None, (
            f"consul 5904, 7141, serf 97: {command} prints JSON: {got.out + got.err}"
        )
    got = worker.run_cli("health", env={"CONSUL_HTTP_TOKEN": ""})
    assert got.returncode != 0, "health does not pass for a token that may read no check"
    assert worker.run_cli("health", "unknown").returncode != 0, "health does not pass for a service without instances"

    worker.stop()
    assert worker.run_cli("status").returncode == 1, (
        "etcd 8295, 4740: an agent that is down has an exit code of its own"
    )
    worker.start()
    assert worker.run_cli("kv", "put", "a").returncode == 0, "consul 7511: a client agent that has left joins again"
    third.kill()
    assert any(
        it["Kind"] == "server-down" and "s3" in it["Problem"]
        for it in parse_output(worker.run_cli("status", "-format=json"))["Findings"]
    ), "etcd 9531: JSON names a server that is down"
    second.kill()
    wait_for_value(
        lambda: first.run_cli("status").returncode,
        3,
        "etcd 3624: without a quorum the exit code is that of a critical finding",
    )
    first.kill()
    first.start(wait=False)
    recovery = re.search(r'agent_recovery = "(.+)"', open(f"{first.config_dir}/praetor-secrets.hcl").read())[1]
    wait_for_value(
        lambda: first.run_cli("status", "-token", recovery).returncode,
        3,
        "the recovery token works at a server that has started alone",
    )
