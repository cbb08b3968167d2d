"""A reload changes when a server takes snapshots, and how much of the log it keeps (tests/support/surface/core.tsv). Operators do that when a follower
cannot catch up, and a restart of the leader would lose the quorum.
"""

from field import *

a = Agent(config={"raft_snapshot_interval": "24h"})


def write_until(condition):
    return until(lambda: a.put("/v1/kv/k", os.urandom(400_000)) and condition(), pause=0.01)


def segments():
    return {name for _, _, names in os.walk(a.data + "/raft") for name in names if name.endswith(".log")}


first = segments()
check(write_until(lambda: len(segments()) > len(first) + 1), "the log grows", segments())
a.configure({"raft_snapshot_interval": "100ms", "raft_snapshot_threshold": 5, "raft_trailing_logs": 1})
a.put("/v1/agent/reload")
check(until(lambda: a.get("/v1/agent/self").json["Stats"]["raft"]["last_snapshot_index"] != "0"), "a snapshot is taken")
check(until(lambda: first - segments()), "the beginning of the log is deleted", segments())
a.configure({"performance": {"raft_multiplier": 2, "rpc_hold_timeout": "9s"}})
a.put("/v1/agent/reload")
check(until(lambda: "rpc_hold_timeout" in a.output()), "the log names the key that needs a restart")
check("raft_multiplier" not in a.output(), "and not the one that was reloaded")
done()
