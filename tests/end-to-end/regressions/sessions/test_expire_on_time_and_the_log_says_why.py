"""Expected: sessions outlast a restart of their agent and of the only server. One that ends frees its locks and
wakes who waits for their prefix. The server's log says why a session ended that its owner did not destroy.

https://github.com/hashicorp/consul/issues/390
https://github.com/hashicorp/consul/issues/5205
https://github.com/hashicorp/consul/issues/1485
https://github.com/hashicorp/consul/issues/21518
"""

import signal

import pytest

from harness.clusters import start_client, start_server, try_write
from harness.waiting import run_in_background, wait_until


@pytest.mark.full(reason="it waits for a session's TTL")
def test_expire_on_time_and_the_log_says_why():
    server = start_server(0, expect=1, wait=True)
    agent = start_client(1)

    def hold(key, **fields):
        session = agent.put("/v1/session/create", fields).json["ID"]
        agent.put(f"/v1/kv/locks/{key}?acquire={session}")
        return session

    def list_held_locks():
        return {it["Key"][6:] for it in server.try_get("/v1/kv/locks/?recurse") if it.get("Session")}

    agent.put("/v1/agent/check/register", {"Name": "disk", "TTL": "1h"})
    agent.put("/v1/agent/check/pass/disk")
    destroyed, unchecked, checked = (
        hold("destroyed", Checks=[]),
        hold("unchecked", Checks=[]),
        hold("checked", NodeChecks=["disk"]),
    )
    server.stop()
    server.start()
    wait_until(lambda: try_write(agent), "the client agent writes after the server's restart")
    assert list_held_locks() == {"destroyed", "unchecked", "checked"}, (
        "#1485: sessions outlast a restart of the only server"
    )

    index = agent.get("/v1/kv/locks/?recurse").index
    waiting = run_in_background(lambda: agent.get(f"/v1/kv/locks/?recurse&index={index}"))
    agent.put(f"/v1/session/destroy/{destroyed}")
    assert destroyed not in waiting.result().text and waiting.result().index > index, (
        "#5205: a blocking query for the prefix sees the free lock"
    )

    agent.kill()
    agent.start()
    wait_until(lambda: try_write(agent), "the restarted client agent writes")
    assert list_held_locks() == {"unchecked", "checked"}, "#21518: sessions outlast a restart of their agent"

    expired = hold("expired", TTL="10s", Checks=[])
    agent.put("/v1/agent/check/fail/disk")
    wait_until(lambda: list_held_locks() == {"unchecked"}, "the failed check and the expired TTL release their locks")
    agent.stop(signal.SIGINT)
    wait_until(lambda: not list_held_locks(), "the agent's leave releases the last lock")
    for session, reason in (
        (checked, "check disk of node n1 is critical"),
        (expired, "TTL"),
        (unchecked, "node n1 was deregistered"),
    ):
        assert any(session in line and reason in line for line in server.read_log().splitlines()), (
            f"#390: the log gives the reason: {reason}"
        )
    server.stop()
    server.start()
    wait_until(lambda: try_write(server), "the restarted server accepts a write")
    assert server.read_log().count("Session invalidated") == 3, (
        "neither a session that was destroyed nor a restart adds a line"
    )
