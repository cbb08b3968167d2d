"""https://github.com/etcd-io/etcd/issues/12528 , https://github.com/hashicorp/consul/pull/912 , https://github.com/hashicorp/consul/issues/795 ,
https://github.com/hashicorp/consul/issues/8504 , https://github.com/hashicorp/consul/issues/20424
The leader's process stands still for longer than a session's TTL, and then runs again. Expected: a client agent goes on answering and registering, a
session that is renewed keeps its lock, and the old leader's timers end nothing.
"""

# full: it waits for twice a session's TTL.
from cluster import *

# Autopilot would deregister the failed server's node, and so end its sessions, as in Consul.
servers = group(config={"autopilot": {"cleanup_dead_servers": False}})
first = leader(servers)
other = next(it for it in servers if it is not first)
agent = client(3)
session = other.put("/v1/session/create", {"TTL": "10s", "Checks": []}).json["ID"]
other.put(f"/v1/kv/lock?acquire={session}")
unchecked = first.put("/v1/session/create", {"NodeChecks": []}).json["ID"]
timer = agent.put("/v1/session/create", {"TTL": "10s", "Checks": []}).json["ID"]


def renew():
    try:
        return other.put(f"/v1/session/renew/{session}", timeout=3).status == 200
    except OSError:
        return False


first.process.send_signal(signal.SIGSTOP)
registered = [
    background(lambda name=name: agent.put("/v1/agent/service/register", {"Name": name})) for name in ("a", "b")
]
check(
    until(lambda: set(ask(agent, "/v1/agent/services")) == {"a", "b"}) and ask(agent, "/v1/agent/self"),
    "8504: the client agent answers while its calls hang",
)
check(until(renew), "912: the next leader renews the session")
check(
    until(lambda: renew() and {"a", "b"} <= set(ask(other, "/v1/catalog/services") or ()), 1),
    "795: both services reach the catalog",
)
check([it().status for it in registered] == [200, 200], "795: and both registrations are answered")
# The session that nobody renews shows that the old leader's timers are due.
check(
    until(lambda: renew() and ask(other, f"/v1/session/info/{timer}") == [], 1), "a session that is not renewed expires"
)
check(
    ask(other, f"/v1/session/info/{unchecked}"),
    "20424: a session without checks outlasts the failure of its server",
    other.output()[-900:],
)
first.process.send_signal(signal.SIGCONT)
check(
    until(lambda: renew() and writes(first)) and renew() and ask(first, "/v1/kv/lock")[0].get("Session") == session,
    "12528: the lock is held after the old leader is back",
)
done()
