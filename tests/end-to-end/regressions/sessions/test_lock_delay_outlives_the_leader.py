"""A lock whose session was invalidated is not given out during its LockDelay, also not by the next leader."""

import pytest

from harness.clusters import try_write, wait_for_leader
from harness.waiting import wait_until


@pytest.mark.full(reason="the simulation of whole servers shows the same")
def test_lock_delay_outlives_the_leader(servers):
    first = wait_for_leader(servers)
    other = next(it for it in servers if it is not first)
    holder, rival = (other.put("/v1/session/create", {"LockDelay": "60s", "Checks": []}).json["ID"] for _ in range(2))
    assert other.put(f"/v1/kv/lock?acquire={holder}").json and other.put(f"/v1/session/destroy/{holder}").json, (
        "the holder is invalidated"
    )
    first.kill()
    wait_until(lambda: try_write(other), "the next leader accepts a write")
    assert other.put(f"/v1/kv/lock?acquire={rival}").json is False, "the next leader rejects the lock"
    got = other.put("/v1/txn", [{"KV": {"Verb": "lock", "Key": "lock", "Session": rival}}])
    assert "due to lock delay" in got.text, "the next leader rejects the lock in a transaction"
