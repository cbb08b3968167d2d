"""Nine instances whose node names are long: an SRV query over plain UDP came back with an empty answer section and nine
additional records.

Expected: some SRV records, each with the address of its target, in at most 512 bytes, and no record of a dropped
one.

https://github.com/hashicorp/consul/issues/1931 (bug, fixed in 0.6.5)
"""

import re

from harness.dns import parse_section


def test_large_srv_response_is_not_truncated_to_nothing(agent):
    for i in range(9):
        agent.put(
            "/v1/catalog/register",
            {
                "Node": f"ip-10-0-1-{i}-in-a-region-with-a-long-name",
                "Address": f"10.0.1.{i}",
                "Service": {"Service": "redis-cache-redis", "Port": 6379},
            },
        )
    out = agent.dig("+noedns", "+ignore", "redis-cache-redis.service.consul", "SRV")
    answers, extra = parse_section(out, "ANSWER"), parse_section(out, "ADDITIONAL")
    size = int(re.search(r"rcvd: (\d+)", out).group(1))
    assert len(answers) >= 1, f"an SRV answer is given: {out}"
    assert size <= 512, "the response has at most 512 bytes"
    targets = {r[4].split()[3] for r in answers}
    assert {r[0] for r in extra if r[3] == "A"} == targets, (
        f"the additional addresses are those of the targets: {extra}"
    )
