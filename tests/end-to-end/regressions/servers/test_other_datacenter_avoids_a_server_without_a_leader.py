"""One of the three servers of dc2 is cut off from the other two. dc2 keeps its quorum, and dc1 reaches all three.

Expected: soon after that server has lost its leader, at most one more request from dc1 fails. Reads, writes and the
failover of prepared queries use the healthy servers.
"""

import time

import pytest

from harness.agents import Agent
from harness.clusters import read_members, start_cluster, wait_for_leader
from harness.faults import build_cut_rules, set_firewall
from harness.waiting import wait_for_value, wait_until

# The other datacenter may take this long to notice the fault, without any request that could reveal it.
NOTICE_SECONDS = 5


def list_failures(agent):
    """Sends each kind of request more often than the other datacenter has servers."""
    reads = [agent.get("/v1/kv/k?dc=dc2") for _ in range(4)]
    writes = [agent.put("/v1/kv/k?dc=dc2", "v") for _ in range(4)]
    queries = [agent.get("/v1/query/web/execute") for _ in range(4)]
    failed_queries = [it for it in queries if it.status != 200 or not it.json["Nodes"]]
    return [it for it in reads + writes if it.status != 200] + failed_queries


@pytest.mark.full(reason="it needs nftables, and waits for an election timeout")
def test_other_datacenter_avoids_a_server_without_a_leader():
    home = Agent(host=9)
    servers = start_cluster(dc="dc2", config={"retry_join_wan": [home.address], "gossip_wan": {}})
    wait_until(lambda: len(read_members(home, "?wan=1")) == 4, "dc1 knows all servers of dc2")
    leader = wait_for_leader(servers)
    leader.manage("PUT", "/v1/kv/k", "v")
    leader.manage("PUT", "/v1/catalog/register", {"Node": "n", "Address": "192.0.2.1", "Service": {"Service": "web"}})
    query = {"Name": "web", "Service": {"Service": "web", "Failover": {"Datacenters": ["dc2"]}}}
    home.manage("POST", "/v1/query", query)
    wait_for_value(lambda: list_failures(home), [], "all requests succeed before the fault")

    faulty = next(it for it in servers if it is not leader)
    set_firewall(*build_cut_rules(faulty, [it for it in servers if it is not faulty]))
    wait_for_value(lambda: faulty.try_get("/v1/status/leader"), "", "the server that is cut off loses its leader")
    time.sleep(NOTICE_SECONDS)
    assert leader.put("/v1/kv/k", "v").status == 200, "dc2 still accepts writes"
    failures = list_failures(home)
    assert len(failures) <= 1, f"at most one of 12 requests from dc1 fails: {failures}"
