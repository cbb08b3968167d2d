"""Expected (docs/compatibility/: "A restarted server responds to reads only when it has applied its log"): it does not
deny a service that it has in its log.

https://github.com/hashicorp/consul/issues/1554
https://github.com/hashicorp/consul/pull/4554
"""

from harness.clusters import start_cluster, wait_for_leader
from harness.dns import parse_status
from harness.waiting import wait_until


def test_no_nxdomain_from_a_restarted_server():
    servers = start_cluster(config={"autopilot": {"min_quorum": 3}})
    leader = wait_for_leader(servers)
    one, two = [it for it in servers if it is not leader]
    assert one.get("/v1/snapshot?stale").status == 200, "a follower has a snapshot"
    # A long log, which takes a while to apply.
    for n in range(100):
        leader.put("/v1/txn", [{"KV": {"Verb": "set", "Key": f"k/{n}/{m}", "Value": "dg=="}} for m in range(100)])
    leader.put("/v1/catalog/register", {"Node": "e", "Address": "10.0.0.1", "Service": {"Service": "web"}})

    def read_instances():
        return one.try_get("/v1/health/service/web?stale")

    wait_until(read_instances, "the follower has the instance")

    one.stop()
    one.start(wait=False)
    got = wait_until(
        lambda: (found := read_instances()) is not None and [found],
        "the restarted follower serves a stale read",
        pause=0.005,
    )
    assert got and len(got[0]) == 1, "#4554: the first response after a restart has the instance"

    for it in (leader, two, one):
        it.kill()
    one.configure({"performance": {"rpc_hold_timeout": "300ms"}}, name="b")
    one.start(wait=False)
    wait_until(lambda: one.try_get("/v1/agent/members"), "the restarted follower serves HTTP")
    got = one.get("/v1/health/service/web?stale")
    assert got.text == "No cluster leader", "without a leader, the server does not respond from its old snapshot"
    got = parse_status(one.dig("web.service.consul"))
    assert got == "SERVFAIL", "#1554: DNS does not deny the service"
    assert one.get("/v1/snapshot?stale").status == 200, "a stale snapshot can still be saved"
