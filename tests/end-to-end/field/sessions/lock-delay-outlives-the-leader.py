"""A lock whose session was invalidated is not given out during its LockDelay, also not by the next leader."""

# full: the simulation of whole servers shows the same.
from cluster import *

servers = group()
first = leader(servers)
other = next(it for it in servers if it is not first)
holder, rival = (other.put("/v1/session/create", {"LockDelay": "60s", "Checks": []}).json["ID"] for _ in range(2))
check(
    other.put(f"/v1/kv/lock?acquire={holder}").json and other.put(f"/v1/session/destroy/{holder}").json,
    "the holder is invalidated",
)
first.stop(signal.SIGKILL)
until(lambda: writes(other))
check(other.put(f"/v1/kv/lock?acquire={rival}").json is False, "the next leader refuses the lock")
got = other.put("/v1/txn", [{"KV": {"Verb": "lock", "Key": "lock", "Session": rival}}])
check("due to lock delay" in got.text, "also in a transaction", got)
done()
