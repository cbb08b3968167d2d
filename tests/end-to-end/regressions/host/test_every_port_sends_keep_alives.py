"""Without TCP keep-alive, the connections of a host that has crashed count against that host's connection limit for
ever.

https://github.com/hashicorp/consul/issues/11030
"""

import re
import socket
import subprocess

from harness.agents import Agent
from harness.waiting import wait_until


def test_every_port_sends_keep_alives():
    def read_timers(port):
        return subprocess.run(
            ["ss", "-Htno", "state", "established", "src", f"{agent.address}:{port}"], capture_output=True, text=True
        ).stdout

    agent = Agent(config={"ports": {"grpc": 8502}})
    for name, port in {"HTTP": 8500, "gRPC": 8502, "DNS": 8600, "RPC": 8300, "gossip": 8301}.items():
        with socket.create_connection((agent.address, port)):
            wait_until(
                lambda: re.search(r"keepalive,\d+sec", read_timers(port)),
                f"the {name} port probes within a minute",
                show=lambda: read_timers(port),
            )
