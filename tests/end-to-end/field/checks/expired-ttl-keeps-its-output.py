"""https://github.com/hashicorp/consul/issues/5389 (open) , https://github.com/hashicorp/consul/issues/1784 , https://github.com/hashicorp/consul/issues/6231
What a service reports with a critical state was lost; when a TTL ran out, so was the last output. Expected: both are shown, in the catalog at once when the state changed; a long
output and odd bytes are cut, never an error; an expired check that reports again is well again.
"""

from field import *

a = Agent()
register = lambda ttl: a.put("/v1/agent/service/register", {"Name": "web", "Port": 1, "Check": {"TTL": ttl}})
register("1h")
shown = lambda: a.get("/v1/health/checks/web").json[0]
a.put("/v1/agent/check/pass/service:web")
until(lambda: shown()["Status"] == "passing")
a.put("/v1/agent/check/update/service:web", {"Status": "critical", "Output": "out of disk"})
check(
    until(lambda: (shown()["Status"], shown()["Output"]) == ("critical", "out of disk")),
    "a critical report comes with its output",
    shown(),
)
a.put("/v1/agent/check/pass/service:web?note=last%20words")
until(lambda: shown()["Status"] == "passing")
register("1s")
a.put("/v1/agent/check/pass/service:web?note=last%20words")
check(
    until(
        lambda: (
            shown()["Status"] == "critical" and "last words" in shown()["Output"] and "TTL expired" in shown()["Output"]
        )
    ),
    "an expired one shows the last output",
    shown(),
)
register("1h")
long = "é€😀" * 5000
got = a.put(
    "/v1/agent/check/update/service:web", json.dumps({"Status": "passing", "Output": long}, ensure_ascii=False).encode()
)
found = a.get("/v1/agent/checks").json["service:web"]["Output"]
check(
    got.status == 200 and found[:100] == long[:100] and "captured 4096 of" in found and "\ufffd\ufffd" not in found,
    "a long output is cut",
    (got, found[-80:]),
)
check(until(lambda: shown()["Status"] == "passing"), "one that reports again is well again", shown()["Status"])
done()
