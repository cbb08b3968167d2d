"""A service's token registers large services at an agent with 1 GiB, each with another token in its body.
Expected: it is refused at its quota, also after a restart, while other tokens go on. Bug: the agent kept all of them.
"""
from acl import *

agent = AclAgent(config=acl_config(), env={"DOTNET_GCHeapHardLimit": "30000000"})
first, second = (header(agent.token('service "web" { policy = "write" }')) for _ in range(2))


def register(n, token):
    return agent.put("/v1/agent/service/register", {"Name": "web", "ID": f"w{n}", "Token": f"t{n}", "Tags": ["x" * 500_000]}, headers=token)


accepted = sum(register(n, first).status == 200 for n in range(70))
check(accepted == 67, "64 MiB are accepted", accepted)
agent.stop()
agent.start()
refusals = {
    "a service": register(70, first),
    "a check": agent.put("/v1/agent/check/register", {"Name": "c", "ServiceID": "w0", "TTL": "1h"}, headers=first),
    "a long reason": agent.put("/v1/agent/service/maintenance/w0?enable=true&reason=" + "x" * 300, headers=first),
}
for what, got in refusals.items():
    check(got.status == 500 and "of this token would take more" in got.text, f"{what} is refused", got)
check(register(0, first).status == 200, "an equal registration passes")
check(register(71, second).status == 200, "another token registers")
agent.manage("PUT", "/v1/agent/service/deregister/w1")
check(until(lambda: register(70, first).status == 200), "a deregistration makes room")
done()
