"""Prometheus scrapes a mesh with the intervals of the guide. A deployment and a rolling restart happen under traffic.
Then six faults that no health check sees begin at the same time, each with its own service.

Expected: each fault fires its alert within ten minutes. The deployment, the restarts, long polls, streams and a scanner
fire none. If PRAETOR_FROM names an older executable, the cluster starts with it, and the restart is an upgrade.
Run pytest with -rP to see the time to each alert.
"""

import os
import time

import pytest

from harness.faults import drop_packets
from harness.files import get_binary
from harness.mesh import register_sidecar, start_proxy, write_config_entry
from harness.waiting import run_in_background, wait_until
from harness.web import serve_http
from regressions.status.calls import call, keep_calling, set_intention, start_gateway, start_terminating_gateway
from regressions.status.findings import start_healthy_cluster
from regressions.status.prometheus import Prometheus

# The application of each service listens on its port. The external services are behind a terminating gateway.
SIDECAR_PORTS = {"steady": 8001, "crashing": 8002, "frozen": 8003}
EXTERNAL_PORTS = {"blocked": 8004, "denied": 8005, "slow": 8006, "poll": 8007, "stream": 8008}
UPSTREAM_PORTS = {name: 9000 + number for number, name in enumerate(SIDECAR_PORTS | EXTERNAL_PORTS)}
INGRESS_PORTS = {"mistyped": 8101, "scanned": 8102}

# For each faulty service or gateway, the alerts that describe its fault.
EXPECTED = {
    "crashing": {"PraetorCallsFail"},
    "frozen": {"PraetorCallsFail", "PraetorCallsDegraded"},
    "blocked": {"PraetorCallsFail"},
    "denied": {"PraetorCallsFail"},
    "slow": {"PraetorCallsSlow"},
    "mistyped": {"PraetorCallsHaveNoRoute"},
}


