"""An operator causes ten faults in a mesh whose health checks all pass, while a scanner fails handshakes at the gateway.

Expected: before the fault, there is no finding and no alert. Afterwards, the first finding of `status` and of the web UI
is the cause, `troubleshoot call` names that cause first, and an alert fires.
"""

import re
import socket
import subprocess
import time

import pytest

from harness.mesh import write_config_entry
from harness.waiting import wait_until
from regressions.status.findings import read_findings, start_healthy_cluster, start_single_server
from regressions.status.prometheus import Prometheus
from regressions.status.shop import GATEWAY_PORT, UPSTREAM_PORT, Shop

slow = pytest.mark.full(reason="each fault needs a cluster and Prometheus for more than a minute")


class Diagnosis:
    """A healthy shop, and the tools that watch it."""

    def __init__(self, api_protocol="http"):
        servers, (worker,) = start_healthy_cluster(clients=1)
        self.server = servers[0]
        self.shop = Shop(worker, api_protocol)
        self.shop.start_visits()
        for call in (("web", "api"), ("edge", "web")):
            wait_until(
                lambda: "calls succeed" in self.explain(*call).out and self.explain(*call).returncode == 0,
                f"troubleshoot call {call} finds no problem",
                pause=1,
                show=lambda: self.explain(*call).out,
            )
        wait_until(lambda: not self.list_findings(), "the shop has no finding", pause=1, show=self.list_findings)
        self.prometheus = Prometheus(servers, interval="5s", hurries=True)
        scanner = 'praetor_mesh_calls_total{source="edge",outcome="handshake-failed"}'
        self.prometheus.wait_for_series(f"rate({scanner}[30s]) > 0 and on () absent(ALERTS)", "no alert is pending")

    def explain(self, source, destination):
        return self.server.run_cli("troubleshoot", "call", source, destination)

    def list_findings(self):
        return self.server.manage("GET", "/v1/praetor/status")["Findings"] or []

    def expect(self, kind, text, alert, calls=(("web", "api"), ("edge", "web"))):
        """`text` is a pattern for the first finding and for the first step that does not pass."""

        def is_first(findings):
            first = findings[0] if findings else {}
            whole = " ".join(first.get(it, "") for it in ("Problem", "Detail", "Remedy"))
            return first.get("Kind") == kind and re.search(text, whole)

        def read_first_problem(call):
            steps = re.split(r"\n(?=\S)", self.explain(*call).out)
            return next((it for it in steps if not it.startswith("PASSING")), "")

        wait_until(
            lambda: is_first(self.list_findings()) and is_first(read_findings(self.server)),
            f"the first finding is {kind}",
            seconds=120,
            pause=1,
            show=self.list_findings,
        )
        for call in calls:
            wait_until(
                lambda: re.search(text, read_first_problem(call), re.S),
                f"troubleshoot call {call} names the cause first",
                pause=1,
                show=lambda: self.explain(*call).out,
            )
        self.prometheus.wait_for_series(f'ALERTS{{alertstate="firing",{alert}}}', "the alert fires", seconds=120)


@slow
def test_rate_limit_is_too_low():
    diagnosis = Diagnosis()
    limits = {"InstanceLevel": {"RequestsPerSecond": 1, "RequestsMaxBurst": 1}}
    write_config_entry(diagnosis.server, "service-defaults", "api", Protocol="http", RateLimits=limits)
    alert = 'alertname="PraetorCallsFail",source="web",service_name="api"'
    diagnosis.expect("calls-fail", "over the rate limit.*Raise the rate limit", alert)


@slow
def test_application_has_another_port():
    diagnosis = Diagnosis()
    diagnosis.shop.register_api(port=8999)
    alert = 'alertname="PraetorCallsFail",source="web",service_name="api"'
    diagnosis.expect("calls-fail", "cannot connect to .*:8999.*Check that a process listens", alert)


@slow
def test_certificate_of_the_gateway_expires():
    diagnosis = Diagnosis()
    diagnosis.shop.install_certificate("shop.test", days=0)
    alert = 'alertname="PraetorCertificateProblem",severity="critical",service_name="edge"'
    diagnosis.expect("gateway-certificate", "shop expired at", alert, calls=[("edge", "web")])


