"""The keys under `limits` have their effect in a running agent, from its start and after a reload
(tests/support/surface/core.tsv).
"""

import select
import socket
import time

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import wait_for_value, wait_until

RARE = 0.0001  # calls a second: no token is added while the test runs


def collect_statuses(agent, method):
    return {agent.request(method, "/v1/kv/k").status for _ in range(30)}


def test_limits_settings():
    server = Agent()
    server.put("/v1/kv/k", "v")
    client = Agent(
        role=(),
        host=1,
        wait=False,
        config={"retry_join": [server.address], "limits": {"rpc_rate": RARE, "rpc_max_burst": 5}},
    )
    wait_until(lambda: server.node in client.run_cli("members").out, "the client agent joins the server")
    assert 429 in collect_statuses(client, "GET"), "limits.rpc_rate and limits.rpc_max_burst reject a client's calls"
    client.configure({"retry_join": [server.address], "limits": {"rpc_client_timeout": "1s"}})
    client.put("/v1/agent/reload")
    wait_until(lambda: collect_statuses(client, "GET") == {200}, "a reload removes the rate")
    server.freeze()
    wait_until(lambda: open(f"/proc/{server.pid}/stat").read().split()[2] == "T", "the server is frozen")
    response = client.put("/v1/kv/k", "v")
    assert response.status == 500 and "deadline" in response.text, (
        "limits.rpc_client_timeout ends a call that gets no response"
    )
    client.kill()
    server.kill()

    server = Agent(host=2, config={"limits": {"request_limits": {"mode": "enforcing", "write_rate": RARE}}})
    assert 503 in collect_statuses(server, "PUT"), "limits.request_limits.write_rate rejects writes"
    server.configure({"limits": {"request_limits": {"mode": "enforcing", "read_rate": RARE}}})
    server.put("/v1/agent/reload")
    assert collect_statuses(server, "PUT") == {200} and collect_statuses(server, "GET") & {429, 503}, (
        "after a reload limits.request_limits.read_rate rejects reads only"
    )
    server.kill()

    server = Agent(config={"limits": {"rpc_max_conns_per_client": 2, "rpc_handshake_timeout": "1h"}})
    silent = [socket.create_connection((server.address, 8300), source_address=(get_address(1), 0)) for _ in range(5)]

    def count_closed():
        return len(select.select(silent, [], [], 0)[0])

    wait_for_value(count_closed, 3, "limits.rpc_max_conns_per_client closes the connections above it")
    time.sleep(6)  # The default timeout is 5 s; a slow host can only hide that it applies.
    assert count_closed() == 3, "limits.rpc_handshake_timeout keeps the others open"
