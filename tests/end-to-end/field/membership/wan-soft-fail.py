"""https://github.com/hashicorp/consul/pull/2801 (WAN soft fail, since 0.8)
Trouble in the WAN's gossip stopped all requests to a datacenter whose servers answered well. Expected: gossip's "failed" is advice; requests are
forwarded as long as port 8300 answers.
"""

# full: it needs IPv6 or routing rules in a network namespace.
from cluster import *

own_network()
(a,) = group(1)
(b,) = group(1, first=1, dc="dc2")
a.cli("join", "-wan", b.host)
b.put("/v1/agent/service/register", {"Name": "web"})
check(
    until(lambda: a.put("/v1/kv/k?dc=dc2", "v").status == 200 and a.short("web.service.dc2.consul")), "dc2 is reached"
)
for protocol in ("udp", "tcp"):
    cut(f"ipproto {protocol} dport 8302")
check(until(lambda: members(a, "?wan=1").get("n1.dc2") == 4), "gossip takes dc2's server for failed")
got = a.get("/v1/kv/k?dc=dc2&raw")
check(got.text == "v", "2801: a read is still forwarded", got)
got = a.put("/v1/kv/k?dc=dc2", "w")
check(got.text == "true", "2801: a write is still forwarded", got)
got = a.dig("web.service.dc2.consul")
check(status(got) == "NOERROR", "2801: DNS still answers", status(got))
done()
