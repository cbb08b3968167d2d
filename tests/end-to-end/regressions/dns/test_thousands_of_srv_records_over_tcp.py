"""With thousands of instances an SRV query over TCP got no response at all ("dns: message too large").

Expected: as many responds as fit, each with its address, and a message that can be read.

https://github.com/hashicorp/consul/issues/3850 (bug, fixed in 1.0.7)
"""

from harness.dns import parse_section, parse_status


def test_thousands_of_srv_records_over_tcp(agent):
    weights = {"Passing": 1, "Warning": 1}
    for start in range(0, 1200, 60):
        agent.put(
            "/v1/txn",
            [
                o
                for i in range(start, start + 60)
                for o in (
                    {
                        "Node": {
                            "Verb": "set",
                            "Node": {
                                "Node": f"node-with-a-long-name-{i:05}",
                                "Address": f"10.2.{i // 250}.{i % 250}",
                                "Datacenter": "dc1",
                            },
                        }
                    },
                    {
                        "Service": {
                            "Verb": "set",
                            "Node": f"node-with-a-long-name-{i:05}",
                            "Service": {"ID": "web", "Service": "web", "Port": 80, "Weights": weights},
                        }
                    },
                )
            ],
        )
    assert len(agent.get("/v1/catalog/service/web").json) == 1200, "1200 instances are registered"
    out = agent.dig("+tcp", "web.service.consul", "SRV")
    answers, extra = parse_section(out, "ANSWER"), parse_section(out, "ADDITIONAL")
    assert parse_status(out) == "NOERROR" and len(answers) > 300, (
        f"the TCP response has hundreds of SRV records: {out[:600]}"
    )
    assert {r[4].split()[3] for r in answers} == {r[0] for r in extra if r[3] == "A"}, (
        f"each SRV record has an address record: {len(answers)}, {len(extra)}"
    )
    out = agent.dig("+tcp", "web.service.consul")
    assert parse_status(out) == "NOERROR" and len(parse_section(out, "ANSWER")) == 1200, (
        f"the TCP response has all 1200 addresses: {out[:600]}"
    )
