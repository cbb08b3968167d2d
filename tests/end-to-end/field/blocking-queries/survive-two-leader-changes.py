"""Met with Vault's standby, which waits for its lock: "failed to read lock: 500 (rpc error making call: No cluster leader)" in a rolling restart.
Expected: a query that waits is held through each short election, however long ago the last one was.
"""

# full: it waits for elections, or for gossip to detect failures.
from cluster import *

servers = group(config={"autopilot": {"min_quorum": 3}})
agent = client(3)
agent.put("/v1/kv/k", "v")
index = agent.get("/v1/kv/k").index
waits = {
    it: background(lambda it=it: it.get(f"/v1/kv/k?index={index}&wait=200s", timeout=CASE_MAX))
    for it in (*servers, agent)
}
for _ in range(3):
    # Between one and two times rpc_hold_timeout.
    time.sleep(10)
    head = leader(servers)
    check(transfer_leader(servers, next(it for it in servers[1:] if it is not head)), "another server leads")
agent.put("/v1/kv/k", "w")
for it, result in waits.items():
    got = result()
    check(got.status == 200, f"the query at {it.node} got no error", got)
done()
