"""A client agent's server hangs. Expected: callers that give up early are served by another server, and a waiting health query gets news again, both
before the connection breaks after 40 s or more. The log names the lost server and no election.
"""

# full: it waits for gossip to give a server up.
from cluster import *

servers = group(config={"autopilot": {"cleanup_dead_servers": False}})
agent = client(3)
until(lambda: ask(agent, "/v1/agent/self")["Stats"]["consul"]["known_servers"] == "3")


def register(via, status):
    return via.put(
        "/v1/catalog/register",
        {
            "Node": "n",
            "Address": "10.0.0.9",
            "Service": {"Service": "web"},
            "Check": {"Name": "c", "ServiceID": "web", "Status": status},
        },
    )


register(agent, "passing")
index = agent.get("/v1/health/service/web?index=1").index
waiting = background(lambda: agent.get(f"/v1/health/service/web?index={index}&wait=35s"))
used = max(servers, key=lambda it: "".join(connections(agent)).count(f"{it.host}:8300"))
other = next(it for it in servers if it is not used)
transfer_leader(servers, other)
used.process.send_signal(signal.SIGSTOP)
under_way = background(lambda: agent.put("/v1/kv/k", "x"))
check(any(writes(agent) for _ in range(8)), "callers that give up after 3 s are served")
register(other, "critical")
check("critical" in waiting().text, "the waiting query gets the change")
check(
    f"lost contact with server {used.node} " in under_way().text,
    "a write that was under way names the server",
    under_way(),
)
check("leadership" not in agent.output(), "the log speaks of no election")
used.process.send_signal(signal.SIGCONT)
check(until(lambda: "Refuting" in used.output()), "the server refutes its death")
check(f"(from: {used.node})" not in used.output(), "and does not name itself as the accuser")
done()
