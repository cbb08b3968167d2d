"""https://github.com/hashicorp/consul/issues/2783 (bug) , https://github.com/hashicorp/consul/issues/1173
Several reloads at once, with registrations going on, left a service deregistered for good. Expected: after the storm exactly what the files and the clients say is there,
in the agent and in the catalog; no reload fails.
"""

from field import *
import threading

config = {
    "services": [
        {"id": f"f{i}", "name": "file", "port": i + 1, "check": {"ttl": "1h", "status": "passing"}} for i in range(15)
    ]
}
a = Agent(config=config)
codes = []


def reloads():
    for _ in range(8):
        codes.append(a.put("/v1/agent/reload").status)


def registers(n):
    for i in range(15):
        codes.append(
            a.put(
                "/v1/agent/service/register",
                {"ID": f"h{n}-{i}", "Name": "http", "Port": i + 1, "Check": {"TTL": "1h", "Status": "passing"}},
            ).status
        )
        if i % 3 == 0:
            codes.append(a.put(f"/v1/agent/service/deregister/h{n}-{i}").status)


threads = [threading.Thread(target=reloads) for _ in range(4)] + [
    threading.Thread(target=registers, args=(n,)) for n in range(3)
]
[t.start() for t in threads]
for _ in range(5):
    a.process.send_signal(signal.SIGHUP)
    time.sleep(0.05)
[t.join() for t in threads]
expected = {f"f{i}" for i in range(15)} | {f"h{n}-{i}" for n in range(3) for i in range(15) if i % 3}
check(set(codes) == {200}, "every request was answered with 200", {c: codes.count(c) for c in codes})
check(
    set(a.get("/v1/agent/services").json) == expected,
    "the agent has exactly what it should",
    expected ^ set(a.get("/v1/agent/services").json),
)
catalog = lambda: {s["Service"]["ID"] for n in ("file", "http") for s in a.get(f"/v1/health/service/{n}?passing").json}
check(until(lambda: catalog() == expected), "so has the catalog, passing", expected ^ catalog())
done()
