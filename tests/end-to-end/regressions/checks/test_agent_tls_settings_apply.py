"""With enable_agent_tls_for_checks a check trusts the agent's CA and expects server_name in the certificate
(tests/support/surface/core.tsv).
"""

import subprocess

from harness.agents import Agent
from harness.files import get_binary, make_directory
from harness.waiting import wait_until


def test_agent_tls_settings_apply():
    directory = make_directory()
    for command in (["ca", "create"], ["cert", "create", "-server"]):
        subprocess.run([get_binary(), "tls", *command], cwd=directory, check=True, capture_output=True)
    files = {
        "ca_file": directory + "/consul-agent-ca.pem",
        "cert_file": directory + "/dc1-server-consul-0.pem",
        "key_file": directory + "/dc1-server-consul-0-key.pem",
    }
    target = Agent(config={"tls": {"defaults": files}, "ports": {"https": 8501}})

    def run_check(keys):
        """Checks the target's HTTPS port from a new agent with these config keys. Returns the status and the output."""
        definition = {
            "name": "secure",
            "http": f"https://{target.address}:8501/v1/status/leader",
            "interval": "1s",
            "timeout": "1h",
        }
        agent = Agent(host=1, config={"tls": {"defaults": files}, "check": definition, **keys})

        def read_check():
            return agent.get("/v1/agent/checks").json["secure"]

        wait_until(lambda: read_check()["Output"], "the check runs")
        result = read_check()
        agent.kill()
        return result["Status"], result["Output"]

    for enabled, name, status, what in (
        (True, "server.dc1.consul", "passing", "the check passes with the name of the certificate"),
        (True, "server.dc2.consul", "critical", "the check fails with another server_name"),
        (False, "server.dc1.consul", "critical", "the check fails without enable_agent_tls_for_checks"),
    ):
        result = run_check({"enable_agent_tls_for_checks": enabled, "server_name": name})
        assert result[0] == status, f"{what}: {result}"
