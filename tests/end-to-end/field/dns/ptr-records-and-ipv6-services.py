"""https://github.com/hashicorp/consul/pull/4083 , https://github.com/hashicorp/consul/pull/1195 (reverse look-ups of services, services of one family)
A service with an IPv6 address on an IPv4 node: AAAA gives it, A gives nothing (not the node's address), SRV names a target that resolves,
and the reverse look-up of a service's own address finds the service.
"""

from field import *

a = Agent()
a.put(
    "/v1/catalog/register",
    {"Node": "n", "Address": "10.1.1.1", "Service": {"Service": "six", "Port": 80, "Address": "2001:db8::6"}},
)
check(a.short("six.service.consul", "AAAA") == ["2001:db8::6"], "AAAA", a.dig("six.service.consul", "AAAA"))
check(a.short("six.service.consul", "A") == [], "no A", a.dig("six.service.consul", "A"))
out = a.dig("six.service.consul", "SRV")
target = section(out, "ANSWER")[0][4].split()[3]
check(a.short(target, "AAAA") == ["2001:db8::6"], "the target of SRV resolves", out)
check(a.short("-x", "2001:db8::6") == ["six.service.dc1.consul."], "PTR of the service", a.dig("-x", "2001:db8::6"))
check(a.short("-x", "10.1.1.1") == ["n.node.dc1.consul."], "PTR of the node", a.dig("-x", "10.1.1.1"))
done()
