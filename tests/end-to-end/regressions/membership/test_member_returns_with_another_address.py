"""A node that left, or died, and came back with the same name and another address (a container) was rejected for
minutes: "Conflicting address".

Expected: after a leave the others have it alive at its new address within seconds, in members, catalog and DNS;
after a crash at its old address too.

https://github.com/hashicorp/consul/issues/6897 (bug)
https://github.com/hashicorp/consul/issues/733
https://github.com/hashicorp/consul/issues/3902
"""

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import wait_until


def test_member_returns_with_another_address():
    fast = {
        "gossip_lan": {
            "probe_interval": "300ms",
            "probe_timeout": "100ms",
            "gossip_interval": "50ms",
            "suspicion_mult": 2,
        }
    }
    agent = Agent(config=fast)
    pod = Agent("-datacenter", "dc1", config=fast, host=1, node="pod")

    def read_member():
        return {m["Name"]: (m["Addr"], m["Status"]) for m in agent.get("/v1/agent/members").json}.get("pod")

    agent.run_cli("join", get_address(1))
    wait_until(lambda: read_member() == (get_address(1), 1), "the member is alive", show=read_member)
    assert pod.run_cli("leave").returncode == 0, f"the leave command succeeds: {read_member()}"
    wait_until(lambda: read_member() in (None, (get_address(1), 3)), "the member has left", show=read_member)
    pod.stop()
    pod.address = get_address(2)
    pod.start()
    pod.run_cli("join", agent.address)
    wait_until(lambda: read_member() == (get_address(2), 1), "the member is alive at its new address", show=read_member)
    wait_until(
        lambda: agent.resolve("pod.node.consul") == [get_address(2)],
        "DNS has the new address",
        show=lambda: agent.resolve("pod.node.consul"),
    )
    pod.kill()
    wait_until(lambda: (read_member() or (0, 4))[1] == 4, "the killed member fails", show=read_member)
    pod.start()
    pod.run_cli("join", agent.address)
    wait_until(lambda: read_member() == (get_address(2), 1), "the restarted member is alive", show=read_member)
