"""Reports about agents and servers that come back under another name. The numbers refer to
https://github.com/hashicorp/consul/issues/.
"""

import time

import pytest

from harness.clusters import list_raft_peers, list_voters, read_members, start_client, wait_for_leader
from harness.waiting import wait_for_value, wait_until


@pytest.mark.full(reason="it waits for elections, or for gossip to detect failures")
def test_renamed_agents(servers):
    first = servers[0]
    agent = start_client(3, node="foo", config={"services": [{"name": "web"}]})

    def list_nodes():
        return [it["Node"]["Node"] for it in first.try_get("/v1/health/service/web?passing") or []]

    wait_until(list_nodes, "the service passes")
    for number, name in ((5518, "bar"), (2751, "foo")):
        old = agent.node
        agent.kill()
        wait_until(lambda: read_members(first).get(old) == 4, f"the killed member {old} fails")
        agent.node = name
        agent.start()
        wait_for_value(list_nodes, [name], f"{number}: the service is on {name}")
        seen = {tuple(list_nodes()) for _ in range(50) if not time.sleep(0.1)}
        assert seen == {(name,)}, f"#{number}: the service stays on {name}"
    renamed = next(it for it in servers[1:] if it is not wait_for_leader(servers))
    old = renamed.node
    renamed.kill()
    renamed.node = "other"
    renamed.start(wait=False)
    wait_until(lambda: renamed.try_get("/v1/agent/members"), "the renamed server serves HTTP")

    def list_voter_names():
        return sorted(it["Node"] for it in list_raft_peers(first) if it["Voter"])

    wait_until(lambda: "other" in list_voter_names() and len(list_voter_names()) == 3, "#22805: a renamed server votes")
    first.run_cli("force-leave", "-prune", old)
    wait_until(lambda: all(old not in read_members(it) for it in (*servers, agent)), "all agents forget the old name")
    got = [it.put("/v1/kv/k", "v") for it in (*servers, agent)]
    assert all(it.status == 200 for it in got) and len(list_voters(first)) == 3, (
        f"#22805: reaping the old name harms nothing: {got}, {list_raft_peers(first)}"
    )
