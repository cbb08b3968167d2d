"""On a host with several addresses, RPC and Raft connections came from another address than -bind, and firewalls
dropped them.

https://github.com/hashicorp/consul/issues/2822
https://github.com/hashicorp/consul/pull/2998
"""

import subprocess

from harness.clusters import start_client, start_cluster


def test_connections_come_from_the_bind_address():
    servers = start_cluster(2)
    agent = start_client(2)
    agent.put("/v1/kv/k", "v")
    agent.get("/v1/health/service/consul?index=1")
    lines = subprocess.run(
        ["ss", "-Htnp", "state", "established", "dport = :8300"], capture_output=True, text=True
    ).stdout.splitlines()
    for it in (*servers, agent):
        sources = {line.split()[2].split(":")[0] for line in lines if f"pid={it.pid}," in line}
        assert sources <= {it.address}, f"{it.node} connects from {it.address}"
