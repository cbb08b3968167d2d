"""A changed external service kept the old target's status and the old node address, and no command removed the
service.
"""

from harness.waiting import wait_until


def test_external_service_is_changed_and_removed(agent):
    agent.run_cli("settings", "external-checks", "-allow", f"{agent.address}/32")

    def add(host, interval):
        return agent.run_cli("services", "add-external", "db", "-address", host, "-port", "8500", "-interval", interval)

    add(agent.address, "1s")
    wait_until(lambda: agent.get("/v1/health/service/db?passing").json, "the check passes")
    assert add(agent.address, "1s").err.startswith("Nothing to do"), "the command can be repeated"
    got = add("192.0.2.1", "24h")
    assert got.returncode == 1 and "-interval is 1s, not 24h" in got.err, f"the command names the difference: {got}"
    assert agent.get("/v1/health/service/db?passing").json, "neither command has changed the instance"
    agent.run_cli("services", "remove-external", "db")
    add("192.0.2.1", "24h")
    [instance] = agent.get("/v1/health/service/db").json
    assert instance["Node"]["Address"] == "192.0.2.1", f"the node has the new address: {instance}"
    assert instance["Checks"][0]["Status"] == "critical", f"the new target does not inherit the status: {instance}"
    assert "db-external" in agent.run_cli("health", "db").out, "the suggested command shows the instance"
    assert agent.run_cli("services", "remove-external", "consul", "-node", agent.node).returncode == 1, (
        "an agent's node is safe"
    )
    removed = agent.run_cli("services", "remove-external", "db")
    assert agent.get("/v1/catalog/node/db-external").json is None, (
        f"one command removes the service and its node: {removed.err}"
    )
