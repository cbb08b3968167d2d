"""The status metrics name a service only if the token may read the service, and say when they are incomplete."""

import re

from harness.acl import READ_ALL, build_token_header
from harness.machines import Machine

AGENT = 'agent_prefix "" { policy = "read" } '


def test_metrics_name_only_readable_services():
    server = Machine(0, "s1")
    server.init()
    for name in ("billing", "web"):
        failing = {"Name": name, "ServiceID": name, "Status": "critical"}
        registration = {"Node": "n", "Address": "10.0.0.1", "Service": {"Service": name}, "Check": failing}
        server.manage("PUT", "/v1/catalog/register", registration)

    def scrape(rules):
        return server.get(
            "/v1/praetor/status?format=prometheus", headers=build_token_header(server.create_token(rules))
        )

    assert scrape(READ_ALL).status == 403, "the metrics need agent:read"
    for rules, services in (
        ("", set()),
        ('node "n" { policy = "read" } service "web" { policy = "read" }', {"web"}),
        (READ_ALL, {"billing", "web"}),
    ):
        text = scrape(AGENT + rules).text
        for metric in ("praetor_findings", "praetor_service_instances"):
            named = set(re.findall(rf'{metric}.*service_name="(\w+)"', text)) - {"consul"}
            assert named == services, f"{metric} names {sorted(services)}: {text}"
        assert ('kind="partial"' in text) == (rules != READ_ALL), "a finding says whether services may be hidden"
