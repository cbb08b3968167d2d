"""A node with one of two instances stops. No check fails, and the service is not lost.

Expected: `status` names the node until it returns or an operator dismisses the finding. After a minute, the finding
is a warning, unless the node was revoked.
"""

import pytest

from harness.machines import Machine
from harness.waiting import WAIT_SECONDS, wait_until
from regressions.status.findings import (
    MACHINE_CONFIG,
    read_findings,
    start_single_server,
    wait_for_status,
    wait_until_cleared,
)


@pytest.mark.full(reason="a client agent leaves twice, and stays away for a minute")
def test_node_does_not_return():
    def read_severity():
        return next(it["Severity"] for it in read_findings(server) if it["Kind"] == "node-left")

    server = start_single_server()
    worker = Machine(1, "c1", MACHINE_CONFIG)
    worker.set_up("join", server.join_tokens[1])
    worker.start()
    for agent in (worker, server):
        agent.manage("PUT", "/v1/agent/service/register", {"Name": "api", "Port": 80})
    note = r"The node c1 left at 20.*instances of api\n"

    worker.stop()
    wait_for_status(server, 2, note, "the node is named with its services")
    worker.start()
    wait_until_cleared(server, "node-left", "the note disappears when the node returns")

    wait_until(lambda: len(server.manage("GET", "/v1/catalog/service/api")) == 2, "the instance is back")
    worker.stop()
    wait_for_status(server, 2, note, "the node is named again")
    wait_until(
        lambda: read_severity() == "warning", "the absence becomes a warning", seconds=60 + WAIT_SECONDS, pause=1
    )
    assert server.run_cli("machine", "revoke", "c1").returncode == 0
    assert read_severity() == "note", "a revoked node is retired"
    got = server.run_cli("status", "-dismiss", "c1")
    assert got.returncode == 0, "the note can be dismissed"
    wait_until_cleared(server, "node-left", "the note disappears after the dismissal")
