"""Clients killed in the middle of a blocking query left their descriptors and goroutines until the wait ended (up to
ten minutes), and kept counting against http_max_conns_per_client, so that the next client got 429.

Expected: all free within seconds, a new client is served.

https://github.com/hashicorp/consul/issues/9647 (open)
https://github.com/hashicorp/consul/issues/15010 (open)
"""

import os
import socket
import struct

from harness.agents import Agent
from harness.waiting import wait_until


def test_killed_clients_free_their_connections():
    agent = Agent(config={"limits": {"http_max_conns_per_client": 120}})

    def count_descriptors():
        return len(os.listdir(f"/proc/{agent.pid}/fd"))

    before = count_descriptors()
    for how in ("reset", "closed"):
        sockets = []
        for i in range(100):
            connection = socket.create_connection((agent.address, 8500))
            connection.sendall("GET /v1/kv/nokey?index=1000000&wait=10m HTTP/1.1\r\nHost: x\r\n\r\n".encode())
            sockets.append(connection)
        wait_until(lambda: count_descriptors() > before + 95, "the agent accepts the connections")
        during = count_descriptors()
        for connection in sockets:
            if how == "reset":
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            connection.close()
        assert during > before + 90, f"100 clients wait ({during} descriptors, {before} before)"
        wait_until(
            lambda: count_descriptors() < before + 10,
            f"the agent frees the descriptors of {how} connections",
            show=count_descriptors,
        )
        codes = [agent.get("/v1/status/leader").status for _ in range(30)]
        assert codes == [200] * 30, f"{how}: the next client is served"
