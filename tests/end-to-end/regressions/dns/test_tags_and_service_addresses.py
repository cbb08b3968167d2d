"""A tag before the name of the service was ignored, and instances on one node with addresses of their own had the
node's name as SRV target.

Expected: only the tagged instances, whatever the case of letters; a target for each address; `_sip._udp` finds the
tag udp.

https://github.com/hashicorp/consul/issues/21336
https://github.com/hashicorp/consul/pull/21361
https://github.com/hashicorp/consul/issues/1279
https://github.com/hashicorp/consul/issues/5707
"""

from harness.dns import parse_section, parse_status
from harness.waiting import wait_until


def test_tags_and_service_addresses(agent):
    for name, tag, ip in (
        ("db1", "master", "10.5.0.1"),
        ("db2", "replica", "10.5.0.2"),
        ("db3", "replica", "10.5.0.3"),
    ):
        agent.put(
            "/v1/agent/service/register",
            {"Name": "Grafana-db", "ID": name, "Tags": [tag, "v1.2"], "Address": ip, "Port": 5432},
        )
    agent.put("/v1/agent/service/register", {"Name": "sip", "Tags": ["udp"], "Address": "10.5.0.4", "Port": 5060})
    wait_until(lambda: agent.resolve("sip.service.consul"), "the last service resolves")
    for name, expected in {
        "master.grafana-db": ["10.5.0.1"],
        "replica.grafana-db": ["10.5.0.2", "10.5.0.3"],
        "MASTER.Grafana-DB": ["10.5.0.1"],
        "none.grafana-db": [],
        "v1.2.grafana-db": ["10.5.0.1", "10.5.0.2", "10.5.0.3"],
        "master.grafana-db.service.dc1.consul": ["10.5.0.1"],
    }.items():
        full = name if name.endswith("consul") else name + ".service.consul"
        assert sorted(agent.resolve(full)) == expected, f"{full} resolves to the tagged instances"
    out = agent.dig("replica.grafana-db.service.consul", "SRV")
    targets = {r[4].split()[3] for r in parse_section(out, "ANSWER")}
    assert len(targets) == 2 and {r[4] for r in parse_section(out, "ADDITIONAL") if r[3] == "A"} == {
        "10.5.0.2",
        "10.5.0.3",
    }, f"each instance has a target and an address of its own: {out}"
    assert [sorted(agent.resolve(t)) for t in sorted(targets)] == [["10.5.0.2"], ["10.5.0.3"]], (
        f"the targets lead to the addresses: {targets}"
    )
    for name in ("_sip._udp.service.consul", "_sip._udp.consul", "_sip._tcp.service.consul"):
        assert [r.split()[2] for r in agent.resolve(name, "SRV")] == ["5060"], (
            f"{name} is found: {agent.resolve(name, 'SRV')}"
        )
    assert (
        len(agent.resolve("_grafana-db._replica.service.consul", "SRV")) == 2
        and parse_status(agent.dig("_sip._sctp.service.consul", "SRV")) == "NXDOMAIN"
    ), "the second label is a tag"
