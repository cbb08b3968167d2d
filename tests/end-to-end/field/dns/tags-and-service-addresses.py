"""https://github.com/hashicorp/consul/issues/21336 , https://github.com/hashicorp/consul/pull/21361 , https://github.com/hashicorp/consul/issues/1279 , https://github.com/hashicorp/consul/issues/5707
A tag before the name of the service was ignored, and instances on one node with addresses of their own had the node's name as SRV target. Expected: only the
tagged instances, whatever the case of letters; a target for each address; `_sip._udp` finds the tag udp.
"""

from field import *

a = Agent()
for name, tag, ip in (("db1", "master", "10.5.0.1"), ("db2", "replica", "10.5.0.2"), ("db3", "replica", "10.5.0.3")):
    a.put(
        "/v1/agent/service/register",
        {"Name": "Grafana-db", "ID": name, "Tags": [tag, "v1.2"], "Address": ip, "Port": 5432},
    )
a.put("/v1/agent/service/register", {"Name": "sip", "Tags": ["udp"], "Address": "10.5.0.4", "Port": 5060})
until(lambda: a.short("sip.service.consul"))
for name, expected in {
    "master.grafana-db": ["10.5.0.1"],
    "replica.grafana-db": ["10.5.0.2", "10.5.0.3"],
    "MASTER.Grafana-DB": ["10.5.0.1"],
    "none.grafana-db": [],
    "v1.2.grafana-db": ["10.5.0.1", "10.5.0.2", "10.5.0.3"],
    "master.grafana-db.service.dc1.consul": ["10.5.0.1"],
}.items():
    full = name if name.endswith("consul") else name + ".service.consul"
    check(sorted(a.short(full)) == expected, f"{full}: {expected}", a.short(full))
out = a.dig("replica.grafana-db.service.consul", "SRV")
targets = {r[4].split()[3] for r in section(out, "ANSWER")}
check(
    len(targets) == 2 and {r[4] for r in section(out, "ADDITIONAL") if r[3] == "A"} == {"10.5.0.2", "10.5.0.3"},
    "each instance has a target and an address of its own",
    out,
)
check(
    [sorted(a.short(t)) for t in sorted(targets)] == [["10.5.0.2"], ["10.5.0.3"]],
    "the targets lead to the addresses",
    targets,
)
for name in ("_sip._udp.service.consul", "_sip._udp.consul", "_sip._tcp.service.consul"):
    check([r.split()[2] for r in a.short(name, "SRV")] == ["5060"], f"{name} is found", a.short(name, "SRV"))
check(
    a.short("_grafana-db._replica.service.consul", "SRV").__len__() == 2
    and status(a.dig("_sip._sctp.service.consul", "SRV")) == "NXDOMAIN",
    "the second label is a tag",
)
done()
