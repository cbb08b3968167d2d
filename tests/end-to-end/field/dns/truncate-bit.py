"""https://github.com/hashicorp/consul/issues/788 , https://github.com/hashicorp/consul/issues/375
With enable_truncate a cut UDP answer must carry TC, so that the client asks again over TCP and gets all of them; an answer
that is whole must not carry it.
"""

from field import *

a = Agent(config={"dns_config": {"enable_truncate": True}})
for i in range(17):
    a.put(
        "/v1/catalog/register",
        {"Node": f"m{i}", "Address": f"10.0.99.{i}", "Service": {"Service": "memcached", "Port": 11211}},
    )
a.put("/v1/catalog/register", {"Node": "m0", "Address": "10.0.99.0", "Service": {"Service": "single", "Port": 1}})
out = a.dig("+noedns", "+ignore", "memcached.service.consul")
check(" tc" in out.split("flags:")[1].split(";")[0], "TC is set on a cut answer", out)
check(len(a.short("+noedns", "memcached.service.consul")) == 17, "and a client that follows it gets all 17")
out = a.dig("+noedns", "+ignore", "single.service.consul")
check(" tc" not in out.split("flags:")[1].split(";")[0], "TC is not set on a whole answer", out)
done()
