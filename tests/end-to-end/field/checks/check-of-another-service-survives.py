"""https://github.com/hashicorp/consul/issues/5456 (regression in 1.4.3)
Deregistering one service removed the checks of another. Expected: only its own checks go, in the agent, in the catalog, and after a restart.
"""

from field import *

a = Agent()
for n in ("service1", "service1-b", "service2"):
    a.put("/v1/agent/service/register", {"ID": n, "Name": "web", "Port": 1})
    a.put("/v1/agent/check/register", {"ID": "check-" + n, "Name": n, "ServiceID": n, "TTL": "1h", "Status": "passing"})
a.put("/v1/agent/check/register", {"ID": "node", "Name": "node", "TTL": "1h", "Status": "passing"})
a.put("/v1/agent/service/deregister/service1")
expected = {"check-service1-b", "check-service2", "node"}
check(
    set(a.get("/v1/agent/checks").json) == expected, "the agent keeps the others", a.get("/v1/agent/checks").json.keys()
)
catalog = lambda: {c["CheckID"] for c in a.get("/v1/health/node/n0").json} - {"serfHealth"}
check(until(lambda: catalog() == expected), "so does the catalog", catalog())
a.stop()
a.start()
time.sleep(0.5)
check(
    set(a.get("/v1/agent/checks").json) == expected and catalog() == expected,
    "and after a restart",
    (a.get("/v1/agent/checks").json.keys(), catalog()),
)
done()
