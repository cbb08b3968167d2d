"""https://github.com/hashicorp/consul/issues/1554 , https://github.com/hashicorp/consul/pull/4554
Expected (docs/compatibility/: "A restarted server answers reads only when it has applied its log"): it does not deny a service that it has in its log.
"""

from cluster import *

servers = group(config={"autopilot": {"min_quorum": 3}})
head = leader(servers)
one, two = [it for it in servers if it is not head]
check(one.get("/v1/snapshot?stale").status == 200, "a follower has a snapshot")
# A long log, which takes a while to apply.
for n in range(100):
    head.put("/v1/txn", [{"KV": {"Verb": "set", "Key": f"k/{n}/{m}", "Value": "dg=="}} for m in range(100)])
head.put("/v1/catalog/register", {"Node": "e", "Address": "10.0.0.1", "Service": {"Service": "web"}})
instances = lambda: ask(one, "/v1/health/service/web?stale")
until(instances)

one.stop()
one.start(wait=False)
got = until(lambda: (found := instances()) is not None and [found], pause=0.005)
check(got and len(got[0]) == 1, "4554: its first answer after a restart has the instance", got)

for it in (head, two, one):
    it.stop(signal.SIGKILL)
one.configure({"performance": {"rpc_hold_timeout": "300ms"}}, name="b")
one.start(wait=False)
until(lambda: members(one))
got = one.get("/v1/health/service/web?stale")
check(got.text == "No cluster leader", "without a leader it does not answer from its old snapshot", got)
got = status(one.dig("web.service.consul"))
check(got == "SERVFAIL", "1554: DNS does not deny the service", got)
check(one.get("/v1/snapshot?stale").status == 200, "a stale snapshot can still be saved")
done()
