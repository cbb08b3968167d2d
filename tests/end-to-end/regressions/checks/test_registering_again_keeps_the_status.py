"""Registering a healthy service or check again (as many clients do every minute) made it critical until its next
run.

Expected: it stays passing, for watchers too, whether the check was part of the service or came by itself; its last
output stays.

https://github.com/hashicorp/consul/issues/868 (bug)
https://github.com/hashicorp/consul/pull/4904
https://github.com/hashicorp/consul/issues/4903
"""

import threading
import time

from harness.waiting import wait_until


def test_registering_again_keeps_the_status(agent):
    service = {"ID": "web-1", "Name": "web", "Port": 80, "Check": {"TTL": "1h"}}
    alone = {"ID": "alone", "Name": "alone", "ServiceID": "web-1", "TTL": "1h"}
    agent.put("/v1/agent/service/register", service)
    agent.put("/v1/agent/check/register", alone)
    for c in ("service:web-1", "alone"):
        agent.put(f"/v1/agent/check/pass/{c}?note=fine")
    wait_until(lambda: len(agent.get("/v1/health/service/web?passing").json) == 1, "the service passes")
    seen, stop = set(), []

    def watch():
        while not stop:
            seen.update(c["Status"] for c in agent.get("/v1/health/checks/web").json)

    thread = threading.Thread(target=watch)
    thread.start()
    for i in range(10):
        agent.put("/v1/agent/service/register", {**service, "Tags": [f"v{i}"]})
        agent.put("/v1/agent/check/register", {**alone, "Notes": str(i)})
        time.sleep(0.05)
    time.sleep(0.5)
    stop.append(1)
    thread.join()
    assert seen == {"passing"}, "the catalog never showed another status"
    found = agent.get("/v1/agent/checks").json
    assert {c: (found[c]["Status"], found[c]["Output"]) for c in found} == {
        "service:web-1": ("passing", "fine"),
        "alone": ("passing", "fine"),
    }, f"the output stays: {found}"
