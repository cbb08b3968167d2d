"""Faults and mistakes during a drain. The unit tests prove the same decisions without real processes."""

import os

import pytest

from harness.agents import Agent
from harness.clusters import list_raft_peers, start_client, start_cluster, start_server, wait_for_leader
from harness.faults import build_pin_rule, set_firewall
from harness.files import PROGRAMS
from harness.waiting import happens_within, run_in_background, wait_until
from regressions.drain.instances import (
    SHORT_WAIT,
    list_maintenance,
    list_passing,
    register,
    start_drain,
    wait_for_exit,
    wait_for_line,
    wait_for_passing,
)

pytestmark = pytest.mark.full(reason="each drain waits for several seconds")


@pytest.mark.parametrize("moment", ["admitted", "confirming"])
def test_two_drains_never_both_succeed_across_a_leader_change(moment):
    servers = start_cluster()
    leader = wait_for_leader(servers)
    first, second = (it for it in servers if it is not leader)
    register(first, "web")
    register(second, "web")
    flags = ("-service", "web", "-wait", "15s", "-timeout", "45s")

    drains = [start_drain(first, *flags)]
    wait_until(lambda: list_maintenance(first), "the first drain is admitted")
    leader.kill()
    if moment == "confirming":
        # This is the state after a new leader has admitted the second drain without knowing of the first one.
        second.manage("PUT", "/v1/agent/service/maintenance/web?enable=true&reason=drain:+admitted")
    drains.append(start_drain(second, *flags))

    assert sorted(map(wait_for_exit, drains)) in ([0, 1], [1, 1]), [it.read_log() for it in drains]
    wait_until(lambda: list_passing(first), "an instance is in service")


def test_instance_returns_when_the_other_one_dies(agent):
    register(agent, "a")
    register(agent, "b")
    drain = start_drain(agent, "-service", "a", "-wait", "10s", "-timeout", "20s")
    wait_for_line(drain, "has left service discovery")

    agent.manage("PUT", "/v1/agent/check/fail/service:b")

    assert wait_for_exit(drain) == 1 and "has returned to service" in drain.read_log()
    assert list_passing(agent) == ["n0/a"]


def test_agent_that_cannot_reach_the_servers_is_not_drained(agent):
    client = start_client(1)
    register(agent, "web")
    register(client, "web")
    set_firewall(f"ip saddr {client.address} tcp dport 8300 reject with tcp reset")

    assert wait_for_exit(start_drain(client, "-service", "web", "-timeout", "30s")) == 1
    assert not list_maintenance(client)


# PRAETOR_FROM names the executable of 1.0.0. The tests cannot install that executable themselves.
@pytest.mark.parametrize("old", ["consul", *(["leader", "follower"] if os.environ.get("PRAETOR_FROM") else [])])
def test_old_server_on_the_path_rejects_a_drain(old):
    binary = str(PROGRAMS / "consul/bin/consul") if old == "consul" else os.environ["PRAETOR_FROM"]
    server = Agent(binary=None if old == "follower" else binary)
    if old == "follower":
        follower = start_server(2, expect=0, binary=binary, wait=True)
        wait_until(lambda: len(list_raft_peers(follower)) == 2, "the old server is a Raft peer")
        set_firewall(build_pin_rule("127.2.0.2", follower, [server, follower]))
    client = start_client(1)
    register(server, "web")
    register(client, "web")

    result = client.run_cli("drain", "-service", "web")
    assert result.returncode == 1 and "Praetor 1." in result.err, result
    assert not list_maintenance(client)

    result = client.run_cli("top")
    assert result.returncode == 0 and "is not reporting: it runs Praetor 1.0 or Consul" in result.err, result


def test_maintenance_of_an_operator_stays(agent):
    register(agent, "a")
    register(agent, "b")
    agent.manage("PUT", "/v1/agent/service/maintenance/a?enable=true&reason=new+disk")

    assert agent.run_cli("drain", "-service", "a", *SHORT_WAIT).returncode == 0
    result = agent.run_cli("drain", "-end", "-service", "a")

    assert result.returncode == 1 and "new disk" in result.err
    assert list_maintenance(agent) == ["new disk"]


def test_next_run_finishes_an_interrupted_drain(agent):
    register(agent, "a")
    register(agent, "b")
    drain = start_drain(agent, "-service", "a", "-wait", "1m")
    wait_for_line(drain, "has left service discovery")
    drain.kill()

    for _ in range(2):
        assert agent.run_cli("drain", "-service", "a", *SHORT_WAIT).returncode == 0
        assert list_passing(agent) == ["n0/b"]
    for _ in range(2):
        assert agent.run_cli("drain", "-end", "-service", "a").returncode == 0
        assert list_passing(agent) == ["n0/a", "n0/b"]


@pytest.mark.parametrize("leaves", [True, False])
def test_drained_node_stays_out_across_a_reboot(agent, leaves):
    client = start_client(1, config={"leave_on_terminate": leaves})
    register(client, "cron", name="cron", Port=1)
    assert client.run_cli("drain", "-except", "cron", *SHORT_WAIT).returncode == 0

    def watch():
        index = 0
        while not (response := agent.get(f"/v1/health/service/cron?passing&index={index}&wait=10s")).json:
            index = response.index

    def list_findings():
        findings = agent.manage("GET", "/v1/praetor/status")["Findings"]
        return [it for it in findings if "n1" in it["Problem"] and it["Kind"] != "port"]

    passed = run_in_background(watch)
    client.stop()
    down = [] if leaves else ["critical"]

    def read_membership():
        return [it["Status"] for it in agent.manage("GET", "/v1/health/node/n1") if it["CheckID"] == "serfHealth"]

    wait_until(lambda: read_membership() == down, "the catalog shows that the agent has stopped")
    (finding,) = list_findings()
    assert finding["Severity"] == "note" and "praetor drain -end" in finding["Remedy"], finding

    client.start()
    wait_until(lambda: agent.manage("GET", "/v1/health/service/cron"), "the service is in the catalog")
    wait_until(lambda: read_membership() == ["passing"], "the node is back")
    assert not happens_within(passed.done, seconds=2), "the service without a check is never passing"

    assert client.run_cli("drain", "-end").returncode == 0
    wait_for_passing(agent, "n1/cron", name="cron")
    wait_until(passed.done, "the watch notices a passing instance")
