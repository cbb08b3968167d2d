"""A service ID with a slash became a directory on disk and the agent did not start again.

Expected: IDs as clients make them are registered, put in and out of maintenance, kept over a restart, and
deregistered, escaped in the path once.

https://github.com/hashicorp/consul/issues/573
https://github.com/hashicorp/nomad/issues/4537
https://github.com/gliderlabs/registrator (ids host:name:port)
"""

from urllib.parse import quote

from harness.waiting import wait_until


def test_unusual_service_ids(agent):
    ids = [
        "example/test-service",
        "a..b",
        "host:web_1:80:udp",
        "_nomad-task-7jnn:=a",
        "with space",
        "ünï©ode",
        "100%",
        "a+b&c=d?e#f",
        "x" * 300,
        "UPPER",
        "upper",
    ]
    for service_id in ids:
        got = agent.put(
            "/v1/agent/service/register", {"ID": service_id, "Name": "web", "Port": 1, "Check": {"TTL": "1h"}}
        )
        assert got.status == 200, f"{service_id[:30]!r} is registered"
    agent.put("/v1/agent/service/maintenance/" + quote(ids[0], safe="") + "?enable=true")
    assert "_service_maintenance:example/test-service" in agent.get("/v1/agent/checks").json, (
        "maintenance mode accepts an escaped ID"
    )
    agent.kill()
    agent.start()
    assert sorted(agent.get("/v1/agent/services").json) == sorted(ids), "all services survive a restart"
    for service_id in ids:
        got = agent.put("/v1/agent/check/pass/" + quote("service:" + service_id, safe=""))
        one = agent.get("/v1/agent/service/" + quote(service_id, safe=""))
        gone = agent.put("/v1/agent/service/deregister/" + quote(service_id, safe=""))
        assert got.status == one.status == gone.status == 200, f"{service_id[:30]!r} is passed, read and deregistered"
    assert agent.get("/v1/agent/services").json == {}, "the agent has no service left"
    wait_until(lambda: agent.get("/v1/catalog/service/web").json == [], "the catalog has no instance left")
