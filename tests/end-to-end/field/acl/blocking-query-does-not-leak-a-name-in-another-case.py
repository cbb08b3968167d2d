"""A token may read all services but `vault`, and waits for the entry and the chain of `VAULT`. Then the entry `vault` is written.
Expected: each wait ends with 403, as a new request would.
"""

from concurrent.futures import ThreadPoolExecutor

from acl import *

agent = AclAgent(config=acl_config())
token = header(agent.token('service_prefix "" { policy = "read" } service "vault" { policy = "deny" }'))
paths = ["/v1/config/service-defaults/VAULT", "/v1/discovery-chain/VAULT"]
with ThreadPoolExecutor() as pool:
    waits = [pool.submit(agent.get, f"{path}?index=999999&wait=20s", headers=token) for path in paths]
    waiting = lambda: [
        it["Value"]
        for it in agent.manage("GET", "/v1/agent/metrics")["Gauges"]
        if it["Name"].endswith("rpc.queries_blocking")
    ]
    check(until(lambda: sum(waiting()) >= 2), "both wait", waiting())
    agent.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "vault", "Meta": {"k": "hidden"}})
    for path, wait in zip(paths, waits):
        check(wait.result().status == 403, f"{path} is denied", wait.result())
done()
