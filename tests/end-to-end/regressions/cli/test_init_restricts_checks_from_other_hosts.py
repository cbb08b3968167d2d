"""After `init` and `join`, a service's token makes an agent open connections only if the request comes from the
agent's own host.
"""

import http.client
import json

from harness.hosts import run_ip
from harness.machines import Machine

ELSEWHERE = "192.0.2.9"


def test_init_restricts_checks_from_other_hosts():
    run_ip(f"address add {ELSEWHERE}/32 dev lo")

    server, worker = Machine(0, "s1"), Machine(1, "worker")
    _, for_clients = server.init()
    got = worker.set_up("join", for_clients)
    assert got.returncode == 0, "a client agent joins"
    worker.start()

    token = server.create_token('service "blog" { policy = "write" }')["SecretID"]
    service = json.dumps({"Name": "blog", "Check": {"TCP": "127.0.0.1:22", "Interval": "1m"}})
    for agent in (server, worker):
        for source, status in ((ELSEWHERE, 403), ("127.0.0.1", 200)):
            connection = http.client.HTTPConnection(agent.address, 8500, source_address=(source, 0))
            connection.request("PUT", "/v1/agent/service/register", service, {"X-Consul-Token": token})
            got = connection.getresponse()
            assert got.status == status, (
                f"{agent.node} responds to a TCP check from {source} with status {status}: {got.read()}"
            )