@slow
def test_token_of_a_service_is_deleted():
    diagnosis = Diagnosis()
    diagnosis.server.manage("DELETE", f"/v1/acl/token/{diagnosis.shop.api_token['AccessorID']}")
    alert = 'alertname="PraetorWarningFinding",kind="proxy-disconnected",service_name="api"'
    diagnosis.expect("proxy-disconnected", "ACL token exists", alert, calls=[("web", "api")])


@slow
def test_agent_restarts_after_the_token_of_its_service_was_deleted():
    diagnosis = Diagnosis()
    # A TTL check keeps its status across a restart only if it has had an update.
    diagnosis.shop.agent.manage("PUT", "/v1/agent/check/pass/service:web-sidecar-proxy")
    diagnosis.server.manage("DELETE", f"/v1/acl/token/{diagnosis.shop.api_token['AccessorID']}")
    diagnosis.shop.agent.stop()
    diagnosis.shop.agent.start()
    alert = 'alertname="PraetorCriticalFinding",kind="unsynced",service_name="api"'
    diagnosis.expect("unsynced", "api on c1 cannot be synced.*ACL not found.*services update", alert)


def test_upstream_port_is_taken():
    diagnosis = Diagnosis()
    diagnosis.shop.web_proxy.stop()
    with socket.create_server(("127.0.0.1", UPSTREAM_PORT)):
        diagnosis.shop.web_proxy.start()
        alert = 'alertname="PraetorCriticalFinding",kind="proxy-no-listener",service_name="web"'
        diagnosis.expect("proxy-no-listener", f"{UPSTREAM_PORT}: Address already in use", alert)


@slow
def test_tcp_service_responds_with_status_500():
    diagnosis = Diagnosis(api_protocol="tcp")
    diagnosis.shop.respond = lambda _: (500, "")
    advice = 'errors of api are invisible.*Protocol = "http"'
    alert = 'alertname="PraetorErrorsInvisible",source="web",service_name="api"'
    diagnosis.expect("errors-invisible", advice, alert, calls=[("edge", "web")])
    wait_until(lambda: re.search(advice, diagnosis.explain("web", "api").out, re.S), "the call to api has the advice")


@slow
def test_two_of_five_calls_take_eight_seconds():
    diagnosis = Diagnosis()
    diagnosis.shop.respond = lambda request: time.sleep(8 if request.path == "/checkout" else 0) or (200, "")
    alert = 'alertname="PraetorCallsSlow",source="web",service_name="api"'
    diagnosis.expect("calls-slow", "api: Some of the observed calls are slow", alert)


@slow
def test_two_of_five_calls_are_denied():
    diagnosis = Diagnosis()
    permissions = [{"Action": "allow", "HTTP": {"PathExact": it}} for it in ("/", "/chekout")]
    sources = [{"Name": "web", "Permissions": permissions}]
    write_config_entry(diagnosis.server, "service-intentions", "api", Sources=sources)
    alert = 'alertname="PraetorCallsDegraded",source="web",service_name="api"'
    share = r"[34]\d% of .* are denied"
    diagnosis.expect("calls-denied", share, alert, calls=[("edge", "web")])
    wait_until(lambda: re.search(share, diagnosis.explain("web", "api").out), "the call to api has the share")


@slow
def test_certificate_of_the_gateway_has_another_name():
    diagnosis = Diagnosis()
    diagnosis.shop.install_certificate("staging.test")
    alert = 'alertname="PraetorHandshakesFail",source="edge"'
    diagnosis.expect("gateway-handshakes", "TLS handshakes fail", alert, calls=[("edge", "web")])


@slow
def test_clients_that_check_the_name_after_the_handshake_are_counted_too():
    """curl completes the handshake with a certificate for another name, and then closes the connection."""
    agent = start_single_server()
    Shop(agent, "http")
    url, route = f"https://other.test:{GATEWAY_PORT}/", f"other.test:{GATEWAY_PORT}:{agent.address}"

    def read_details():
        subprocess.run(["curl", "--silent", "--noproxy", "*", "--cacert", "root.pem", "--resolve", route, url])
        return " ".join(it.get("Detail", "") for it in read_findings(agent) if it["Kind"] == "gateway-handshakes")

    wait_until(lambda: "no certificate has the host name other.test" in read_details(), "the gateway has a finding")
