"""https://github.com/hashicorp/consul/issues/5044 (open) , https://github.com/hashicorp/consul/issues/4179 , https://github.com/hashicorp/consul/issues/2754
Handlers of watches ran although nothing had changed, or several times for one change. Expected: once for the state at the
start, once for each change.
"""

from field import *
import subprocess

folder = temp()
a = Agent()
a.put("/v1/kv/app/one", "1")
a.put("/v1/agent/service/register", {"Name": "web", "Check": {"TTL": "1h", "Status": "passing"}})
until(lambda: a.get("/v1/health/service/web?passing").json)
watch = lambda log, *query: subprocess.Popen(
    [
        BINARY,
        "watch",
        f"-http-addr={a.host}:8500",
        *query,
        "sh",
        "-c",
        f"cat >> {folder}/{log}; echo ' '$CONSUL_INDEX >> {folder}/{log}",
    ],
    stdout=subprocess.DEVNULL,
    stderr=subprocess.DEVNULL,
)
logs = {
    "key": ["-type=key", "-key=app/one"],
    "prefix": ["-type=keyprefix", "-prefix=app/"],
    "service": ["-type=service", "-service=web"],
    "checks": ["-type=checks", "-state=critical"],
}
watches = [watch(log, *query) for log, query in logs.items()]
runs = lambda log: open(f"{folder}/{log}").read().split("\n ")[1:] if os.path.exists(f"{folder}/{log}") else []
text = lambda log: open(f"{folder}/{log}").read()
check(
    until(lambda: all(len(runs(log)) == 1 for log in logs)),
    "each ran once at the start",
    {log: runs(log) for log in logs},
)
for i in range(30):
    a.put(f"/v1/kv/elsewhere/{i}", "x")
    a.put("/v1/agent/check/pass/service:web")
a.put("/v1/kv/app/one", "1")
a.put("/v1/kv/app/one", "2")
check(until(lambda: "Mg==" in text("key") and "Mg==" in text("prefix")), "the change arrives", runs("key"))
time.sleep(1)
check(
    {log: len(runs(log)) <= (2 if log in ("key", "prefix") else 1) for log in logs} == dict.fromkeys(logs, True),
    "no run without a change",
    {log: runs(log) for log in logs},
)
a.put("/v1/agent/check/fail/service:web")
check(
    until(lambda: len(runs("checks")) == 2 and len(runs("service")) == 2),
    "a check that fails wakes two of them, once",
    {log: runs(log) for log in logs},
)
for each in watches:
    each.terminate()
check(all(each.wait(WAIT_MAX) is not None for each in watches), "terminated watches end")
done()
