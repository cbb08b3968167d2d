"""A member of the gossip pool, which needs no certificate, repeats the node ID of each server; another one announces
a new server and relays its port to a real follower.

Expected: the real servers keep their leader and take writes, and the relay never gets a vote.
"""

import socket
import subprocess
import time

import pytest

from harness.clusters import list_raft_peers, list_voters, read_members, start_cluster, try_write, wait_for_leader
from harness.hosts import get_address
from harness.waiting import run_in_background, wait_until


def copy(source, target):
    while data := source.recv(65536):
        target.sendall(data)
    target.close()


@pytest.mark.full(reason="it starts three servers and four members of Serf, and waits for several rounds of autopilot")
def test_gossip_member_cannot_pose_as_a_server():
    servers = start_cluster(config={"autopilot": {"server_stabilization_time": "1s"}})
    leader = wait_for_leader(servers)
    follower = next(it for it in servers if it is not leader)

    def pose(host, node_id):
        tags = {"role": "consul", "dc": "dc1", "id": node_id, "port": "8300", "build": "0.8.0"}
        subprocess.Popen(
            [
                "serf",
                "agent",
                "-node",
                f"a{host}",
                "-bind",
                f"{get_address(host)}:8301",
                "-rpc-addr",
                f"{get_address(host)}:7373",
                "-join",
                f"{leader.address}:8301",
                *(f"-tag={key}={value}" for key, value in tags.items()),
            ],
            stdout=subprocess.DEVNULL,
        )
        wait_until(lambda: read_members(leader).get(f"a{host}") == 1, f"a{host} is a member")

    def relay(listener):
        while True:
            caller, callee = listener.accept()[0], socket.create_connection((follower.address, 8300))
            run_in_background(lambda ends=(caller, callee): copy(*ends))
            run_in_background(lambda ends=(callee, caller): copy(*ends))

    for n, peer in enumerate(list_raft_peers(leader)):
        pose(10 + n, peer["ID"])
    for server in servers:
        wait_until(lambda: try_write(server), f"{server.node} accepts a write while another member has its node ID")
    assert sorted(it["Node"] for it in list_raft_peers(leader)) == ["n0", "n1", "n2"], (
        f"the Raft configuration has only the real servers: {list_raft_peers(leader)}"
    )

    run_in_background(lambda port=socket.create_server((get_address(20), 8300)): relay(port))
    pose(20, "00000000-0000-4000-8000-000000000020")
    wait_until(
        lambda: "at that address has the ID" in leader.read_log(),
        "the leader logs that another server responds at the relay's address",
    )
    # Three rounds of autopilot, of which one would be enough for a vote. Nothing marks their end.
    time.sleep(6)
    assert list_voters(leader) == sorted(it.address for it in servers), (
        f"the relay has no vote: {list_raft_peers(leader)}"
    )
