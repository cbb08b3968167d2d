"""Agents from `init` and `join` restart with a new name, then a new address, and then a new agent token.
They also persist the known servers, the cluster's DNS token and a server certificate, which must keep working.
"""

# full: it restarts agents six times.
import ssl

from cluster import *
from machines import Machine

server, worker = Machine(0, "s1"), Machine(1, "worker")
worker.set_up("join", server.init()[1])
worker.start()


def create_token():
    return server.token('node_prefix "" { policy = "write" } service_prefix "" { policy = "read" }')


def restart(agent, token, what):
    agent.stop()
    addresses = {"bind_addr": agent.host, "client_addr": agent.host, "addresses": {"https": agent.host}}
    agent.configure({"node_name": agent.node, **addresses, "acl": {"tokens": {"agent": token["SecretID"]}}}, name="z")
    agent.start()
    what = f"{agent.node} with {what}"
    agent.manage("PUT", "/v1/agent/service/register", {"Name": "web"})
    check(until(lambda: agent.host in agent.short("web.service.consul")), f"{what}: DNS has the agent's service")
    if agent is server:
        pem = ssl.get_server_certificate((agent.host, 8501))
        text = subprocess.run(["openssl", "x509", "-text"], input=pem, capture_output=True, text=True).stdout
        check(f"DNS:{agent.node}," in text and agent.host in text, f"{what}: the certificate matches", text)


for agent, new_address in (worker, address(2)), (server, address(3)):
    token = create_token()
    agent.node += "-renamed"
    restart(agent, token, "a new name")
    agent.host = new_address
    restart(agent, token, "a new address")
    server.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
    restart(agent, create_token(), "a new token")
    agent.stop()
done()
