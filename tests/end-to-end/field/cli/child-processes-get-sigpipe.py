"""Commands start with the default action for SIGPIPE. Met while reproducing https://github.com/hashicorp/consul/issues/83.

Bug: they inherited that .NET ignores the signal. The writer in `yes | head -1` reported a broken pipe, and a loop in its place never ended.
"""

from field import *

PIPELINE = "yes | head -1"
a = Agent("-enable-script-checks")

a.put(
    "/v1/agent/check/register",
    {"Name": "pipe", "Args": ["sh", "-c", PIPELINE], "Interval": "1s", "Timeout": f"{WAIT_MAX}s"},
)
got = until(lambda: a.get("/v1/agent/checks").json["pipe"]["Output"])
check(got == "y\n", "a pipeline in a check ends without an error message", got)

got = a.cli("lock", "pipe", PIPELINE)
check(got.out == "y\n" and "yes:" not in got.err, "a pipeline under a lock ends without an error message", got)

# The exit code of the handler ends the watch.
got = a.cli("watch", "-type=nodes", f"cat >/dev/null; {PIPELINE}; exit 1")
check(
    got.out == "y\n" and "yes:" not in got.err,
    "a pipeline in the handler of a watch ends without an error message",
    got,
)
done()
