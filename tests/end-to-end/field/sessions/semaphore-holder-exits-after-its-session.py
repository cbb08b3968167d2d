"""Two holders of a semaphore lose their places, one by a kill. Expected: the other ends without a failed release, as Consul 1.7.3's does."""

from field import *

a = Agent()


def hold():
    p = subprocess.Popen(
        [BINARY, "lock", "-n", "3", "s", "sleep 100"],
        env={**os.environ, "CONSUL_HTTP_ADDR": a.host + ":8500"},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        start_new_session=True,
    )
    atexit.register(lambda: p.poll() is None and os.killpg(p.pid, 9))
    return p


def holders():
    got = a.get("/v1/kv/s/.lock?raw")
    return set(got.json["Holders"]) if got.status == 200 else set()


x = hold()
(first,) = until(holders)
y = hold()
(second,) = until(lambda: holders() - {first})
os.killpg(x.pid, 9)
a.request("DELETE", "/v1/kv/s/" + first)
a.put("/v1/session/destroy/" + second)
y.wait()
out = y.stdout.read()
check("release failed" not in out, "the release does not fail", out)
done()
