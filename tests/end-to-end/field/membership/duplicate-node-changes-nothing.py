"""https://github.com/hashicorp/consul/issues/3122 , https://github.com/hashicorp/consul/issues/3070 , https://github.com/hashicorp/consul/issues/13037 ,
https://github.com/hashicorp/consul/issues/8720 , https://github.com/hashicorp/consul/issues/3209
A second machine starts with the name of a living one, or with its node ID; a host's name changes from capitals to small letters. Expected: the first
keeps its services, checks and locks, also when the second leaves; other agents can still join; the renamed host keeps its node.
"""

# full: it starts eight agents, and simulations show most of it.
from cluster import *

head = server(0, expect=1, wait=True)
first = client(
    1, node="APP", config={"service": {"name": "web"}, "check": {"name": "disk", "ttl": "1h", "status": "passing"}}
)
until(lambda: len(ask(head, "/v1/health/node/APP")) == 2 and ask(head, "/v1/catalog/service/web"))
session = first.put("/v1/session/create", {"Checks": ["serfHealth", "disk"]}).json["ID"]
first.put(f"/v1/kv/lock?acquire={session}", "v")


def state():
    """A service that was deleted and registered again has another index."""
    return (
        [(it["Address"], it["CreateIndex"]) for it in ask(head, "/v1/catalog/service/web")],
        ask(head, "/v1/kv/lock")[0].get("Session"),
    )


before = state()
twin = client(2, node="APP", wait=False)
check(
    until(lambda: "is reserved by node" in twin.output()),
    "3122: the second machine of a name is refused",
    twin.output()[-500:],
)
twin.stop(signal.SIGINT)
check(
    state() == before and members(head)["APP"] == 1,
    "3122: neither its start nor its leave changes the first",
    (state(), members(head)),
)

data = temp()
shutil.copy(f"{first.data}/node-id", data)
whole = client(7, node="APP", data=data, wait=False)
check(
    until(lambda: "in use by a running agent" in whole.output()),
    "a copy with both the name and the ID waits",
    whole.output()[-500:],
)
whole.stop(signal.SIGINT)
copy = client(3, data=data, wait=False)
check(
    until(lambda: "conflicting node ID" in copy.output() and "conflicting node ID" in head.output()),
    "8720: both logs say why a copy is refused",
)
client(4)
check(
    state() == before and "n3" not in members(head),
    "13037: the original keeps its node, and another agent joins",
    (state(), members(head)),
)
copy.stop(signal.SIGKILL)

first.stop(signal.SIGINT)
until(lambda: not ask(head, "/v1/catalog/service/web"))
first.node = "app"
first.start()
until(lambda: ask(head, "/v1/catalog/service/web"))
before = state()
client(5)  # A change of the members makes the leader compare them all.
client(6)
check(state() == before and before[0], "3209: the member that has left does not take the renamed one's node", state())
done()
