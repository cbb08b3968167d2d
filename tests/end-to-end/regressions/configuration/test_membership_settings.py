"""The keys that decide how an agent joins, takes part and leaves have their effect in a running cluster
(tests/support/surface/core.tsv).
"""

import re

from harness.agents import Agent
from harness.waiting import wait_until


def read_backend(agent):
    return agent.get("/v1/health/service/consul?index=1&wait=30s").headers["X-Consul-Query-Backend"]


def test_membership_settings():
    server = Agent(config={"autopilot": {"server_stabilization_time": "1ms"}})

    def read_member(agent):
        return next(m for m in server.get("/v1/agent/members").json if m["Name"] == agent.node)

    client = Agent(
        role=(),
        host=1,
        config={"start_join": [server.address], "leave_on_terminate": True, "advertise_reconnect_timeout": "9h"},
    )
    assert read_member(client)["Tags"].get("rc_tm") == "9h0m0s", (
        f"start_join joins, and others learn of advertise_reconnect_timeout: {read_member(client)}"
    )
    assert "(Segment: '')" in client.read_log() and "(Segment: '<all>')" in server.read_log(), (
        "the banner gives all segments to a server only"
    )
    wait_until(lambda: read_backend(client) == "streaming", "a client subscribes by default")
    client.stop()
    assert "Leaving the gossip pools" in client.read_log(), "leave_on_terminate leaves at SIGTERM"

    client = Agent(
        role=(),
        host=2,
        config={"start_join": [server.address], "leave_on_terminate": False, "use_streaming_backend": False},
    )
    assert read_backend(client) == "blocking-query", "use_streaming_backend is switched off"
    assert client.stop() >= 0 and "Leaving the gossip pools" not in client.read_log(), (
        "without leave_on_terminate, the agent exits without leaving"
    )

    replica = Agent(
        role=("-server",),
        host=1,
        node="replica",
        config={"start_join": [server.address], "read_replica": True, "rpc": {"enable_streaming": False}},
    )

    def read_state():
        return next(
            (s for s in server.get("/v1/operator/autopilot/state").json["Servers"].values() if s["Name"] == "replica"),
            {},
        )

    wait_until(lambda: read_state().get("ReadReplica"), "autopilot lists the read replica", show=read_state)
    assert read_state()["Status"] == "non-voter", f"a read_replica is added without a vote: {read_state()}"
    server.put("/v1/kv/k", "v")
    wait_until(lambda: replica.get("/v1/kv/k?stale&raw").text == "v", "a read replica serves stale reads")
    for agent in (server, replica):
        wait_until(
            lambda: f"{replica.address}:8300" in agent.run_cli("info").out, f"`info` of {agent.node} lists the replica"
        )
        info = agent.run_cli("info").out
        assert "num_peers = 0\n" in info, f"consul info of {agent.node} counts only other voters as peers"
        assert re.findall(r"Suffrage:(\w+)", info) == ["Voter", "Nonvoter"], "`info` names the suffrages as Consul does"
    assert read_backend(replica) == "blocking-query", "rpc.enable_streaming is switched off"
