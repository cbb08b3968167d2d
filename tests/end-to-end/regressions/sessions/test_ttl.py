"""A session with a TTL of 10 s that is not renewed is gone after 10 to 20 s (and something), its key freed or
deleted by its behaviour; one that is renewed lives on; an agent that was killed and started again in between goes on
counting.

https://github.com/hashicorp/consul/issues/1172
https://github.com/hashicorp/consul/issues/4508
"""

import time

from harness.waiting import WAIT_SECONDS, wait_until


def test_ttl(agent):
    def create_session(**body):
        return agent.put("/v1/session/create", {"TTL": "10s", "LockDelay": "0s", **body}).json["ID"]

    begin = time.monotonic()
    free, dead, alive = create_session(), create_session(Behavior="delete"), create_session()
    for key, who in (("free", free), ("dead", dead), ("alive", alive)):
        agent.put(f"/v1/kv/{key}?acquire={who}", "x")
    time.sleep(3)
    agent.kill()
    agent.start()
    gone = {}

    def have_expired():
        agent.put(f"/v1/session/renew/{alive}")
        for name, who in (("free", free), ("dead", dead)):
            if name not in gone and agent.get(f"/v1/session/info/{who}").json == []:
                gone[name] = time.monotonic() - begin
        return len(gone) == 2

    wait_until(have_expired, "the sessions that are not renewed expire", seconds=2 * WAIT_SECONDS, pause=0.2)
    assert min(gone.values()) > 9.5, "no session expires before its TTL"
    assert agent.get(f"/v1/session/info/{alive}").json != [], "the renewed session survives"
    assert "Session" not in agent.get("/v1/kv/free").json[0], (
        f"the key with behaviour release is free: {agent.get('/v1/kv/free')}"
    )
    assert agent.get("/v1/kv/dead").status == 404, "the key with the behavior delete is deleted"
