"""https://github.com/hashicorp/consul/issues/10963 , https://github.com/hashicorp/consul/pull/4468 , https://github.com/hashicorp/consul/issues/2139 , https://github.com/hashicorp/consul/issues/1998 , https://github.com/hashicorp/consul/issues/10393
What a warning does to an instance: DNS still names it, with its weight for warnings, unless only_passing is set. And `ADDRESS.addr.consul` answered every type with an A record.
"""

from field import *

a = Agent()
for i, state in enumerate(("passing", "warning", "critical")):
    a.put(
        "/v1/catalog/register",
        {
            "Node": f"m{i}",
            "Address": f"10.9.0.{i}",
            "Service": {"Service": "pg", "Port": 5432, "Weights": {"Passing": 10, "Warning": 5}},
            "Check": {"CheckID": "c", "Name": "c", "Status": state},
        },
    )
srv = lambda: {r.split()[3].split(".")[0]: r.split()[1] for r in a.short("pg.service.consul", "SRV")}
check(srv() == {"m0": "10", "m1": "5"}, "a warning has its weight", srv())
check(sorted(a.short("pg.service.consul")) == ["10.9.0.0", "10.9.0.1"], "and its address")
a.configure({"dns_config": {"only_passing": True}})
a.put("/v1/agent/reload")
check(until(lambda: srv() == {"m0": "10"}), "not with only_passing", srv())
for kind in ("MX", "TXT", "AAAA"):
    out = a.dig("0a090001.addr.consul", kind)
    check(status(out) == "NOERROR" and not section(out, "ANSWER"), f"an address has no {kind}", out)
check(a.short("0a090001.addr.consul") == ["10.9.0.1"], "but an A")
done()
