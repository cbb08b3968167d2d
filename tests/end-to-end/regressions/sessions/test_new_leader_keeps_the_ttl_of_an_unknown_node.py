"""A host with a session is lost while the only server is down, so the next leader has never seen that host fail.

Expected: the node becomes critical, and a session that has a TTL and no health check lasts.
"""

import pytest

from harness.clusters import start_client, start_server, try_write
from harness.waiting import wait_until


@pytest.mark.full(reason="the leader looks for unknown nodes after a minute")
def test_new_leader_keeps_the_ttl_of_an_unknown_node():
    server = start_server(0, expect=1, wait=True)
    agent = start_client(1)
    wait_until(lambda: try_write(agent), "the client agent writes")
    node = agent.get("/v1/agent/self").json["Config"]["NodeName"]

    def list_statuses():
        return [it["Status"] for it in server.get(f"/v1/health/node/{node}").json]

    wait_until(lambda: list_statuses() == ["passing"], "the node is registered")
    session = agent.put("/v1/session/create", {"TTL": "600s", "Checks": [], "NodeChecks": []}).json["ID"]
    server.kill()
    agent.kill()
    server.start()
    wait_until(lambda: try_write(server), "the server leads again")

    wait_until(lambda: list_statuses() != ["passing"], "the leader notices the unknown node", seconds=120)
    assert list_statuses() == ["critical"]
    assert server.get(f"/v1/session/info/{session}").json, "the session lasts"
