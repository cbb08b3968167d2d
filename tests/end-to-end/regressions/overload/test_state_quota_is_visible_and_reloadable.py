"""Bug: a runaway writer without ACLs crashed the server. The quota must stop that writer, follow the smallest
server, and show itself to the operator.
"""

import re

from harness.clusters import start_server, transfer_leadership
from harness.waiting import wait_for_value, wait_until

SMALL = {"limits": {"state_max_size_mb": 4}}


def test_state_quota_is_visible_and_reloadable():
    large, small = start_server(0, expect=2), start_server(1, expect=2, config=SMALL)
    wait_until(lambda: large.is_ready() and small.is_ready(), "both servers become ready")
    transfer_leadership([large, small], large)

    def read_status():
        return large.try_get("/v1/praetor/status") or {"Agents": [], "Findings": []}

    def read_quota():
        return next(
            ((it["Report"] or {}).get("StateQuotaBytes") for it in read_status()["Agents"] if it["Leader"]), None
        )

    wait_for_value(read_quota, 4 << 20, "the leader adopts the quota of the smallest voter")

    def write(n):
        return large.put(f"/v1/kv/runaway/{n}", "x" * 100_000)

    last = [write(n) for n in range(50)][-1]
    assert last.status == 500 and "limits.state_max_size_mb" in last.text, (
        "the writer is rejected, and the error names the setting"
    )
    assert f'server "{small.node}"' in last.text, "the error names the server that has lowered the quota"
    assert {"state-quota", "overload"} <= {it["Kind"] for it in read_status()["Findings"]}, (
        f"status reports the quota and the rejections: {read_status()['Findings']}"
    )
    wait_until(lambda: "80% of its quota" in large.read_log(), "the leader logs a warning")

    def is_counted():
        return write(50) and any(
            it["Labels"].get("reason") == "state_quota" for it in large.get("/v1/agent/metrics").json["Counters"]
        )

    wait_until(is_counted, "a counter has the reason", pause=1)

    for memory, expected in (10, ["exceeds"]), (15, ["takes"]), (100, []):
        report = large.run_cli("migrate", "check", f"-server-memory-mb={memory}")
        assert re.findall("The state (exceeds|takes)", report.out) == expected, (
            f"migrate check compares the state with the quota for {memory} MiB"
        )

    archive = large.get("/v1/snapshot").body
    large.configure({"limits": {"state_max_size_mb": 1}}, name="b")
    large.put("/v1/agent/reload")
    assert large.request("DELETE", "/v1/kv/runaway/?recurse").status == 200, "a deletion works far above the quota"
    assert (
        "exceeds the quota" in large.put("/v1/snapshot", archive).text and large.get("/v1/kv/runaway/0").status == 404
    ), "a restore above the quota changes nothing"
    large.configure({"limits": {"state_max_size_mb": -1}}, name="b")
    large.put("/v1/agent/reload")
    assert large.put("/v1/snapshot", archive).status == 200 and write(50).status == 200, (
        "a reload switches the quota off"
    )
    large.configure({"limits": {"queue_timeout": "-1s"}}, name="b")
    assert "must be positive" in large.put("/v1/agent/reload").text, "a negative queue timeout is rejected"
