"""https://github.com/hashicorp/consul/issues/6444 , https://github.com/hashicorp/consul/pull/6445
One wrong file and a reload: services were lost. Expected: the command says what is wrong and ends with 1, the agent goes on with what it had; with the file repaired the next reload works.
"""

from field import *

a = Agent(config={"service": {"name": "old", "port": 1, "check": {"ttl": "1h", "status": "passing"}}})
a.put("/v1/agent/service/register", {"Name": "http", "Port": 1})
for bad in (
    '{"service": {"name": "new", "port": 1}',
    {"service": {"name": "new", "prot": 1}},
    {"service": {"name": "new", "check": {"args": ["x"]}}},
    {"service": {"port": 1}},
    {"services": [{"name": "new"}, {"name": "new2", "check": {"http": "x"}}]},
):
    path = a.configure(bad, name="z")
    got = a.cli("reload")
    check(got.returncode == 1 and got.err.strip(), f"{str(bad)[:60]}: refused", (got.returncode, got.out, got.err))
    check(
        set(a.get("/v1/agent/services").json) == {"old", "http"} and a.get("/v1/health/service/old?passing").json,
        "everything is as it was",
        a.get("/v1/agent/services"),
    )
a.configure({"service": {"name": "new", "port": 1}}, name="z")
check(
    a.cli("reload").returncode == 0 and set(a.get("/v1/agent/services").json) == {"old", "http", "new"},
    "repaired, it works",
)
done()
