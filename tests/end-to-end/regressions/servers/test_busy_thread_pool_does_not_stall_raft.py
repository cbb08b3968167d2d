"""Bug: requests that filled the thread pool of the leader cost it its lease.

Three servers with TLS have one thread in their pools. A reload from a named pipe blocks it, on all of them, for
longer than any timeout of Raft.
"""

import os
import signal

import pytest

from harness.machines import Machine
from harness.waiting import wait_until

ONE_THREAD = dict(DOTNET_ThreadPool_ForceMinWorkerThreads="1", DOTNET_ThreadPool_ForceMaxWorkerThreads="1")
BLOCKED_SECONDS = 11


def block(agent):
    """Returns when the agent has opened the pipe. It reads until the result is closed."""
    os.mkfifo(f"{agent.config_dir}/pipe.hcl")
    agent.popen.send_signal(signal.SIGHUP)
    pipe = open(f"{agent.config_dir}/pipe.hcl", "w")
    os.remove(pipe.name)
    return pipe


def test_busy_thread_pool_does_not_stall_raft():
    servers = [Machine(n, f"n{n}", env=ONE_THREAD) for n in range(3)]
    token = servers[0].init()[0]
    for it in servers[1:]:
        it.set_up("join", token)
        it.start()
    wait_until(
        lambda: sum(it["Voter"] for it in servers[0].manage("GET", "/v1/operator/raft/configuration")["Servers"]) == 3,
        "the cluster has three voters",
    )

    def read_terms():
        return [it.manage("GET", "/v1/agent/self")["Stats"]["raft"]["term"] for it in servers]

    before = read_terms()
    pipes = [block(it) for it in servers]
    # The timeout shows that the pool is blocked.
    with pytest.raises(TimeoutError):
        servers[0].get("/v1/status/leader", timeout=BLOCKED_SECONDS)
    for pipe in pipes:
        pipe.close()
    assert servers[1].put("/v1/kv/after", "x", headers=servers[1].management_headers).status == 200, "writes go on"
    assert read_terms() == before, "there was no election"
