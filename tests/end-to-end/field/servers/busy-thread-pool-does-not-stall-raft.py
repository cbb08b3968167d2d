"""Bug: requests that filled the thread pool of the leader cost it its lease.

Three servers with TLS have one thread in their pools. A reload from a named pipe blocks it, on all of them, for longer than any timeout of Raft.
"""

from machines import *

ONE_THREAD = dict(DOTNET_ThreadPool_ForceMinWorkerThreads="1", DOTNET_ThreadPool_ForceMaxWorkerThreads="1")
BLOCKED_SECONDS = 11

servers = [Machine(n, f"n{n}", env=ONE_THREAD) for n in range(3)]
token = servers[0].init()[0]
for it in servers[1:]:
    it.set_up("join", token)
    it.start()
check(
    until(
        lambda: sum(it["Voter"] for it in servers[0].manage("GET", "/v1/operator/raft/configuration")["Servers"]) == 3
    ),
    "three vote",
)


def terms():
    return [it.manage("GET", "/v1/agent/self")["Stats"]["raft"]["term"] for it in servers]


def block(agent):
    """Returns when the agent has opened the pipe. It reads until the result is closed."""
    os.mkfifo(f"{agent.files}/pipe.hcl")
    agent.process.send_signal(signal.SIGHUP)
    pipe = open(f"{agent.files}/pipe.hcl", "w")
    os.remove(pipe.name)
    return pipe


before = terms()
pipes = [block(it) for it in servers]
try:
    check(False, "the pool is blocked", servers[0].get("/v1/status/leader", timeout=BLOCKED_SECONDS))
except TimeoutError:
    pass
for pipe in pipes:
    pipe.close()
check(servers[1].put("/v1/kv/after", "x", headers=ROOT).status == 200, "writes go on")
check(terms() == before, "there was no election", (before, terms()))
done()
