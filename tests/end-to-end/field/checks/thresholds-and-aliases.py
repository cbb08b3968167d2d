"""https://github.com/hashicorp/consul/issues/7764 , https://github.com/hashicorp/consul/issues/7374 , https://github.com/hashicorp/consul/pull/10256
success_before_passing and failures_before_critical were not taken by the HTTP API, and the alias of a service that is gone passed. Expected: the first result
counts at once; afterwards the state changes only after enough results in a row.
"""

from field import *

folder = temp()
write(
    folder + "/check.sh",
    f"echo x >> {folder}/$1; n=$(wc -l < {folder}/$1); until [ -s {folder}/$1.$n ]; do [ -d {folder} ] || exit; sleep 0.1; done; exit $(cat {folder}/$1.$n)\n",
)
count = lambda name: len(open(f"{folder}/{name}").read().split()) if os.path.exists(f"{folder}/{name}") else 0
check_of = lambda name, **more: {"Args": ["sh", folder + "/check.sh", name], "Interval": "1s", "Timeout": "1h", **more}
a = Agent(
    "-enable-script-checks",
    config={
        "service": {
            "name": "api",
            "check": {
                "id": "file",
                "args": ["sh", folder + "/check.sh", "file"],
                "interval": "1s",
                "timeout": "1h",
                "failures_before_critical": 4,
                "failures_before_warning": 2,
            },
        }
    },
)
a.put(
    "/v1/agent/service/register",
    {"Name": "web", "Check": check_of("http", CheckID="http", FailuresBeforeCritical=4, SuccessBeforePassing=3)},
)
a.put("/v1/agent/service/register", {"Name": "shadow", "Check": {"CheckID": "alias", "AliasService": "web"}})
state = lambda name: a.get("/v1/agent/checks").json[name]["Status"]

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
        write(f"{folder}/{name}.{run}", str(code))
    until(lambda: count("file") == count("http") == run + 1)
    states = lambda: (state("file"), state("http"), state("alias"))
    check(
        until(lambda: states() == (file, api, api)),
        f"after run {run} the file's check is {file}, the API's and its alias are {api}",
        states(),
    )
a.put("/v1/agent/service/deregister/web")
check(until(lambda: state("alias") == "critical"), "the alias of a service that is gone is critical", state("alias"))
done()
