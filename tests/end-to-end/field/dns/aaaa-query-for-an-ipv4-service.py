"""https://github.com/hashicorp/consul/pull/1217 , https://github.com/hashicorp/consul/pull/1195 , https://github.com/hashicorp/consul/issues/4713
A service with IPv4 addresses only answered NXDOMAIN to AAAA: dual-stack clients (musl, getaddrinfo) then gave the whole name up.
Expected: NOERROR, no answer, the SOA once with the configured negative TTL, so that a resolver may keep it.
"""

from field import *

a = Agent(config={"dns_config": {"soa": {"min_ttl": 60}}})
a.put("/v1/catalog/register", {"Node": "n", "Address": "10.1.1.1", "Service": {"Service": "web", "Port": 80}})
out = a.dig("web.service.consul", "AAAA")
check(status(out) == "NOERROR", "NOERROR for a name that exists", out)
check(not section(out, "ANSWER"), "no answer", out)
soa = section(out, "AUTHORITY")
check(
    len(soa) == 1 and soa[0][3] == "SOA" and soa[0][4].split()[-1] == "60" and soa[0][1] == "60",
    "one SOA, negative TTL 60",
    out,
)
out = a.dig("nothere.service.consul", "AAAA")
check(
    status(out) == "NXDOMAIN" and len(section(out, "AUTHORITY")) == 1,
    "an unknown service is NXDOMAIN with one SOA",
    out,
)
done()
