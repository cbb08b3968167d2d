"""Reports about agents and servers that come back under another name. The numbers are those of https://github.com/hashicorp/consul/issues/."""

# full: it waits for elections, or for gossip to detect failures.
from cluster import *

servers = group()
first = servers[0]
agent = client(3, node="foo", config={"services": [{"name": "web"}]})
nodes = lambda: [it["Node"]["Node"] for it in ask(first, "/v1/health/service/web?passing") or []]
until(nodes)
for number, name in ((5518, "bar"), (2751, "foo")):
    old = agent.node
    agent.stop(signal.SIGKILL)
    until(lambda: members(first).get(old) == 4)
    agent.node = name
    agent.start()
    check(until(lambda: nodes() == [name]), f"{number}: the service is on {name}", nodes())
    seen = {tuple(nodes()) for _ in range(50) if not time.sleep(0.1)}
    check(seen == {(name,)}, f"{number}: and stays there", seen)
renamed = next(it for it in servers[1:] if it is not leader(servers))
old = renamed.node
renamed.stop(signal.SIGKILL)
renamed.node = "other"
renamed.start(wait=False)
names = lambda: sorted(it["Node"] for it in peers(first) if it["Voter"])
check(
    until(lambda: "other" in names() and len(names()) == 3),
    "22805: a renamed server votes",
    (names(), renamed.output()[-1500:]),
)
first.cli("force-leave", "-prune", old)
until(lambda: all(old not in members(it) for it in (*servers, agent)))
got = [it.put("/v1/kv/k", "v") for it in (*servers, agent)]
check(
    all(it.status == 200 for it in got) and len(voters(first)) == 3,
    "22805: reaping the old name harms nothing",
    (got, peers(first)),
)
done()
