"""With enable_agent_tls_for_checks a check trusts the agent's authority and expects server_name in the certificate (tests/support/surface/core.tsv)."""

from field import *

folder = temp()
for command in (["ca", "create"], ["cert", "create", "-server"]):
    subprocess.run([BINARY, "tls", *command], cwd=folder, check=True, capture_output=True)
files = {
    "ca_file": folder + "/consul-agent-ca.pem",
    "cert_file": folder + "/dc1-server-consul-0.pem",
    "key_file": folder + "/dc1-server-consul-0-key.pem",
}
target = Agent(config={"tls": {"defaults": files}, "ports": {"https": 8501}})


def first_result(keys):
    """Status and output of a check of the target's HTTPS port, in a new agent with these keys."""
    definition = {
        "name": "secure",
        "http": f"https://{target.host}:8501/v1/status/leader",
        "interval": "1s",
        "timeout": "1h",
    }
    agent = Agent(which=1, config={"tls": {"defaults": files}, "check": definition, **keys})
    secure = lambda: agent.get("/v1/agent/checks").json["secure"]
    until(lambda: secure()["Output"])
    result = secure()
    agent.stop(signal.SIGKILL)
    return result["Status"], result["Output"]


for lends, name, status, what in (
    (True, "server.dc1.consul", "passing", "the check passes with the name of the certificate"),
    (True, "server.dc2.consul", "critical", "but not with another server_name"),
    (False, "server.dc1.consul", "critical", "nor without enable_agent_tls_for_checks"),
):
    result = first_result({"enable_agent_tls_for_checks": lends, "server_name": name})
    check(result[0] == status, what, result)
done()
