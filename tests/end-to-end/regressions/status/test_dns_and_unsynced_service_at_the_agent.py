"""Under default deny, DNS has no token and a service's file has none. No name resolves, and the service never
reaches the catalog.

Expected: the status of that agent has a finding for each, and the log has one line about DNS.
"""

from harness.acl import AclAgent, build_acl_config
from harness.dns import parse_status
from harness.waiting import wait_until


def test_dns_and_unsynced_service_at_the_agent():
    agent = AclAgent(config={**build_acl_config(), "services": [{"name": "orphan", "port": 80}]})

    def read_findings_by_kind():
        return {it["Kind"]: it for it in agent.manage("GET", "/v1/praetor/status")["Findings"]}

    assert parse_status(agent.dig("consul.service.consul")) == "NXDOMAIN", "DNS resolves nothing"
    assert "no ACL token" in read_findings_by_kind().get("dns", {}).get("Detail", ""), (
        "status says that DNS has no token"
    )
    wait_until(
        lambda: "orphan" in read_findings_by_kind().get("unsynced", {}).get("Problem", ""),
        "status names the service that the catalog rejects",
        show=read_findings_by_kind,
    )
    wait_until(lambda: "DNS cannot resolve services" in agent.read_log(), "the log says that DNS has no token")

    agent.configure(
        {**build_acl_config({"dns": "root"}), "services": [{"name": "orphan", "port": 80, "token": "root"}]}
    )
    agent.run_root_cli("reload")
    wait_until(
        lambda: not {"dns", "unsynced"} & set(read_findings_by_kind()),
        "both findings are gone after the repair",
        show=read_findings_by_kind,
    )
    assert agent.read_log().count("DNS cannot resolve services") == 1, "the log has the line about DNS only once"
