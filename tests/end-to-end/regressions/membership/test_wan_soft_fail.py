"""Trouble in the WAN's gossip stopped all requests to a datacenter whose servers responded well.

Expected: gossip's "failed" is advice; requests are forwarded as long as port 8300 responds.

https://github.com/hashicorp/consul/pull/2801 (WAN soft fail, since 0.8)
"""

import pytest

from harness.clusters import read_members, start_cluster
from harness.dns import parse_status
from harness.faults import drop_packets
from harness.waiting import wait_until


@pytest.mark.full(reason="it starts several agents, and waits for gossip or elections")
def test_wan_soft_fail():
    (near,) = start_cluster(1)
    (far,) = start_cluster(1, first=1, dc="dc2")
    near.run_cli("join", "-wan", far.address)
    far.put("/v1/agent/service/register", {"Name": "web"})
    wait_until(
        lambda: near.put("/v1/kv/k?dc=dc2", "v").status == 200 and near.resolve("web.service.dc2.consul"),
        "dc2 is reached",
    )
    for protocol in ("udp", "tcp"):
        drop_packets(f"ipproto {protocol} dport 8302")
    wait_until(lambda: read_members(near, "?wan=1").get("n1.dc2") == 4, "gossip marks the server of dc2 as failed")
    got = near.get("/v1/kv/k?dc=dc2&raw")
    assert got.text == "v", "#2801: a read is still forwarded"
    got = near.put("/v1/kv/k?dc=dc2", "w")
    assert got.text == "true", "#2801: a write is still forwarded"
    got = near.dig("web.service.dc2.consul")
    assert parse_status(got) == "NOERROR", "#2801: DNS still resolves the other datacenter"
