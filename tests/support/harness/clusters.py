"""Clusters of servers and client agents, and what each agent knows about its cluster."""

import subprocess
from pathlib import Path

from harness.agents import CONNECTION_ERRORS, Agent
from harness.hosts import get_address
from harness.waiting import wait_until

# Raft and the LAN pool keep their default timeouts. With shorter ones, a busy host causes elections and failures.
SHORT_TIMEOUTS = {
    "gossip_wan": {"probe_interval": "1s", "probe_timeout": "500ms", "gossip_interval": "200ms", "suspicion_mult": 4},
    "performance": {"leave_drain_time": "1s"},
}


def start_cluster(count=3, first=0, **options):
    """Starts servers on the hosts from the number `first` on, and returns them when all are voters."""
    servers = [start_server(first + n, count, first, **options) for n in range(count)]
    for server in servers:
        server.wait_until_ready()
    wait_until(lambda: len(list_voters(servers[0])) == count, f"the cluster has {count} voters")
    return servers


def start_server(host, expect=3, join=0, wait=False, **options):
    """Starts a server that joins the host with the number `join`. With `expect=0`, the server never bootstraps."""
    role = ("-server", "-bootstrap-expect", str(expect)) if expect else ("-server",)
    return _start_member(host, join, role=role, wait=wait, **options)


def start_client(host, join=0, **options):
    """Starts a client agent that joins the host with the number `join`."""
    return _start_member(host, join, role=(), **options)


def _start_member(host, join, dc="dc1", config=None, **options):
    flags = ("-datacenter", dc, "-retry-join", get_address(join), "-retry-interval", "1s")
    return Agent(*flags, host=host, config={**SHORT_TIMEOUTS, **(config or {})}, **options)


def wait_for_leader(servers):
    """Returns the first running server that reports itself as the leader."""
    return wait_until(lambda: next(filter(_is_leader, servers), None), f"one of {servers} is the leader")


def _is_leader(server):
    return server.is_running() and server.try_get("/v1/status/leader") == f"{server.address}:8300"


def transfer_leadership(servers, target):
    node_id = Path(target.data_dir, "node-id").read_text().strip()

    def try_transfer():
        target.request("POST", f"/v1/operator/raft/transfer-leader?id={node_id}")
        return wait_for_leader(servers) is target

    wait_until(try_transfer, f"{target.node} becomes the leader")


def list_raft_peers(agent):
    """Returns the agent's own view of the Raft configuration. The list is empty if the request fails."""
    configuration = agent.try_get("/v1/operator/raft/configuration?stale", headers=agent.management_headers)
    return configuration["Servers"] if configuration else []


def list_voters(agent):
    """Returns the sorted addresses of the voters, without their ports."""
    return sorted(it["Address"].rsplit(":", 1)[0] for it in list_raft_peers(agent) if it["Voter"])


def read_members(agent, query=""):
    """Returns the Serf status of each member by its name: 1 is alive, 2 leaving, 3 left and 4 failed."""
    return {it["Name"]: it["Status"] for it in agent.manage("GET", "/v1/agent/members" + query)}


def try_write(agent, key="probe", timeout=3):
    """Returns whether the agent acknowledges a KV write within the timeout, in seconds."""
    try:
        return agent.put(f"/v1/kv/{key}", "x", timeout=timeout).status == 200
    except CONNECTION_ERRORS:
        return False


def list_server_connections(agent):
    """Returns the lines of ss(8) for the connections that an agent has opened to the servers' RPC port."""
    command = ["ss", "-Htn", "state", "established", f"src {agent.address} and dport = :8300"]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()
