"""success_before_passing and failures_before_critical were not taken by the HTTP API, and the alias of a service
that is gone passed.

Expected: the first result counts at once; afterwards the state changes only after enough results in a row.

https://github.com/hashicorp/consul/issues/7764
https://github.com/hashicorp/consul/issues/7374
https://github.com/hashicorp/consul/pull/10256
"""

import os

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.waiting import wait_for_value, wait_until


def test_thresholds_and_aliases():
    directory = make_directory()
    write_file(
        directory + "/check.sh",
        f"echo x >> {directory}/$1; n=$(wc -l < {directory}/$1); until [ -s {directory}/$1.$n ]; do [ -d {directory} ] || exit; sleep 0.1; done; exit $(cat {directory}/$1.$n)\n",
    )

    def count_runs(name):
        return len(open(f"{directory}/{name}").read().split()) if os.path.exists(f"{directory}/{name}") else 0

    def build_check(name, **more):
        return {"Args": ["sh", directory + "/check.sh", name], "Interval": "1s", "Timeout": "1h", **more}

    agent = Agent(
        "-enable-script-checks",
        config={
            "service": {
                "name": "api",
                "check": {
                    "id": "file",
                    "args": ["sh", directory + "/check.sh", "file"],
                    "interval": "1s",
                    "timeout": "1h",
                    "failures_before_critical": 4,
                    "failures_before_warning": 2,
                },
            }
        },
    )
    agent.put(
        "/v1/agent/service/register",
        {"Name": "web", "Check": build_check("http", CheckID="http", FailuresBeforeCritical=4, SuccessBeforePassing=3)},
    )
    agent.put("/v1/agent/service/register", {"Name": "shadow", "Check": {"CheckID": "alias", "AliasService": "web"}})

    def read_status(name):
        return agent.get("/v1/agent/checks").json[name]["Status"]

    # Each run of a check waits for its exit code. The result of a run has been counted when the next one begins.
    runs = [
        (0, "passing", "passing"),
        (2, "passing", "passing"),
        (2, "warning", "passing"),
        (2, "warning", "passing"),
        (2, "critical", "critical"),
        (0, "passing", "critical"),
        (0, "passing", "critical"),
        (0, "passing", "passing"),
    ]
    for run, (code, file, api) in enumerate(runs, 1):
        for name in ("file", "http"):
            write_file(f"{directory}/{name}.{run}", str(code))
        wait_until(lambda: count_runs("file") == count_runs("http") == run + 1, f"both checks finish run {run}")

        def read_statuses():
            return (read_status("file"), read_status("http"), read_status("alias"))

        wait_for_value(
            read_statuses,
            (file, api, api),
            f"after run {run} the file's check is {file}, the API's and its alias are {api}",
        )
    agent.put("/v1/agent/service/deregister/web")
    wait_for_value(lambda: read_status("alias"), "critical", "the alias of a service that is gone is critical")
