"""A deployment drained the last healthy instance, and ended maintenance mode for a version that had crashed.

Expected: `drain` protects the last instance, and `drain -end` trusts only new results. Both need only `service:write`.

https://github.com/hashicorp/consul/issues/9306
"""

from harness.web import serve_http
from regressions.drain.instances import SHORT_WAIT, list_maintenance, list_passing, register, wait_for_passing


def test_deployment_with_the_token_of_a_team(acl_agent):
    agent = acl_agent
    status = 200
    serve_http(lambda _: (status, ""), ("127.0.0.1", 8001))
    team = agent.create_token('service "web" { policy = "write" }')["SecretID"]
    patcher = agent.create_token('node "n0" { policy = "write" }\nservice "web" { policy = "read" }')["SecretID"]
    register(agent, "a", Check={"HTTP": "http://127.0.0.1:8001/", "Interval": "30m", "Status": "passing"})
    register(agent, "b")
    register(agent, "payroll", name="payroll")

    def drain(*flags, token=team):
        return agent.run_cli("drain", *flags, env={"CONSUL_HTTP_TOKEN": token})

    result = drain(token=patcher)
    assert result.returncode == 1 and "web has 0" in result.err and "-except" in result.err, (
        "the node has all instances"
    )
    assert "payroll" not in result.err and not list_maintenance(agent)
    for path in ("/v1/praetor/drain", "/v1/praetor/drain?service=payroll"):
        assert agent.get(path, headers={"X-Consul-Token": team}).status == 403

    result = drain("-service", "a", *SHORT_WAIT)
    assert result.returncode == 0 and "only -wait applied" in result.out, result
    assert list_passing(agent) == ["n0/b"]

    command = {"Action": "drain", "Node": "n0", "ServiceID": "b", "ServiceName": "web", "Keep": 1}
    response = agent.put("/v1/praetor/agent-command", command, headers={"X-Consul-Token": team})
    assert "The drain must wait" in response.text, "the last healthy instance is protected"

    status = 500
    result = drain("-end", "-service", "a", "-timeout", "1s")
    assert result.returncode == 1 and "service:a" in result.err, "the crashed version is noticed"
    wait_for_passing(agent, "n0/b")

    status = 200
    assert drain("-end", "-service", "a").returncode == 0
    assert list_passing(agent) == ["n0/a", "n0/b"], "the command has waited for the catalog"
