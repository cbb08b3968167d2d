"""Script checks ran over each other when one took longer than its interval, and what a timed-out script had started
lived on.

Expected: one at a time; after the timeout the whole family is dead, the check critical, and its output says why.

https://github.com/hashicorp/consul/issues/3565
https://github.com/hashicorp/consul/issues/3597
https://github.com/hashicorp/consul/issues/1332
"""

import os

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.waiting import wait_until


def read_command_line(process):
    try:
        return open(f"/proc/{process}/cmdline", "rb").read()
    except OSError:  # It has ended meanwhile.
        return b""


def find_leftovers():
    return [p for p in os.listdir("/proc") if p.isdigit() and b"sleep\x009753" in read_command_line(p)]


def test_script_runs_do_not_overlap():
    directory = make_directory()
    write_file(directory + "/slow.sh", f"echo start >> {directory}/log; sleep 2.5; echo end >> {directory}/log\n")
    write_file(directory + "/hang.sh", "sleep 97531 & sh -c 'sleep 97532; true' & sleep 97534\n")
    agent = Agent(
        "-enable-local-script-checks",
        config={
            "checks": [
                {
                    "id": "slow",
                    "name": "slow",
                    "args": ["sh", directory + "/slow.sh"],
                    "interval": "1s",
                    "timeout": "1h",
                },
                {
                    "id": "hang",
                    "name": "hang",
                    "args": ["sh", directory + "/hang.sh"],
                    "interval": "1s",
                    "timeout": "2s",
                    "status": "passing",
                },
            ]
        },
    )
    wait_until(
        lambda: os.path.exists(directory + "/log") and len(open(directory + "/log").read().split()) >= 4,
        "the slow check runs twice",
    )
    wait_until(
        lambda: agent.get("/v1/agent/checks").json["hang"]["Status"] == "critical", "the hanging check times out"
    )
    lines = open(directory + "/log").read().split()
    assert len(lines) >= 4 and all(x != y for x, y in zip(lines, lines[1:])), "the runs of a check do not overlap"
    found = agent.get("/v1/agent/checks").json["hang"]
    assert found["Status"] == "critical" and "imed out" in found["Output"], (
        f"a timed-out check is critical and says so: {found}"
    )
    agent.put("/v1/agent/check/deregister/hang")
    wait_until(lambda: not find_leftovers(), "all processes of the hanging check exit", show=find_leftovers)
