"""With enable_tag_override, tags changed in the catalog (by Redis Sentinel, Patroni, ...) were put back as soon as a
check of the service changed its state.

Expected: the tags in the catalog stay, whatever the agent syncs; without the option they are put back.

https://github.com/hashicorp/consul/issues/2174 (open)
https://github.com/hashicorp/consul/issues/1572
https://github.com/hashicorp/consul/issues/13578 (open)
"""

import time

from harness.waiting import wait_until


def test_tag_override_survives_a_check_sync(agent):
    agent.put(
        "/v1/agent/service/register",
        {"Name": "redis", "Port": 6379, "Tags": ["slave"], "EnableTagOverride": True, "Check": {"TTL": "1h"}},
    )

    def read_tags():
        return agent.get("/v1/catalog/service/redis").json[0]["ServiceTags"]

    wait_until(lambda: agent.get("/v1/catalog/service/redis").json, "the service reaches the catalog")
    agent.put(
        "/v1/catalog/register",
        {
            "Node": "n0",
            "Address": agent.address,
            "SkipNodeUpdate": True,
            "Service": {"ID": "redis", "Service": "redis", "Port": 6379, "Tags": ["master"], "EnableTagOverride": True},
        },
    )
    assert read_tags() == ["master"], "the catalog has the new tags"
    for state in ("pass", "fail", "pass"):
        agent.put(f"/v1/agent/check/{state}/service:redis")
        wanted = {"pass": "passing", "fail": "critical"}[state]
        wait_until(
            lambda: agent.get("/v1/health/checks/redis").json[0]["Status"] == wanted,
            f"the catalog shows the check as {wanted}",
        )
        assert read_tags() == ["master"], f"the tags stay when the check becomes {wanted}"
    agent.put(
        "/v1/agent/check/register",
        {"ID": "more", "Name": "more", "ServiceID": "redis", "TTL": "1h", "Status": "passing"},
    )
    wait_until(lambda: len(agent.get("/v1/health/checks/redis").json) == 2, "the second check reaches the catalog")
    assert read_tags() == ["master"], "the tags stay when another check is registered"
    agent.run_cli("reload")
    time.sleep(0.5)
    assert read_tags() == ["master"], "the tags stay after a reload"
    agent.stop()
    agent.start()
    time.sleep(1)
    assert read_tags() == ["master"], "the tags stay after a restart"
