"""A client agent's server hangs.

Expected: clients that give up early are served by another server, and a waiting health query gets news again, both
before the connection breaks after 40 s or more. The log names the lost server and no election.
"""

import pytest

from harness.clusters import list_server_connections, start_client, start_cluster, transfer_leadership, try_write
from harness.waiting import run_in_background, wait_until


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


@pytest.mark.full(reason="it waits for gossip to give a server up")
def test_client_agent_leaves_a_silent_server():
    servers = start_cluster(config={"autopilot": {"cleanup_dead_servers": False}})
    agent = start_client(3)
    wait_until(
        lambda: agent.try_get("/v1/agent/self")["Stats"]["consul"]["known_servers"] == "3",
        "the client agent knows three servers",
    )

    register(agent, "passing")
    index = agent.get("/v1/health/service/web?index=1").index
    waiting = run_in_background(lambda: agent.get(f"/v1/health/service/web?index={index}&wait=35s"))
    used = max(servers, key=lambda it: "".join(list_server_connections(agent)).count(f"{it.address}:8300"))
    other = next(it for it in servers if it is not used)
    transfer_leadership(servers, other)
    used.freeze()
    under_way = run_in_background(lambda: agent.put("/v1/kv/k", "x"))
    assert any(try_write(agent) for _ in range(8)), "clients that give up after 3 s are served"
    register(other, "critical")
    assert "critical" in waiting.result().text, "the waiting query gets the change"
    assert f"lost contact with server {used.node} " in under_way.result().text, (
        "a write that was under way names the server"
    )
    assert "leadership" not in agent.read_log(), "the log speaks of no election"
    used.resume()
    wait_until(lambda: "Refuting" in used.read_log(), "the server refutes its death")
    assert f"(from: {used.node})" not in used.read_log(), "the server does not name itself as the accuser"
