"""Commands start with the default action for SIGPIPE. Met while reproducing
https://github.com/hashicorp/consul/issues/83.

Bug: they inherited that .NET ignores the signal. The writer in `yes | head -1` reported a broken pipe, and a loop in
its place never ended.
"""

from harness.agents import Agent
from harness.waiting import WAIT_SECONDS, wait_until

PIPELINE = "yes | head -1"


def test_child_processes_get_sigpipe():
    agent = Agent("-enable-script-checks")

    agent.put(
        "/v1/agent/check/register",
        {"Name": "pipe", "Args": ["sh", "-c", PIPELINE], "Interval": "1s", "Timeout": f"{WAIT_SECONDS}s"},
    )
    got = wait_until(lambda: agent.get("/v1/agent/checks").json["pipe"]["Output"], "the check runs")
    assert got == "y\n", "a pipeline in a check ends without an error message"

    got = agent.run_cli("lock", "pipe", PIPELINE)
    assert got.out == "y\n" and "yes:" not in got.err, "a pipeline under a lock ends without an error message"

    # The exit code of the handler ends the watch.
    got = agent.run_cli("watch", "-type=nodes", f"cat >/dev/null; {PIPELINE}; exit 1")
    assert got.out == "y\n" and "yes:" not in got.err, (
        "a pipeline in the handler of a watch ends without an error message"
    )
