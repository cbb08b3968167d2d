"""A service calls two TCP services through a terminating gateway. A firewall then blocks one of them, and an
intention denies the other. The source's sidecar still connects to the gateway.

Expected: `status` and `troubleshoot call` report both outages.
"""

import pytest

from harness.faults import drop_packets
from harness.mesh import register_sidecar, start_proxy
from harness.web import serve_http
from regressions.status.calls import keep_calling, set_intention, start_terminating_gateway, wait_for_verdict
from regressions.status.findings import start_single_server, wait_for_status


@pytest.mark.full(reason="two proxies, which report their traffic every five seconds")
def test_outage_behind_a_terminating_gateway():
    agent = start_single_server()
    ports = {"db": 5432, "cache": 6379}
    start_terminating_gateway(agent, ports)
    start_proxy(agent, "-proxy-id", register_sidecar(agent, "web", ports))
    for number, (name, port) in enumerate(ports.items()):
        serve_http(lambda _: (200, ""), ("127.0.0.1", port))
        set_intention(agent, name, "allow")
        keep_calling(9000 + number)
    for name in ports:
        wait_for_verdict(agent, name, "calls succeed")

    drop_packets("ipproto tcp dport 5432")
    set_intention(agent, "cache", "deny")
    wait_for_status(agent, 3, "web -> db: Most of the observed calls fail.*:5432", "status reports the firewall")
    wait_for_status(agent, 3, "web -> cache: The destination denies", "status reports the denials")
    assert "calls succeed" not in wait_for_verdict(agent, "db", "Most of the observed calls fail")
    assert "calls succeed" not in wait_for_verdict(agent, "cache", "denies most of the observed calls")
