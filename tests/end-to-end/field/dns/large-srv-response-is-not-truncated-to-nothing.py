"""https://github.com/hashicorp/consul/issues/1931 (bug, fixed in 0.6.5)
Nine instances whose node names are long: an SRV question over plain UDP came back with an empty answer and nine additional
records. Expected: some SRV answers, each with the address of its target, in at most 512 bytes, and no record of a dropped one.
"""

from field import *
import re

a = Agent()
for i in range(9):
    a.put(
        "/v1/catalog/register",
        {
            "Node": f"ip-10-0-1-{i}-in-a-region-with-a-long-name",
            "Address": f"10.0.1.{i}",
            "Service": {"Service": "redis-cache-redis", "Port": 6379},
        },
    )
out = a.dig("+noedns", "+ignore", "redis-cache-redis.service.consul", "SRV")
answers, extra = section(out, "ANSWER"), section(out, "ADDITIONAL")
size = int(re.search(r"rcvd: (\d+)", out).group(1))
check(len(answers) >= 1, "an SRV answer is given", out)
check(size <= 512, "512 bytes at most", size)
targets = {r[4].split()[3] for r in answers}
check(
    {r[0] for r in extra if r[3] == "A"} == targets,
    "the additional addresses are those of the targets",
    (targets, extra),
)
done()
