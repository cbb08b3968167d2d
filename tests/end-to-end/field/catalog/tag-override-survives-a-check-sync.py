"""https://github.com/hashicorp/consul/issues/2174 (open) , https://github.com/hashicorp/consul/issues/1572 , https://github.com/hashicorp/consul/issues/13578 (open)
With enable_tag_override, tags changed in the catalog (by Redis Sentinel, Patroni, ...) were put back as soon as a check of the service changed its state. Expected:
the tags in the catalog stay, whatever the agent syncs; without the option they are put back.
"""

from field import *

a = Agent()
a.put(
    "/v1/agent/service/register",
    {"Name": "redis", "Port": 6379, "Tags": ["slave"], "EnableTagOverride": True, "Check": {"TTL": "1h"}},
)
tags = lambda: a.get("/v1/catalog/service/redis").json[0]["ServiceTags"]
until(lambda: a.get("/v1/catalog/service/redis").json)
a.put(
    "/v1/catalog/register",
    {
        "Node": "n0",
        "Address": a.host,
        "SkipNodeUpdate": True,
        "Service": {"ID": "redis", "Service": "redis", "Port": 6379, "Tags": ["master"], "EnableTagOverride": True},
    },
)
check(tags() == ["master"], "the catalog has the new tags")
for state in ("pass", "fail", "pass"):
    a.put(f"/v1/agent/check/{state}/service:redis")
    wanted = {"pass": "passing", "fail": "critical"}[state]
    until(lambda: a.get("/v1/health/checks/redis").json[0]["Status"] == wanted)
    check(tags() == ["master"], f"they stay when the check goes {wanted}", tags())
a.put(
    "/v1/agent/check/register", {"ID": "more", "Name": "more", "ServiceID": "redis", "TTL": "1h", "Status": "passing"}
)
until(lambda: len(a.get("/v1/health/checks/redis").json) == 2)
check(tags() == ["master"], "and when another check comes", tags())
a.cli("reload")
time.sleep(0.5)
check(tags() == ["master"], "and after a reload", tags())
a.stop()
a.start()
time.sleep(1)
check(tags() == ["master"], "and after a restart", tags())
done()
