"""What a warning does to an instance: DNS still names it, with its weight for warnings, unless only_passing is set.
And `ADDRESS.addr.consul` responded to every type with an A record.

https://github.com/hashicorp/consul/issues/10963
https://github.com/hashicorp/consul/pull/4468
https://github.com/hashicorp/consul/issues/2139
https://github.com/hashicorp/consul/issues/1998
https://github.com/hashicorp/consul/issues/10393
"""

from harness.dns import parse_section, parse_status
from harness.waiting import wait_for_value


def test_weights_and_warnings(agent):
    for i, state in enumerate(("passing", "warning", "critical")):
        agent.put(
            "/v1/catalog/register",
            {
                "Node": f"m{i}",
                "Address": f"10.9.0.{i}",
                "Service": {"Service": "pg", "Port": 5432, "Weights": {"Passing": 10, "Warning": 5}},
                "Check": {"CheckID": "c", "Name": "c", "Status": state},
            },
        )

    def read_weights():
        return {r.split()[3].split(".")[0]: r.split()[1] for r in agent.resolve("pg.service.consul", "SRV")}

    assert read_weights() == {"m0": "10", "m1": "5"}, "an instance with a warning has its weight for warnings"
    assert sorted(agent.resolve("pg.service.consul")) == ["10.9.0.0", "10.9.0.1"], (
        "an instance with a warning has an A record"
    )
    agent.configure({"dns_config": {"only_passing": True}})
    agent.put("/v1/agent/reload")
    wait_for_value(read_weights, {"m0": "10"}, "only_passing removes the instance with a warning")
    for kind in ("MX", "TXT", "AAAA"):
        out = agent.dig("0a090001.addr.consul", kind)
        assert parse_status(out) == "NOERROR" and not parse_section(out, "ANSWER"), (
            f"a name under addr.consul has no {kind} record"
        )
    assert agent.resolve("0a090001.addr.consul") == ["10.9.0.1"], "a name under addr.consul has an A record"
