"""Clusters with all security settings, and waits for the findings of `praetor status`."""

import re

from harness.clusters import SHORT_TIMEOUTS
from harness.machines import Machine
from harness.mesh import GRPC_PORT
from harness.waiting import wait_until

# A proxy connects to its agent without TLS.
MACHINE_CONFIG = {**SHORT_TIMEOUTS, **GRPC_PORT}


def start_healthy_cluster(clients):
    """Starts three servers and a number of client agents. Returns both lists when the status is green."""
    servers = [Machine(n, f"s{n + 1}", MACHINE_CONFIG) for n in range(3)]
    workers = [Machine(3 + n, f"c{n + 1}", MACHINE_CONFIG) for n in range(clients)]
    for_servers, for_clients = servers[0].init()
    for machine in servers[1:] + workers:
        result = machine.set_up("join", for_servers if machine in servers else for_clients)
        assert result.returncode == 0, f"{machine.node} joins: {result.err}"
        machine.start()
    wait_until_green(servers[0], "in the new cluster")
    return servers, workers


def start_single_server():
    """This is much faster than a cluster. The status always warns about the quorum, so use `wait_until_cleared`."""
    machine = Machine(0, "s1", MACHINE_CONFIG)
    machine.init()
    return machine


def wait_until_cleared(agent, kind, what):
    """Waits until `status` has examined everything, and has no finding of a kind."""

    def read_kinds():
        return {it["Kind"] for it in agent.manage("GET", "/v1/praetor/status")["Findings"]}

    wait_until(lambda: not {kind, "not-examined"} & read_kinds(), what, pause=0.5, show=read_kinds)


def wait_until_green(agent, situation):
    wait_for_status(agent, 0, "", f"status exits with 0 ({situation})")


def wait_for_status(agent, code, pattern, what):
    """Waits until `status` exits with the code, and prints something that matches the pattern."""

    def matches():
        result = agent.run_cli("status")
        return result.returncode == code and re.search(pattern, result.out, re.S)

    wait_until(matches, what, pause=0.5, show=lambda: agent.run_cli("status").out)


def read_findings(agent, headers=None):
    return agent.get("/v1/praetor/findings", headers=headers or agent.management_headers).json
