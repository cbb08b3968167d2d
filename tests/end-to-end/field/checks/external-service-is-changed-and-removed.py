"""A changed external service kept the old target's status and the old node address, and no command removed the service."""

from field import *

agent = Agent()
agent.cli("settings", "external-checks", "-allow", f"{agent.host}/32")


def add(host, interval):
    return agent.cli("services", "add-external", "db", "-address", host, "-port", "8500", "-interval", interval)


add(agent.host, "1s")
check(until(lambda: agent.get("/v1/health/service/db?passing").json), "the check passes")
check("Replaced" in add("192.0.2.1", "24h").out, "the command says that it replaces the instance")
[instance] = agent.get("/v1/health/service/db").json
check(instance["Node"]["Address"] == "192.0.2.1", "the node has the new address", instance)
check(instance["Checks"][0]["Status"] == "critical", "the new target does not inherit the status", instance)
check("db-external" in agent.cli("health", "db").out, "the suggested command shows the instance")
check(
    agent.cli("services", "remove-external", "consul", "-node", agent.node).returncode == 1, "an agent's node is safe"
)
removed = agent.cli("services", "remove-external", "db")
check(
    agent.get("/v1/catalog/node/db-external").json is None, "one command removes the service and its node", removed.err
)
done()
