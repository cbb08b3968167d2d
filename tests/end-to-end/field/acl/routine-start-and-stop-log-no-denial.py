"""A sidecar starts with its service's token, and a check changes while the client agent leaves.
Expected: the agent logs no warning about ACLs, because the operator has nothing to repair."""

import contextlib

from verdicts import *

agent = single_server()
worker = Machine(1, "c1", OWN)
worker.set_up("join", agent.for_clients)
worker.start()
token = {"X-Consul-Token": service_token(agent, "api")}
worker.put("/v1/agent/service/register", {"Name": "api", "Check": {"TTL": "1h"}}, headers=token)
check(worker.get("/v1/agent/self", headers=token).status == 403, "a proxy's request for the gRPC port is denied")
worker.get("/v1/agent/self")

worker.process.terminate()
check(until(lambda: not agent.manage("GET", "/v1/catalog/service/api")), "the leader removes the node")
# On a slow host, the agent may have exited already.
with contextlib.suppress(OSError):
    worker.put("/v1/agent/check/pass/service:api", headers=token)
worker.process.wait()

check("blocked by ACLs" not in worker.output(), "the agent stops syncing when it leaves", worker.output()[-800:])
denials = re.findall("Request denied.*", worker.output())
check(len(denials) == 1 and "anonymous" in denials[0], "only the anonymous request is logged", denials)
done()
