"""Handlers of watches ran although nothing had changed, or several times for one change.

Expected: once for the state at the start, once for each change.

https://github.com/hashicorp/consul/issues/5044 (open)
https://github.com/hashicorp/consul/issues/4179
https://github.com/hashicorp/consul/issues/2754
"""

import os
import subprocess
import time

from harness.agents import Agent
from harness.files import get_binary, make_directory
from harness.waiting import WAIT_SECONDS, wait_until


def test_watch_runs_once_for_each_change():
    directory = make_directory()
    agent = Agent()
    agent.put("/v1/kv/app/one", "1")
    agent.put("/v1/agent/service/register", {"Name": "web", "Check": {"TTL": "1h", "Status": "passing"}})
    wait_until(lambda: agent.get("/v1/health/service/web?passing").json, "the service passes")

    def watch(log, *query):
        return subprocess.Popen(
            [
                get_binary(),
                "watch",
                f"-http-addr={agent.address}:8500",
                *query,
                "sh",
                "-c",
                f"cat >> {directory}/{log}; echo ' '$CONSUL_INDEX >> {directory}/{log}",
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

    def read_runs(log):
        return open(f"{directory}/{log}").read().split("\n ")[1:] if os.path.exists(f"{directory}/{log}") else []

    def read_output(log):
        return open(f"{directory}/{log}").read()

    wait_until(
        lambda: all(len(read_runs(log)) == 1 for log in logs),
        "each handler runs once at the start",
        show=lambda: ({log: read_runs(log) for log in logs}),
    )
    for i in range(30):
        agent.put(f"/v1/kv/elsewhere/{i}", "x")
        agent.put("/v1/agent/check/pass/service:web")
    agent.put("/v1/kv/app/one", "1")
    agent.put("/v1/kv/app/one", "2")
    wait_until(
        lambda: "Mg==" in read_output("key") and "Mg==" in read_output("prefix"),
        "the change arrives",
        show=lambda: read_runs("key"),
    )
    time.sleep(1)
    assert {log: len(read_runs(log)) <= (2 if log in ("key", "prefix") else 1) for log in logs} == dict.fromkeys(
        logs, True
    ), f"no handler runs without a change: { {log: read_runs(log) for log in logs} }"
    agent.put("/v1/agent/check/fail/service:web")
    wait_until(
        lambda: len(read_runs("checks")) == 2 and len(read_runs("service")) == 2,
        "a failing check runs the handlers for the checks and the service once",
        show=lambda: ({log: read_runs(log) for log in logs}),
    )
    for each in watches:
        each.terminate()
    assert all(each.wait(WAIT_SECONDS) is not None for each in watches), "the watches exit after SIGTERM"
