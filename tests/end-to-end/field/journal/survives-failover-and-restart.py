"""The past survives the leader's death and a restart, and begins anew with a restore (hashicorp/consul#461, #1761)."""

# full: waits for three elections
from cluster import *

servers = group(config={"journal": {"keep_values": [""]}})


def journal(agent, query):
    return until(lambda: ask(agent, f"/v1/praetor/journal?{query}"))


def happened(agent, query):
    return [(it["Action"], it.get("Node")) for it in journal(agent, query)["Events"]]


first = leader(servers)
other = next(it for it in servers if it is not first)
first.put("/v1/kv/a", "1")
archive = first.get("/v1/snapshot").body
first.put("/v1/kv/a", "2")
past = journal(first, "kind=key&values")
check([it["After"]["Value"] for it in past["Events"]] == ["Mg==", "MQ=="], "the leader knows both values", past)

first.stop(signal.SIGKILL)
second = leader(servers)
check(journal(second, "kind=key&values") == past, "the next leader knows the same past")
check(until(lambda: ("elected", second.node) in happened(other, "kind=leader")), "the election is an event")
check(until(lambda: ("failed", first.node) in happened(other, "kind=member")), "the failure is an event")
first.start()
check(
    transfer_leader(servers, first) and journal(first, "kind=key&values") == past,
    "a restarted server knows it from its file and its log",
)

check(other.put("/v1/snapshot", archive).status == 200, "the archive is restored")
for it in servers:
    check(
        until(lambda: happened(it, "kind=key,snapshot&stale") == [("restored", None)]),
        f"{it.node} begins with the restore",
    )
    check(
        journal(it, "stale")["KnownSince"] > past["Events"][0]["Time"], f"{it.node} says since when it knows the past"
    )
done()
