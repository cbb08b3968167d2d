"""https://github.com/hashicorp/consul/issues/216 , https://github.com/hashicorp/consul/issues/354 , https://github.com/hashicorp/consul/pull/4905 , https://github.com/hashicorp/consul/pull/6794 , https://github.com/hashicorp/consul/issues/3803
Registering a service again removed it, kept the old kind of a check, or with replace-existing-checks removed those without an ID. Expected: the same ID is replaced, others stay,
unless they are to be replaced; a refused registration changes nothing.
"""

from field import *

a = Agent()
register = lambda checks, more="": a.put(
    "/v1/agent/service/register" + more, {"Name": "web", "Port": 1, "Checks": checks}
)
ttl = lambda **more: {"TTL": "1h", "Status": "passing", **more}
kinds = lambda: {c["CheckID"]: c["Type"] for c in a.get("/v1/agent/checks").json.values()}
register([ttl(), ttl(CheckID="own")])
register([ttl(), ttl(CheckID="own")])
check(kinds() == {"service:web:1": "ttl", "own": "ttl"}, "the same again", kinds())
register([{"TCP": f"{a.host}:8500", "Interval": "1s", "CheckID": "own"}])
check(kinds() == {"service:web:1": "ttl", "own": "tcp"}, "another kind replaces it, and the others stay", kinds())
check(until(lambda: a.get("/v1/agent/checks").json["own"]["Status"] == "passing"), "and it runs")
before = (a.get("/v1/agent/services").json, kinds())
for wrong in ([{"CheckID": "own"}], [{"TTL": "x"}], [{"TTL": "1h", "Interval": "1s"}]):
    check(
        register(wrong).status == 400 and (a.get("/v1/agent/services").json, kinds()) == before,
        f"{wrong} is refused and changes nothing",
        kinds(),
    )
register([ttl(), ttl(Name="second")], "?replace-existing-checks")
check(
    kinds() == {"service:web:1": "ttl", "service:web:2": "ttl"},
    "replace-existing-checks keeps those without an ID",
    kinds(),
)
register([ttl()], "?replace-existing-checks=true")
check("service:web:2" not in kinds() and len(kinds()) == 1, "and removes the rest", kinds())
check(
    until(lambda: len(a.get("/v1/health/checks/web").json) == 1), "in the catalog too", a.get("/v1/health/checks/web")
)
done()