class Mesh:
    """All services and proxies, on one client agent."""

    def __init__(self, agent):
        self.agent, self.has_crashed, self.is_slow = agent, False, False
        self.start_applications()
        for name in UPSTREAM_PORTS:
            protocol = "tcp" if name in ("blocked", "denied") else "http"
            write_config_entry(agent, "service-defaults", name, Protocol=protocol)
            set_intention(agent, name, "allow")
        write_config_entry(agent, "service-resolver", "poll", RequestTimeout="60s")
        self.proxies = {"egress": start_terminating_gateway(agent, EXTERNAL_PORTS)}
        for instance in ("steady-1", "crashing-1", "frozen-1", "frozen-2"):
            self.start_instance(instance)
        self.proxies["web"] = start_proxy(agent, "-proxy-id", register_sidecar(agent, "web", UPSTREAM_PORTS))
        for name, port in INGRESS_PORTS.items():
            self.route(name, "shop.test")
            self.proxies[name] = start_gateway(agent, "ingress-gateway", name, port + 100)

    def start_applications(self):
        def send_stream(request):
            request.wfile.write(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n")
            request.rfile.read()

        responders = {
            "crashing": lambda _: None if self.has_crashed else (200, ""),
            "slow": lambda _: time.sleep(2.5 if self.is_slow else 0) or (200, ""),
            "poll": lambda _: time.sleep(30) or (200, ""),
            "stream": send_stream,
        }
        for name, port in (SIDECAR_PORTS | EXTERNAL_PORTS).items():
            serve_http(responders.get(name, lambda _: (200, "")), ("127.0.0.1", port))

    def start_instance(self, instance):
        name = instance.split("-")[0]
        check = {"TTL": "1h", "Status": "passing"}
        sidecar = register_sidecar(self.agent, name, ID=instance, Port=SIDECAR_PORTS[name], Check=check)
        self.proxies[instance] = start_proxy(self.agent, "-proxy-id", sidecar)

    def route(self, gateway, host):
        listener = {
            "Port": INGRESS_PORTS[gateway],
            "Protocol": "http",
            "Services": [{"Name": "steady", "Hosts": [host]}],
        }
        write_config_entry(self.agent, "ingress-gateway", gateway, Listeners=[listener])

    def start_traffic(self):
        for name in (*SIDECAR_PORTS, "blocked", "denied", "slow"):
            wait_until(lambda: call(UPSTREAM_PORTS[name]) == 200, f"web reaches {name}")
            keep_calling(UPSTREAM_PORTS[name], pause=1, timeout=4)
        for timeout in (25, 60):
            keep_calling(UPSTREAM_PORTS["poll"], pause=10, timeout=timeout)
        keep_calling(UPSTREAM_PORTS["stream"], pause=10, timeout=60)
        for port in INGRESS_PORTS.values():
            keep_calling(port, pause=5, host="shop.test", address=self.agent.address)
        keep_calling(INGRESS_PORTS["scanned"], pause=0.5, host="unknown.test", address=self.agent.address)

    def deploy(self):
        self.start_instance("steady-2")
        wait_until(lambda: "Listening" in self.proxies["steady-2"].read_log(), "the new instance listens")
        self.agent.manage("PUT", "/v1/agent/service/deregister/steady-1")
        self.proxies.pop("steady-1").stop()

    def pass_checks(self):
        """A TTL check keeps its status across a restart of the agent only if it has had an update."""
        for check in self.agent.manage("GET", "/v1/agent/checks"):
            self.agent.manage("PUT", f"/v1/agent/check/pass/{check}")

    def restart_proxies(self):
        for proxy in self.proxies.values():
            proxy.stop()
            proxy.command[0] = self.agent.binary
            proxy.start()

    def start_faults(self):
        run_in_background(self.crash_repeatedly)
        self.proxies["frozen-1"].freeze()
        drop_packets(f"ipproto tcp dport {EXTERNAL_PORTS['blocked']}")
        self.agent.manage("DELETE", "/v1/config/service-intentions/denied")
        self.route("mistyped", "shpo.test")
        self.is_slow = True

    def crash_repeatedly(self):
        while True:
            for self.has_crashed, result, seconds in ((True, "fail", 50), (False, "pass", 30)):
                self.agent.manage("PUT", f"/v1/agent/check/{result}/service:crashing-1")
                time.sleep(seconds)


@pytest.mark.full(reason="the rules wait for up to seven minutes")
@pytest.mark.timeout(1200, func_only=True)
def test_prometheus_alerts_on_failing_calls(monkeypatch):
    with monkeypatch.context() as older:
        older.setenv("PRAETOR_BINARY", os.environ.get("PRAETOR_FROM") or get_binary())
        servers, (worker,) = start_healthy_cluster(clients=1)
    prometheus = Prometheus(servers)
    mesh = Mesh(worker)
    mesh.start_traffic()
    prometheus.wait_for_series("count_over_time(up[5m]) > 3", "Prometheus has scraped the servers", seconds=180)

    mesh.deploy()
    mesh.pass_checks()
    for machine in (*servers, worker):
        machine.stop()
        machine.binary = machine.command[0] = get_binary()
        machine.start()
        wait_until(
            lambda: servers[0].try_get("/v1/operator/autopilot/health", headers=worker.management_headers),
            f"the servers are healthy after the restart of {machine.node}",
        )
    mesh.restart_proxies()
    for name in ("steady", "blocked"):
        wait_until(lambda: call(UPSTREAM_PORTS[name]) == 200, f"web reaches {name} again")
    steady = 'praetor_mesh_calls_total{source="web",service_name="steady",outcome="passed"}'
    prometheus.wait_for_series(f"{steady} > 40", "Prometheus has the calls", seconds=180)

    def read_fired():
        series = prometheus.query('count_over_time(ALERTS{alertstate="firing"}[1h])')
        assert series is not None, "Prometheus responds"
        labels = [it["metric"] for it in series]
        return {(it.get("service_name") or it.get("source"), it["alertname"]) for it in labels}

    assert read_fired() == set(), "the deployment and the restarts have fired no alert"
    mesh.start_faults()
    began, fired = time.monotonic(), {}

    def have_all_fired():
        for alert in read_fired() - fired.keys():
            fired[alert] = round(time.monotonic() - began)
        # An alert that the restarts have caused would fire within eight minutes.
        return time.monotonic() - began > 480 and all(
            any((name, alert) in fired for alert in alerts) for name, alerts in EXPECTED.items()
        )

    wait_until(have_all_fired, "each fault fires its alert", seconds=600, pause=5, show=lambda: fired)
    print(f"Seconds to each alert: {fired}")
    assert {name for name, _ in fired} == EXPECTED.keys(), f"only the faults fire alerts: {fired}"
    assert ("crashing", "PraetorServiceCrashLoops") in fired, "the health checks also show the crash loop"
    for name, outcome in (("poll", "cancelled"), ("poll", "passed"), ("stream", "passed")):
        selector = f'praetor_mesh_calls_total{{service_name="{name}",outcome="{outcome}"}}'
        assert prometheus.query(f"{selector} > 10"), f"the quiet service {name} has had calls that are {outcome}"
    assert not prometheus.query(f"max_over_time(rate({steady}[2m])[1h:15s]) > 1.5"), (
        "the rate of one call per second shows no spike after the restarts"
    )
