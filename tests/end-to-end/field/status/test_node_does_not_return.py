"""A node with one of two instances stops. No check fails, and the service is not lost.

Expected: `status` has a note until the node returns or an operator dismisses the note.
"""

import pytest

from field.status.findings import MACHINE_CONFIG, start_single_server, wait_for_status, wait_until_cleared
from harness.machines import Machine
from harness.waiting import wait_until


@pytest.mark.full(reason="a client agent leaves twice")
def test_node_does_not_return():
    server = start_single_server()
    worker = Machine(1, "c1", MACHINE_CONFIG)
    worker.set_up("join", server.join_tokens[1])
    worker.start()
    for agent in (worker, server):
        agent.manage("PUT", "/v1/agent/service/register", {"Name": "api", "Port": 80})
    note = r"NOTE +The node c1 left at 20.*instances of api\n.*praetor status -dismiss c1"

    worker.stop()
    wait_for_status(server, 2, note, "the node is named with its services")
    worker.start()
    wait_until_cleared(server, "node-left", "the note disappears when the node returns")

    wait_until(lambda: len(server.manage("GET", "/v1/catalog/service/api")) == 2, "the instance is back")
    worker.stop()
    wait_for_status(server, 2, note, "the node is named again")
    got = server.run_cli("status", "-dismiss", "c1")
    assert got.returncode == 0, "the note can be dismissed"
    wait_until_cleared(server, "node-left", "the note disappears after the dismissal")
