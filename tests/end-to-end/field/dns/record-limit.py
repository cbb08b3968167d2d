"""https://github.com/hashicorp/consul/issues/3937 , https://github.com/hashicorp/consul/issues/3355 , https://github.com/hashicorp/consul/issues/10694 (open) , https://github.com/hashicorp/consul/issues/1583
Clients that sort addresses took the same one always, and the limit that was to help held for small answers only. Expected: with a_record_limit one address an
answer, over UDP, EDNS and TCP, another each time; SRV has all.
"""

from field import *

a = Agent(config={"dns_config": {"a_record_limit": 1, "udp_answer_limit": 5}})
ips = {f"10.4.0.{i}" for i in range(1, 7)}
for ip in ips:
    a.put("/v1/catalog/register", {"Node": "m" + ip[-1], "Address": ip, "Service": {"Service": "web", "Port": 80}})
for how in ("+noedns", "+bufsize=4096", "+tcp"):
    seen = [a.short(how, "web.service.consul") for _ in range(60)]
    check(
        {len(s) for s in seen} == {1} and {s[0] for s in seen} == ips,
        f"{how}: one at a time, and each has its turn",
        seen,
    )
check(
    len(a.short("+tcp", "web.service.consul", "SRV")) == 6
    and len(a.short("+noedns", "web.service.consul", "SRV")) in (2, 3, 4, 5),
    "SRV is not limited so",
)
done()
