"""https://github.com/hashicorp/consul/issues/6897 (bug) , https://github.com/hashicorp/consul/issues/733 , https://github.com/hashicorp/consul/issues/3902
A node that left, or died, and came back with the same name and another address (a container) was refused for minutes: "Conflicting address". Expected: after a
leave the others have it alive at its new address within seconds, in members, catalog and DNS; after a crash at its old address too.
"""

from field import *

fast = {
    "gossip_lan": {"probe_interval": "300ms", "probe_timeout": "100ms", "gossip_interval": "50ms", "suspicion_mult": 2}
}
a = Agent(config=fast)
b = Agent("-datacenter", "dc1", config=fast, which=1, node="pod")


def seen():
    return {m["Name"]: (m["Addr"], m["Status"]) for m in a.get("/v1/agent/members").json}.get("pod")


a.cli("join", address(1))
check(until(lambda: seen() == (address(1), 1)), "it is alive", seen())
check(b.cli("leave").returncode == 0 and until(lambda: seen() in (None, (address(1), 3))), "it left", seen())
b.stop()
b.host = address(2)
b.start()
b.cli("join", a.host)
check(until(lambda: seen() == (address(2), 1)), "it is back at another address", seen())
check(until(lambda: a.short("pod.node.consul") == [address(2)]), "DNS gives the new one", a.short("pod.node.consul"))
b.stop(signal.SIGKILL)
check(until(lambda: (seen() or (0, 4))[1] == 4), "it died", seen())
b.start()
b.cli("join", a.host)
check(until(lambda: seen() == (address(2), 1)), "it is back", seen())
done()
