"""No public report: met while writing thousands-of-srv-records-over-tcp.py. What is expected is in the recording of Consul 1.16.4, tests/recordings/golden/recordings-1.16/txn_catalog.json, first step.
A node and a service set by PUT /v1/txn without a datacenter and weights get the server's datacenter and weights 1, like any other:
else an SRV question finds no name for them.
"""

from field import *

a = Agent()
a.put(
    "/v1/txn",
    [
        {"Node": {"Verb": "set", "Node": {"Node": "x", "Address": "10.0.0.1"}}},
        {"Service": {"Verb": "set", "Node": "x", "Service": {"ID": "web", "Service": "web", "Port": 80}}},
    ],
)
found = a.get("/v1/health/service/web").json[0]
check(found["Node"]["Datacenter"] == "dc1", "the node is in this datacenter", found["Node"])
check(
    found["Service"]["Weights"] == {"Passing": 1, "Warning": 1},
    "the service has weights of 1",
    found["Service"]["Weights"],
)
check(
    a.short("web.service.consul", "SRV") == ["1 1 80 x.node.dc1.consul."],
    "SRV finds it",
    a.dig("web.service.consul", "SRV"),
)
check(a.short("web.service.consul") == ["10.0.0.1"], "A finds it")
done()
