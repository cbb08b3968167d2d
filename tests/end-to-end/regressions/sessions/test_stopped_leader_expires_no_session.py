"""The leader's process stands still for longer than a session's TTL, and then runs again.

Expected: a client agent goes on responding and registering, a session that is renewed keeps its lock, and the old
leader's timers end nothing.

https://github.com/etcd-io/etcd/issues/12528
https://github.com/hashicorp/consul/pull/912
https://github.com/hashicorp/consul/issues/795
https://github.com/hashicorp/consul/issues/8504
https://github.com/hashicorp/consul/issues/20424
"""

import pytest

from harness.clusters import start_client, start_cluster, try_write, wait_for_leader
from harness.waiting import run_in_background, wait_until


@pytest.mark.full(reason="it waits for twice a session's TTL")
def test_stopped_leader_expires_no_session():
    # Autopilot would deregister the failed server's node, and so end its sessions, as in Consul.
    servers = start_cluster(config={"autopilot": {"cleanup_dead_servers": False}})
    first = wait_for_leader(servers)
    other = next(it for it in servers if it is not first)
    agent = start_client(3)
    session = other.put("/v1/session/create", {"TTL": "10s", "Checks": []}).json["ID"]
    other.put(f"/v1/kv/lock?acquire={session}")
    unchecked = first.put("/v1/session/create", {"NodeChecks": []}).json["ID"]
    timer = agent.put("/v1/session/create", {"TTL": "10s", "Checks": []}).json["ID"]

    def renew():
        try:
            return other.put(f"/v1/session/renew/{session}", timeout=3).status == 200
        except OSError:
            return False

    first.freeze()
    registered = [
        run_in_background(lambda name=name: agent.put("/v1/agent/service/register", {"Name": name}))
        for name in ("a", "b")
    ]
    wait_until(
        lambda: set(agent.try_get("/v1/agent/services")) == {"a", "b"},
        "#8504: the client agent responds while its calls hang",
    )
    assert agent.try_get("/v1/agent/self"), "#8504: the client agent describes itself while its calls hang"
    wait_until(renew, "#912: the next leader renews the session")
    wait_until(
        lambda: renew() and {"a", "b"} <= set(other.try_get("/v1/catalog/services") or ()),
        "#795: both services reach the catalog",
        pause=1,
    )
    assert [it.result().status for it in registered] == [200, 200], "#795: both registrations succeed"
    # The session that nobody renews shows that the old leader's timers are due.
    wait_until(
        lambda: renew() and other.try_get(f"/v1/session/info/{timer}") == [],
        "a session that is not renewed expires",
        pause=1,
    )
    assert other.try_get(f"/v1/session/info/{unchecked}"), (
        "#20424: a session without checks outlasts the failure of its server"
    )
    first.resume()
    wait_until(lambda: renew() and try_write(first), "#12528: the old leader serves writes again")
    assert renew(), "#12528: the session can be renewed after the old leader is back"
    assert first.try_get("/v1/kv/lock")[0].get("Session") == session, (
        "#12528: the lock is held after the old leader is back"
    )
