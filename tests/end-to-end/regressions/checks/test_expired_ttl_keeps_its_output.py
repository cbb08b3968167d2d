"""What a service reports with a critical state was lost; when a TTL ran out, so was the last output.

Expected: both are shown, in the catalog at once when the state changed; a long output and odd bytes are cut, never
an error; an expired check that reports again is well again.

https://github.com/hashicorp/consul/issues/5389 (open)
https://github.com/hashicorp/consul/issues/1784
https://github.com/hashicorp/consul/issues/6231
"""

import json

from harness.waiting import wait_for_value, wait_until


def test_expired_ttl_keeps_its_output(agent):
    def register(ttl):
        return agent.put("/v1/agent/service/register", {"Name": "web", "Port": 1, "Check": {"TTL": ttl}})

    register("1h")

    def read_check():
        return agent.get("/v1/health/checks/web").json[0]

    agent.put("/v1/agent/check/pass/service:web")
    wait_until(lambda: read_check()["Status"] == "passing", "the check passes")
    agent.put("/v1/agent/check/update/service:web", {"Status": "critical", "Output": "out of disk"})
    wait_until(
        lambda: (read_check()["Status"], read_check()["Output"]) == ("critical", "out of disk"),
        "a critical report comes with its output",
        show=read_check,
    )
    agent.put("/v1/agent/check/pass/service:web?note=last%20words")
    wait_until(lambda: read_check()["Status"] == "passing", "the check passes again")
    register("1s")
    agent.put("/v1/agent/check/pass/service:web?note=last%20words")
    wait_until(
        lambda: (
            read_check()["Status"] == "critical"
            and "last words" in read_check()["Output"]
            and "TTL expired" in read_check()["Output"]
        ),
        "an expired check shows its last output",
        show=read_check,
    )
    register("1h")
    long = "é€😀" * 5000
    got = agent.put(
        "/v1/agent/check/update/service:web",
        json.dumps({"Status": "passing", "Output": long}, ensure_ascii=False).encode(),
    )
    found = agent.get("/v1/agent/checks").json["service:web"]["Output"]
    assert (
        got.status == 200 and found[:100] == long[:100] and "captured 4096 of" in found and "\ufffd\ufffd" not in found
    ), f"a long output is truncated: {found[-80:]}"
    wait_for_value(lambda: read_check()["Status"], "passing", "an expired check passes after a new report")
