"""Runs health checks once, and collects their results."""

from harness.waiting import WAIT_SECONDS, wait_until


def run_checks(agent, definitions):
    """Registers the named checks. Returns the status and the output of each check after it has run, and removes them."""

    def read_checks():
        return {name: (it["Status"], it["Output"]) for name, it in agent.get("/v1/agent/checks").json.items()}

    for name, definition in definitions.items():
        check = {"Name": name, "Interval": "1s", "Timeout": f"{WAIT_SECONDS}s", **definition}
        agent.manage("PUT", "/v1/agent/check/register", check)
    wait_until(lambda: all(output for _, output in read_checks().values()), "every check runs", show=read_checks)
    results = read_checks()
    for name in definitions:
        agent.put(f"/v1/agent/check/deregister/{name}")
    return results
