"""A reload changes when a server takes snapshots, and how much of the log it keeps (tests/support/surface/core.tsv).
Operators do that when a follower cannot catch up, and a restart of the leader would lose the quorum.
"""

import os

from harness.agents import Agent
from harness.waiting import wait_until


def test_snapshot_settings():
    agent = Agent(config={"raft_snapshot_interval": "24h"})

    def list_segments():
        return {name for _, _, names in os.walk(agent.data_dir + "/raft") for name in names if name.endswith(".log")}

    first = list_segments()
    wait_until(
        lambda: agent.put("/v1/kv/k", os.urandom(400_000)) and len(list_segments()) > len(first) + 1,
        "the log grows by two segments",
        pause=0.01,
        show=list_segments,
    )
    agent.configure({"raft_snapshot_interval": "100ms", "raft_snapshot_threshold": 5, "raft_trailing_logs": 1})
    agent.put("/v1/agent/reload")
    wait_until(
        lambda: agent.get("/v1/agent/self").json["Stats"]["raft"]["last_snapshot_index"] != "0", "a snapshot is taken"
    )
    wait_until(lambda: first - list_segments(), "the beginning of the log is deleted", show=list_segments)
    agent.configure({"performance": {"raft_multiplier": 2, "rpc_hold_timeout": "9s"}})
    agent.put("/v1/agent/reload")
    wait_until(lambda: "rpc_hold_timeout" in agent.read_log(), "the log names the key that needs a restart")
    assert "raft_multiplier" not in agent.read_log(), "the log does not name the key that was reloaded"
