"""https://github.com/hashicorp/consul/issues/390 , https://github.com/hashicorp/consul/issues/5205 , https://github.com/hashicorp/consul/issues/1485 ,
https://github.com/hashicorp/consul/issues/21518
Expected: sessions outlast a restart of their agent and of the only server. One that ends frees its locks and wakes who waits for their prefix. The
server's log says why a session ended that its owner did not destroy.
"""

# full: it waits for a session's TTL.
from cluster import *

head = server(0, expect=1, wait=True)
agent = client(1)


def hold(key, **fields):
    session = agent.put("/v1/session/create", fields).json["ID"]
    agent.put(f"/v1/kv/locks/{key}?acquire={session}")
    return session


def holders():
    return {it["Key"][6:] for it in ask(head, "/v1/kv/locks/?recurse") if it.get("Session")}


agent.put("/v1/agent/check/register", {"Name": "disk", "TTL": "1h"})
agent.put("/v1/agent/check/pass/disk")
destroyed, unchecked, checked = (
    hold("destroyed", Checks=[]),
    hold("unchecked", Checks=[]),
    hold("checked", NodeChecks=["disk"]),
)
head.stop()
head.start()
until(lambda: writes(agent))
check(
    holders() == {"destroyed", "unchecked", "checked"}, "1485: sessions outlast a restart of the only server", holders()
)

index = agent.get("/v1/kv/locks/?recurse").index
waiting = background(lambda: agent.get(f"/v1/kv/locks/?recurse&index={index}"))
agent.put(f"/v1/session/destroy/{destroyed}")
check(
    destroyed not in waiting().text and waiting().index > index,
    "5205: who waits for the prefix sees the lock free",
    waiting(),
)

agent.stop(signal.SIGKILL)
agent.start()
until(lambda: writes(agent))
check(holders() == {"unchecked", "checked"}, "21518: sessions outlast a restart of their agent", holders())

expired = hold("expired", TTL="10s", Checks=[])
agent.put("/v1/agent/check/fail/disk")
until(lambda: holders() == {"unchecked"})
agent.stop(signal.SIGINT)
until(lambda: not holders())
for session, reason in (
    (checked, "check disk of node n1 is critical"),
    (expired, "TTL"),
    (unchecked, "node n1 was deregistered"),
):
    check(
        any(session in line and reason in line for line in head.output().splitlines()),
        f"390: the log gives the reason: {reason}",
        head.output()[-600:],
    )
head.stop()
head.start()
until(lambda: writes(head))
check(
    head.output().count("Session invalidated") == 3,
    "neither a session that was destroyed nor a restart adds a line",
    head.output()[-600:],
)
done()
