"""Instances of the service `web`, and runs of `praetor drain`."""

import subprocess

from harness.processes import Process
from harness.waiting import WAIT_SECONDS, wait_for_value, wait_until

SHORT_WAIT = ("-wait", "6s")


def register(agent, instance, name="web", **fields):
    """Without other fields, the instance has a passing TTL check."""
    fields = fields or {"Check": {"TTL": "1h", "Status": "passing"}}
    agent.manage("PUT", "/v1/agent/service/register", {"Name": name, "ID": instance, **fields})


def list_passing(agent, name="web", endpoint="service"):
    """Returns the passing instances in the catalog, as NODE/ID."""
    found = agent.manage("GET", f"/v1/health/{endpoint}/{name}?passing")
    return sorted(f"{it['Node']['Node']}/{it['Service']['ID']}" for it in found)


def wait_for_passing(agent, *instances, **options):
    wait_for_value(lambda: list_passing(agent, **options), list(instances), "exactly these instances are passing")


def list_maintenance(agent):
    """Returns the reasons of the agent's maintenance checks."""
    return [it["Notes"] for it in agent.manage("GET", "/v1/agent/checks").values() if it["Type"] == "maintenance"]


def start_drain(agent, *flags):
    env = {"CONSUL_HTTP_ADDR": f"{agent.address}:8500"}
    return Process("drain", [agent.binary, "drain", *flags], env=env).start()


def wait_for_line(drain, text):
    wait_until(lambda: text in drain.read_log(), f"the command prints '{text}'", show=drain.read_log)


def wait_for_exit(drain):
    try:
        return drain.popen.wait(2 * WAIT_SECONDS)
    except subprocess.TimeoutExpired:
        raise AssertionError(f"The command has not exited:\n{drain.read_log()}") from None
