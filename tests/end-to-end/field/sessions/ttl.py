"""https://github.com/hashicorp/consul/issues/1172 , https://github.com/hashicorp/consul/issues/4508
A session with a TTL of 10 s that is not renewed is gone after 10 to 20 s (and something), its key freed or deleted by its behaviour; one that is renewed
lives on; an agent that was killed and started again in between goes on counting.
"""

from field import *

a = Agent()


def session(**body):
    return a.put("/v1/session/create", {"TTL": "10s", "LockDelay": "0s", **body}).json["ID"]


begin = time.monotonic()
free, dead, alive = session(), session(Behavior="delete"), session()
for key, who in (("free", free), ("dead", dead), ("alive", alive)):
    a.put(f"/v1/kv/{key}?acquire={who}", "x")
time.sleep(3)
a.stop(signal.SIGKILL)
a.start()
gone = {}
while time.monotonic() - begin < 2 * WAIT_MAX and len(gone) < 2:
    a.put(f"/v1/session/renew/{alive}")
    for name, who in (("free", free), ("dead", dead)):
        if name not in gone and a.get(f"/v1/session/info/{who}").json == []:
            gone[name] = time.monotonic() - begin
    time.sleep(0.2)
check(len(gone) == 2 and all(t > 9.5 for t in gone.values()), f"those not renewed are gone after {gone}", gone)
check(a.get(f"/v1/session/info/{alive}").json != [], "the one renewed lives")
check("Session" not in a.get("/v1/kv/free").json[0], "the key with behaviour release is free", a.get("/v1/kv/free"))
check(a.get("/v1/kv/dead").status == 404, "the one with delete is deleted", a.get("/v1/kv/dead"))
done()
