"""Several reloads at once, with registrations going on, left a service deregistered for good.

Expected: after the storm exactly what the files and the clients say is there, in the agent and in the catalog; no
reload fails.

https://github.com/hashicorp/consul/issues/2783 (bug)
https://github.com/hashicorp/consul/issues/1173
"""

import signal
import threading
import time

from harness.agents import Agent
from harness.waiting import wait_until


def test_many_reloads_at_once():
    config = {
        "services": [
            {"id": f"f{i}", "name": "file", "port": i + 1, "check": {"ttl": "1h", "status": "passing"}}
            for i in range(15)
        ]
    }
    agent = Agent(config=config)
    codes = []

    def reload_repeatedly():
        for _ in range(8):
            codes.append(agent.put("/v1/agent/reload").status)

    def register_repeatedly(n):
        for i in range(15):
            codes.append(
                agent.put(
                    "/v1/agent/service/register",
                    {"ID": f"h{n}-{i}", "Name": "http", "Port": i + 1, "Check": {"TTL": "1h", "Status": "passing"}},
                ).status
            )
            if i % 3 == 0:
                codes.append(agent.put(f"/v1/agent/service/deregister/h{n}-{i}").status)

    threads = [threading.Thread(target=reload_repeatedly) for _ in range(4)] + [
        threading.Thread(target=register_repeatedly, args=(n,)) for n in range(3)
    ]
    for thread in threads:
        thread.start()
    for _ in range(5):
        agent.popen.send_signal(signal.SIGHUP)
        time.sleep(0.05)
    for thread in threads:
        thread.join()
    expected = {f"f{i}" for i in range(15)} | {f"h{n}-{i}" for n in range(3) for i in range(15) if i % 3}
    assert set(codes) == {200}, f"every request succeeds: { {c: codes.count(c) for c in codes} }"
    assert set(agent.get("/v1/agent/services").json) == expected, "the agent has exactly the expected services"

    def list_passing():
        return {s["Service"]["ID"] for n in ("file", "http") for s in agent.get(f"/v1/health/service/{n}?passing").json}

    wait_until(
        lambda: list_passing() == expected,
        "exactly the expected services pass in the catalog",
        show=lambda: expected ^ list_passing(),
    )
