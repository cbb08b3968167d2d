"""A sidecar starts with its service's token, and a check changes while the client agent leaves.

Expected: the agent logs no warning about ACLs, because the operator has nothing to repair.
"""

import contextlib
import re

from harness.machines import Machine
from harness.waiting import wait_until
from regressions.status.findings import MACHINE_CONFIG, start_single_server


def test_routine_start_and_stop_log_no_denial():
    agent = start_single_server()
    worker = Machine(1, "c1", MACHINE_CONFIG)
    worker.set_up("join", agent.join_tokens[1])
    worker.start()
    token = {"X-Consul-Token": agent.create_service_secret("api")}
    worker.put("/v1/agent/service/register", {"Name": "api", "Check": {"TTL": "1h"}}, headers=token)
    assert worker.get("/v1/agent/self", headers=token).status == 403, "a proxy's request for the gRPC port is denied"
    worker.get("/v1/agent/self")

    worker.popen.terminate()
    wait_until(lambda: not agent.manage("GET", "/v1/catalog/service/api"), "the leader removes the node")
    # On a slow host, the agent may have exited already.
    with contextlib.suppress(OSError):
        worker.put("/v1/agent/check/pass/service:api", headers=token)
    worker.popen.wait()

    assert "blocked by ACLs" not in worker.read_log(), "the agent stops syncing when it leaves"
    denials = re.findall("Request denied.*", worker.read_log())
    assert len(denials) == 1 and "anonymous" in denials[0], "only the anonymous request is logged"
