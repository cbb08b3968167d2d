"""https://github.com/hashicorp/consul/issues/11030
Without TCP keep-alive, the connections of a host that has crashed count against that host's connection limit for ever.
"""

import socket
from field import *


def timers(port):
    return subprocess.run(
        ["ss", "-Htno", "state", "established", "src", f"{agent.host}:{port}"], capture_output=True, text=True
    ).stdout


agent = Agent(config={"ports": {"grpc": 8502}})
for name, port in {"HTTP": 8500, "gRPC": 8502, "DNS": 8600, "RPC": 8300, "gossip": 8301}.items():
    with socket.create_connection((agent.host, port)):
        check(
            until(lambda: re.search(r"keepalive,\d+sec", timers(port))),
            f"the {name} port probes within a minute",
            timers(port),
        )
done()
