"""https://github.com/hashicorp/consul/issues/4741 , https://github.com/hashicorp/consul/issues/7445 , https://github.com/hashicorp/consul/pull/6405
A machine or pod comes back under its name with a new node ID, at its old address or at another. Expected: its services reach the catalog without an
operator's help. A registration that is refused names the address of the name's holder.
"""

# full: it waits for gossip to detect a failure.
from cluster import *

head = server(0, expect=1, wait=True)


def start(which, service):
    return client(which, node="app", config={"service": {"name": service}}, wait=False)


def serves(agent, service):
    found = ask(head, f"/v1/health/service/{service}?passing")
    return (
        found
        and found[0]["Node"]["Address"] == agent.host
        and set(ask(head, "/v1/catalog/services")) == {"consul", service}
    )


first = start(1, "one")
until(lambda: serves(first, "one"))
got = head.put(
    "/v1/catalog/register", {"Node": "app", "ID": "11111111-2222-3333-4444-555555555555", "Address": "10.0.0.1"}
)
check(got.status == 500 and first.host in got.text, "6405: the refusal has the address of the name's holder", got)
first.stop(signal.SIGKILL)
second = start(1, "two")
check(until(lambda: serves(second, "two")), "4741: at the old address", second.output()[-900:])
second.stop(signal.SIGKILL)
third = start(2, "three")
check(
    until(lambda: ask(head, "/v1/catalog/service/three")),
    "7445: at another address, once the old one has failed",
    third.output()[-900:],
)
# As in Consul, gossip keeps a failed member's name for 30 s, and learns the new address at the next exchange of states.
check(until(lambda: serves(third, "three")), "7445: and the node becomes healthy", head.output()[-900:])
done()
