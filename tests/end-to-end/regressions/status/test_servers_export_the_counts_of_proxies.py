"""A known number of calls passes a sidecar, an ingress gateway and a mesh gateway. One proxy restarts.

Expected: the server's counters have exactly these calls, and nothing for a health check of a gateway.
"""

import contextlib
import re
import socket
import ssl

import pytest

from harness.mesh import register_sidecar, start_proxy, write_config_entry
from harness.waiting import wait_for_value, wait_until
from harness.web import serve_http
from regressions.status.calls import call, set_intention, start_gateway
from regressions.status.findings import start_single_server


@pytest.mark.full(reason="four proxies, which report their traffic every five seconds")
def test_servers_export_the_counts_of_proxies():
    agent = start_single_server()
    status = 200
    serve_http(lambda _: (status, ""), ("127.0.0.1", 8080))
    write_config_entry(agent, "service-defaults", "api", Protocol="http")
    listener = {"Port": 8081, "Protocol": "http", "Services": [{"Name": "api", "Hosts": ["api.test"]}]}
    write_config_entry(agent, "ingress-gateway", "edge", Listeners=[listener])
    set_intention(agent, "api", "allow")
    api, web = (
        start_proxy(agent, "-proxy-id", register_sidecar(agent, *it, Port=8080)) for it in (["api"], ["web", ["api"]])
    )
    edge, mesh = (
        start_gateway(agent, "ingress-gateway", "edge", 8445),
        start_gateway(agent, "mesh-gateway", "mesh", 8443),
    )

    def wait_for_listeners(proxy, count):
        wait_until(lambda: proxy.read_log().count("Listening") >= count, "the proxy listens", show=proxy.read_log)

    def read_metrics():
        return agent.get("/v1/praetor/status?format=prometheus", headers=agent.management_headers).text

    def read_counts():
        pattern = r'^praetor_mesh_calls_total{datacenter="dc1",(.*)} ([1-9]\d*)$'
        samples = re.findall(pattern, read_metrics(), re.M)
        return {" ".join(re.findall('"(.*?)"', labels)): int(value) for labels, value in samples}

    for proxy, count in ((api, 1), (web, 2), (edge, 1), (mesh, 1)):
        wait_for_listeners(proxy, count)
    assert [call(9000, timeout=30) for _ in range(3)] == [200] * 3
    assert [call(8081, host, timeout=30, address=agent.address) for host in ("api.test", "other.test")] == [200, 404]
    socket.create_connection((agent.address, 8443)).close()
    domain = agent.manage("GET", "/v1/connect/ca/roots")["TrustDomain"]
    for name in ("api", "missing"):
        # The handshake fails, because this client does not trust the mesh. The gateway has connected by then.
        with socket.create_connection((agent.address, 8443)) as connection, contextlib.suppress(OSError):
            server_name = f"{name}.default.dc1.internal.{domain}"
            ssl.create_default_context().wrap_socket(connection, server_hostname=server_name)
    expected = {
        "api web source passed": 3,
        "api web destination passed": 3,
        "api edge source passed": 1,
        "api edge destination passed": 1,
        "edge source no-route": 1,
        "api mesh source passed": 1,
        "mesh source no-route": 1,
    }
    wait_for_value(read_counts, expected, "the counters have each call", pause=0.5)
    assert 'source="web",reporter="source",le="+Inf"} 3\n' in read_metrics(), "the histogram has each call"

    web.stop()
    web.start()
    wait_for_listeners(web, 4)
    assert call(9000, timeout=30) == 200
    status = 500
    assert call(9000, timeout=30) == 500
    for reporter in ("source", "destination"):
        expected |= {f"api web {reporter} passed": 4, f"api web {reporter} failed": 1}
    wait_for_value(read_counts, expected, "the counters continue after the restart", pause=0.5)
