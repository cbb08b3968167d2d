"""A leader stands still for 3 s, longer than its lease and shorter than any election timeout. Expected: it goes on leading. When it leaves, it
hands the leadership over first: Consul's servers forward nothing to a leader that has left.
"""

# full: it takes five stalls.
from cluster import *

servers = group(config={"performance": {"leave_drain_time": "5s"}})
head = leader(servers)
before = ask(head, "/v1/agent/self")["Stats"]["raft"]["term"]
for _ in range(5):
    head.process.send_signal(signal.SIGSTOP)
    time.sleep(3)  # The fault itself.
    head.process.send_signal(signal.SIGCONT)
    until(lambda: ask(head, "/v1/kv/?keys&consistent") or writes(head))
check(
    ask(head, "/v1/agent/self")["Stats"]["raft"]["term"] == before,
    "no stall ends in an election",
    head.output()[-2000:],
)

other = next(it for it in servers if it is not head)
background(lambda: head.cli("leave"))
until(lambda: members(other).get(head.node) != 1, 0.02)
check(ask(other, "/v1/status/leader") != f"{head.host}:8300", "it no longer leads when the pool hears that it leaves")
done()
