"""One of two sidecars of a service freezes. Its check still passes, so the clients give up half of their calls.

Expected: `status` and `troubleshoot call` report the failing calls, and name the instance.
"""

import pytest

from harness.mesh import register_sidecar, start_proxy, write_config_entry
from harness.waiting import wait_until
from harness.web import serve_http
from regressions.status.calls import keep_calling, set_intention, wait_for_verdict
from regressions.status.findings import read_findings, start_single_server


@pytest.mark.full(reason="three proxies, which report their traffic every five seconds")
def test_one_sidecar_is_frozen():
    agent = start_single_server()
    serve_http(lambda _: (200, ""), ("127.0.0.1", 8080))
    write_config_entry(agent, "service-defaults", "api", Protocol="http")
    set_intention(agent, "api", "allow")
    ids = [register_sidecar(agent, "api", ID=it, Port=8080) for it in ("api1", "api2")]
    frozen, *_ = [start_proxy(agent, "-proxy-id", it) for it in (*ids, register_sidecar(agent, "web", ["api"]))]
    keep_calling(9000)
    wait_for_verdict(agent, "api", "calls succeed")

    frozen.freeze()
    error = f"{agent.address}:21000 did not respond before the client gave up"
    wait_until(
        lambda: [it for it in read_findings(agent) if it.get("Source") == "web" and error in it["Detail"]],
        "a finding names the frozen instance",
        pause=0.5,
        show=lambda: read_findings(agent),
    )
    assert "calls succeed" not in wait_for_verdict(agent, "api", "of the observed calls fail")
