"""https://github.com/hashicorp/consul/issues/573 , https://github.com/hashicorp/nomad/issues/4537 , https://github.com/gliderlabs/registrator (ids host:name:port)
A service ID with a slash became a folder on disk and the agent did not start again. Expected: IDs as clients make them are registered, put in and out of maintenance,
kept over a restart, and deregistered, escaped in the path once.
"""

from field import *
from urllib.parse import quote

a = Agent()
ids = [
    "example/test-service",
    "a..b",
    "host:web_1:80:udp",
    "_nomad-task-7jnn:=a",
    "with space",
    "ünï©ode",
    "100%",
    "a+b&c=d?e#f",
    "x" * 300,
    "UPPER",
    "upper",
]
for i in ids:
    got = a.put("/v1/agent/service/register", {"ID": i, "Name": "web", "Port": 1, "Check": {"TTL": "1h"}})
    check(got.status == 200, f"{i[:30]!r} is registered", got)
a.put("/v1/agent/service/maintenance/" + quote(ids[0], safe="") + "?enable=true")
check(
    "_service_maintenance:example/test-service" in a.get("/v1/agent/checks").json,
    "maintenance by escaped ID",
    a.get("/v1/agent/checks").json.keys(),
)
a.stop(signal.SIGKILL)
a.start()
check(
    sorted(a.get("/v1/agent/services").json) == sorted(ids),
    "all are there after a restart",
    a.get("/v1/agent/services").json.keys(),
)
for i in ids:
    got = a.put("/v1/agent/check/pass/" + quote("service:" + i, safe=""))
    one = a.get("/v1/agent/service/" + quote(i, safe=""))
    gone = a.put("/v1/agent/service/deregister/" + quote(i, safe=""))
    check(
        got.status == one.status == gone.status == 200, f"{i[:30]!r} is passed, read and deregistered", (got, one, gone)
    )
check(
    a.get("/v1/agent/services").json == {} and until(lambda: a.get("/v1/catalog/service/web").json == []),
    "nothing is left",
)
done()
