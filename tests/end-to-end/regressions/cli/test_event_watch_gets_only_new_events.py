"""Handlers of event watches got old events again, and missed some.

Expected: the known ones at the start, then each new event once, none left out, however fast they come.

https://github.com/hashicorp/consul/issues/3742
https://github.com/hashicorp/consul/issues/479
https://github.com/hashicorp/consul/issues/571 (open)
"""

import json
import os
import subprocess

from harness.agents import Agent
from harness.files import get_binary, make_directory
from harness.waiting import WAIT_SECONDS, wait_until


def test_event_watch_gets_only_new_events():
    log = make_directory() + "/events"
    agent = Agent()

    def fire(name, payload):
        return agent.put(f"/v1/event/fire/{name}", payload)

    fire("deploy", "before")
    wait_until(lambda: agent.get("/v1/event/list?name=deploy").json, "the agent lists the first event")
    watch = subprocess.Popen(
        [get_binary(), "watch", f"-http-addr={agent.address}:8500", "-type=event", "-name=deploy", f"tee -a {log}"],
        stdout=subprocess.DEVNULL,
    )

    def read_runs():
        return (
            [[e["Payload"] for e in json.loads(line)] for line in open(log) if line.endswith("\n")]
            if os.path.exists(log)
            else []
        )

    wait_until(lambda: len(read_runs()) == 1, "the handler runs at the start", show=read_runs)
    assert len(read_runs()[0]) == 1, f"the first run gets the known event: {read_runs()}"
    for i in range(40):
        fire("deploy", str(i))
        fire("other", "x")
    wait_until(lambda: sum(map(len, read_runs())) >= 41, "all events arrive", show=read_runs)
    payloads = [p for run in read_runs() for p in run]
    assert len(payloads) == len(set(payloads)) == 41, f"each event arrives once: {read_runs()}"
    watch.terminate()
    watch.wait(WAIT_SECONDS)
