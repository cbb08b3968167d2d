"""https://github.com/hashicorp/consul/issues/3850 (bug, fixed in 1.0.7)
With thousands of instances an SRV question over TCP got no answer at all ("dns: message too large").
Expected: as many answers as fit, each with its address, and a message that can be read.
"""

from field import *

a = Agent()
one = {"Passing": 1, "Warning": 1}
for start in range(0, 1200, 60):
    a.put(
        "/v1/txn",
        [
            o
            for i in range(start, start + 60)
            for o in (
                {
                    "Node": {
                        "Verb": "set",
                        "Node": {
                            "Node": f"node-with-a-long-name-{i:05}",
                            "Address": f"10.2.{i // 250}.{i % 250}",
                            "Datacenter": "dc1",
                        },
                    }
                },
                {
                    "Service": {
                        "Verb": "set",
                        "Node": f"node-with-a-long-name-{i:05}",
                        "Service": {"ID": "web", "Service": "web", "Port": 80, "Weights": one},
                    }
                },
            )
        ],
    )
check(len(a.get("/v1/catalog/service/web").json) == 1200, "1200 instances are registered")
out = a.dig("+tcp", "web.service.consul", "SRV")
answers, extra = section(out, "ANSWER"), section(out, "ADDITIONAL")
check(status(out) == "NOERROR" and len(answers) > 300, f"hundreds of SRV answers over TCP ({len(answers)})", out[:600])
check(
    {r[4].split()[3] for r in answers} == {r[0] for r in extra if r[3] == "A"},
    "each with its address",
    (len(answers), len(extra)),
)
out = a.dig("+tcp", "web.service.consul")
check(status(out) == "NOERROR" and len(section(out, "ANSWER")) == 1200, "all 1200 addresses over TCP", out[:600])
done()
