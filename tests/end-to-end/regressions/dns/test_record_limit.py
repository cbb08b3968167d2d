"""Clients that sort addresses took the same one always, and the limit that was to help held for small responses
only.

Expected: with a_record_limit one address per response, over UDP, EDNS and TCP, another each time; SRV has all.

https://github.com/hashicorp/consul/issues/3937
https://github.com/hashicorp/consul/issues/3355
https://github.com/hashicorp/consul/issues/10694 (open)
https://github.com/hashicorp/consul/issues/1583
"""

from harness.agents import Agent


def test_record_limit():
    agent = Agent(config={"dns_config": {"a_record_limit": 1, "udp_answer_limit": 5}})
    ips = {f"10.4.0.{i}" for i in range(1, 7)}
    for ip in ips:
        agent.put(
            "/v1/catalog/register", {"Node": "m" + ip[-1], "Address": ip, "Service": {"Service": "web", "Port": 80}}
        )
    for how in ("+noedns", "+bufsize=4096", "+tcp"):
        seen = [agent.resolve(how, "web.service.consul") for _ in range(60)]
        assert {len(s) for s in seen} == {1} and {s[0] for s in seen} == ips, (
            f"with {how}, each response has one address, and all addresses occur: {seen}"
        )
    assert len(agent.resolve("+tcp", "web.service.consul", "SRV")) == 6 and len(
        agent.resolve("+noedns", "web.service.consul", "SRV")
    ) in (2, 3, 4, 5), "a_record_limit does not apply to SRV records"
