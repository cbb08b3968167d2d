"""https://github.com/hashicorp/consul/issues/22064 , https://github.com/etcd-io/etcd/issues/15247
The leader's disk stops answering while its process and network work. Expected: writes go on, a session that is renewed through that server keeps its
lock, and its log names the disk.
"""

# full: it needs strace, and waits for twice a session's TTL.
from cluster import *

servers = group()
first = leader(servers)
other = next(it for it in servers if it is not first)
session, timer = (first.put("/v1/session/create", {"TTL": "10s", "Checks": []}).json["ID"] for _ in range(2))
first.put(f"/v1/kv/lock?acquire={session}")
tracer = subprocess.Popen(
    [
        "strace",
        "-f",
        "-o",
        os.devnull,
        "-e",
        "trace=fsync,fdatasync",
        "-e",
        "inject=fsync,fdatasync:delay_enter=200s",
        "-p",
        str(first.process.pid),
    ],
    stderr=subprocess.PIPE,
)
atexit.register(tracer.kill)
check(b"attached" in tracer.stderr.readline(), "the disk freezes")


def renew():
    try:
        return first.put(f"/v1/session/renew/{session}", timeout=3).status == 200
    except OSError:
        return False


writes(other)
check(until(lambda: renew() and writes(other)), "22064: writes go on", first.output()[-900:])
check(
    until(lambda: renew() and ask(other, f"/v1/session/info/{timer}") == [], 1),
    "15247: a session that is not renewed expires",
)
check(
    until(lambda: renew() and writes(first) and re.search("(?i)disk", first.output()), 1),
    "22064: the log names the disk",
    first.output()[-900:],
)
tracer.kill()
check(until(lambda: writes(first, "after") and ask(first, "/v1/kv/after?stale")), "the server catches up")
check(ask(first, "/v1/kv/lock")[0].get("Session") == session, "15247: the renewed session has its lock")
done()
