"""With enable_truncate, a truncated UDP response must have the TC bit, so that the client repeats its query over
TCP. A complete response must not have that bit.

https://github.com/hashicorp/consul/issues/788
https://github.com/hashicorp/consul/issues/375
"""

from harness.agents import Agent


def test_truncate_bit():
    agent = Agent(config={"dns_config": {"enable_truncate": True}})
    for i in range(17):
        agent.put(
            "/v1/catalog/register",
            {"Node": f"m{i}", "Address": f"10.0.99.{i}", "Service": {"Service": "memcached", "Port": 11211}},
        )
    agent.put(
        "/v1/catalog/register", {"Node": "m0", "Address": "10.0.99.0", "Service": {"Service": "single", "Port": 1}}
    )
    out = agent.dig("+noedns", "+ignore", "memcached.service.consul")
    assert " tc" in out.split("flags:")[1].split(";")[0], f"a truncated response has the TC bit: {out}"
    assert len(agent.resolve("+noedns", "memcached.service.consul")) == 17, (
        "a client that retries over TCP gets all 17 addresses"
    )
    out = agent.dig("+noedns", "+ignore", "single.service.consul")
    assert " tc" not in out.split("flags:")[1].split(";")[0], f"a complete response has no TC bit: {out}"
