"""A check gets neither more nor less trust than in Consul."""

import pytest

from harness.acl import READ_ALL, build_token_header
from harness.agents import Agent
from harness.clusters import start_client
from harness.waiting import wait_until


def run_check(agent, **check):
    agent.put("/v1/agent/service/register", {"Name": "web", "Check": check}).require_ok()
    wait_until(lambda: agent.get("/v1/agent/checks").json["service:web"]["Output"], "the check has run")
    return agent.get("/v1/agent/checks").json["service:web"]


def test_alias_check_does_not_borrow_the_agent_token(acl_agent):
    policy = acl_agent.create_policy('service "web" { policy = "write" } node_prefix "" { policy = "read" }')
    acl_agent.manage("PUT", "/v1/acl/token/00000000-0000-0000-0000-000000000002", {"Policies": [{"ID": policy["ID"]}]})
    check = {"Name": "login", "ServiceID": "db", "Status": "critical", "Output": "private"}
    node = {"Node": "sql", "Address": "10.0.0.1", "Service": {"Service": "db"}, "Check": check}
    acl_agent.manage("PUT", "/v1/catalog/register", node)
    output = run_check(acl_agent, AliasNode="sql", AliasService="db")["Output"]
    assert output == "Service db could not be found on node sql", "an anonymous client learns nothing about db"


def test_alias_check_shows_the_output_once_its_token_may_read_it(acl_agent):
    """Bug: the output stayed hidden until the aliased check changed, also after a start without servers."""

    def read_output():
        return acl_agent.manage("GET", "/v1/agent/checks")["service:web"]["Output"]

    acl_agent.manage("PUT", "/v1/agent/service/register", {"Name": "db", "Check": {"TTL": "1h"}})
    acl_agent.manage("PUT", "/v1/agent/check/fail/service:db?note=private")
    token = acl_agent.create_token('service "web" { policy = "write" }')
    web = {"Name": "web", "Check": {"AliasService": "db"}}
    acl_agent.put("/v1/agent/service/register", web, headers=build_token_header(token)).require_ok()
    wait_until(lambda: "lacks permission" in read_output(), "the output is hidden")

    policies = [*token["Policies"], {"ID": acl_agent.create_policy(READ_ALL)["ID"]}]
    acl_agent.manage("PUT", f"/v1/acl/token/{token['AccessorID']}", {"Policies": policies})

    wait_until(lambda: "private" in read_output(), "the output is shown")


@pytest.mark.full(reason="two agents with TLS")
def test_check_trusts_the_certificates_of_auto_encrypt():
    server = Agent(start=False)
    server.run_cli("tls", "ca", "create")
    server.run_cli("tls", "cert", "create", "-server")
    trust = {"ca_file": "consul-agent-ca.pem"}
    pair = {"cert_file": "dc1-server-consul-0.pem", "key_file": "dc1-server-consul-0-key.pem"}
    server.configure({**trust, **pair, "auto_encrypt": {"allow_tls": True}})
    server.start()
    config = {**trust, "auto_encrypt": {"tls": True}, "ports": {"https": 8501}, "enable_agent_tls_for_checks": True}
    client = start_client(1, config=config)
    url = f"https://{client.address}:8501/v1/status/leader"
    assert run_check(client, HTTP=url, TLSServerName="localhost", Interval="1s")["Status"] == "passing"
