"""A reload made every check critical until it ran again: load balancers dropped the services, and sessions that
depend on the checks ended.

Expected: nobody sees a change, also while another service changes.

https://github.com/hashicorp/consul/issues/7318
https://github.com/hashicorp/consul/issues/6914
https://github.com/hashicorp/consul/pull/707
"""

import os
import threading

from harness.agents import Agent
from harness.files import make_directory
from harness.waiting import wait_until


def test_reload_keeps_the_status():
    def build_config(port):
        return {
            "services": [
                {
                    "name": "web",
                    "port": 80,
                    "checks": [{"args": ["true"], "interval": "1s"}, {"id": "beat", "ttl": "1h", "status": "passing"}],
                },
                {"name": "other", "port": port},
            ],
            "checks": [{"id": "disk", "name": "disk", "args": ["true"], "interval": "1s"}],
            "watches": [{"type": "checks", "state": "critical", "args": ["sh", "-c", f"cat >> {log}; echo >> {log}"]}],
        }

    log = make_directory() + "/critical"
    agent = Agent("-enable-script-checks", config=build_config(1))

    def read_statuses():
        return {c["CheckID"]: c["Status"] for c in agent.get("/v1/health/node/n0").json}

    # All four: serfHealth is in the catalog, and passing, before the agent has written its own checks.
    wait_until(lambda: list(read_statuses().values()) == ["passing"] * 4, "all checks pass", show=read_statuses)
    session = agent.put(
        "/v1/session/create", {"NodeChecks": ["serfHealth", "disk"], "ServiceChecks": [{"ID": "beat"}]}
    ).json["ID"]
    wait_until(
        lambda: os.path.exists(log) and open(log).read().split()[-1:] == ["[]"],
        "the watch reports that no check is critical",
    )
    before, seen = open(log).read(), set()

    def watch(index=0):
        while not stop.is_set():
            response = agent.get(f"/v1/health/service/web?index={index}&wait=1s")
            seen.update(c["Status"] for i in response.json for c in i["Checks"])
            seen.update([] if response.json else ["gone"])
            index = response.index

    stop = threading.Event()
    thread = threading.Thread(target=watch)
    thread.start()
    for port in range(2, 7):
        agent.configure(build_config(port))
        assert agent.put("/v1/agent/reload").status == 200, "the reload succeeds"
        seen.update(read_statuses().values())
    wait_until(lambda: agent.get("/v1/catalog/service/other").json[0]["ServicePort"] == 6, "the other service changed")
    stop.set()
    thread.join()
    assert seen == {"passing"}, "no check was seen in another state"
    assert "critical" not in open(log).read()[len(before) :], (
        f"the watch for critical checks got none: {open(log).read()}"
    )
    assert agent.get(f"/v1/session/info/{session}").json != [], "the session survives the reloads"
