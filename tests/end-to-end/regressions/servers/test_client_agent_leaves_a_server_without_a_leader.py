"""One server of three is alive in gossip and responds with "No cluster leader", while the others work.

Expected: a client agent that was using that server moves to another one, and no request fails.

https://github.com/hashicorp/consul/issues/1791
https://github.com/hashicorp/consul/issues/10733
"""

import subprocess

import pytest

from harness.clusters import start_client, start_cluster, transfer_leadership
from harness.faults import drop_packets
from harness.hosts import run_ip
from harness.waiting import wait_until


@pytest.mark.full(reason="it starts several agents, and waits for gossip or elections")
def test_client_agent_leaves_a_server_without_a_leader():
    servers = start_cluster(config={"autopilot": {"cleanup_dead_servers": False}})
    agent = start_client(3)
    wait_until(
        lambda: agent.try_get("/v1/agent/self")["Stats"]["consul"]["known_servers"] == "3",
        "the client agent knows three servers",
    )
    agent.put("/v1/kv/k", "v")
    ends = subprocess.run(
        ["ss", "-Htnp", "state", "established", "dport = :8300"], capture_output=True, text=True
    ).stdout.splitlines()
    ends = [line.split()[2:4] for line in ends if f"pid={agent.pid}," in line]
    used = next(it for it in servers if it.address + ":8300" == ends[0][1])
    others = [it for it in servers if it is not used]
    transfer_leadership(servers, others[0])
    # Only the client agent still reaches its port 8300.
    for own, _ in ends:
        run_ip(f"rule add pref 5 ipproto tcp sport {own.split(':')[1]} lookup local")
    drop_packets(f"to {used.address} ipproto tcp dport 8300")
    wait_until(
        lambda: used.try_get("/v1/status/leader") == "" and others[0].put("/v1/kv/k", "w").status == 200,
        "one server has no leader, two work",
    )
    got = [agent.put("/v1/kv/k", "x") for _ in range(3)]
    assert all(it.status == 200 for it in got), f"#1791: writes through the client agent succeed: {got}"
