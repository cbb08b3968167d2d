"""Bug: a runaway writer without ACLs crashed the server. The quota must stop that writer, follow the smallest server, and show itself to the operator."""

from cluster import *

SMALL = {"limits": {"state_max_size_mb": 4}}
large, small = server(0, expect=2), server(1, expect=2, config=SMALL)
until(lambda: large.ready() and small.ready())
transfer_leader([large, small], large)
status = lambda: ask(large, "/v1/praetor/status") or {"Agents": [], "Findings": []}
quota = lambda: next(((it["Report"] or {}).get("StateQuotaBytes") for it in status()["Agents"] if it["Leader"]), None)
check(until(lambda: quota() == 4 << 20), "the leader adopts the quota of the smallest voter", quota())

write = lambda n: large.put(f"/v1/kv/runaway/{n}", "x" * 100_000)
last = [write(n) for n in range(50)][-1]
check(
    last.status == 500 and "limits.state_max_size_mb" in last.text,
    "the writer is rejected, and the error names the setting",
    last,
)
check(f'server "{small.node}"' in last.text, "the error names the server that has lowered the quota", last)
check(
    {"state-quota", "overload"} <= {it["Kind"] for it in status()["Findings"]},
    "status reports the quota and the rejections",
    status()["Findings"],
)
check(until(lambda: "80% of its quota" in large.output()), "the leader logs a warning")
counted = lambda: (
    write(50)
    and any(it["Labels"].get("reason") == "state_quota" for it in large.get("/v1/agent/metrics").json["Counters"])
)
check(until(counted, pause=1), "a counter has the reason")

for memory, expected in (10, ["exceeds"]), (15, ["takes"]), (100, []):
    report = large.cli("migrate", "check", f"-server-memory-mb={memory}")
    check(
        re.findall("The state (exceeds|takes)", report.out) == expected,
        f"migrate check compares the state with the quota for {memory} MiB",
        report.out + report.err,
    )

archive = large.get("/v1/snapshot").body
large.configure({"limits": {"state_max_size_mb": 1}}, name="b")
large.put("/v1/agent/reload")
check(large.request("DELETE", "/v1/kv/runaway/?recurse").status == 200, "a deletion works far above the quota")
check(
    "exceeds the quota" in large.put("/v1/snapshot", archive).text and large.get("/v1/kv/runaway/0").status == 404,
    "a restore above the quota changes nothing",
)
large.configure({"limits": {"state_max_size_mb": -1}}, name="b")
large.put("/v1/agent/reload")
check(large.put("/v1/snapshot", archive).status == 200 and write(50).status == 200, "a reload switches the quota off")
large.configure({"limits": {"queue_timeout": "-1s"}}, name="b")
check("must be positive" in large.put("/v1/agent/reload").text, "a negative queue timeout is rejected")
done()
