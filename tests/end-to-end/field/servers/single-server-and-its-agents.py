"""Reports about a datacenter of one server. The numbers are those of https://github.com/hashicorp/consul/issues/."""

# full: it waits for elections, or for gossip to detect failures.
from cluster import *

(only,) = group(1)
agent = client(1, config={"services": [{"name": "web"}]})
agent.put("/v1/kv/k", "v")
only.stop(signal.SIGTERM)
until(lambda: members(agent).get("n0") != 1)
only.start()
check(until(lambda: ask(agent, "/v1/kv/k")), "3938, 6672: the client agent finds the restarted server")
only.stop(signal.SIGKILL)
until(lambda: members(agent).get("n0") != 1)
only.host = address(2)
only.start()
check(until(lambda: ask(only, "/v1/kv/k")), "52, 457: the server works at another address")
check(until(lambda: voters(only) == [only.host]), "nomad 19553: its Raft group has the new address", peers(only))
check(until(lambda: ask(agent, "/v1/kv/k")), "9235, 838: the client agent finds it there", members(agent))
only.stop(signal.SIGKILL)
until(lambda: members(agent).get("n0") != 1)
only.data = temp()
only.start()
check(
    until(lambda: ask(agent, "/v1/catalog/service/web")),
    "7208: a server that was rebuilt empty gets the agent's services",
    members(agent),
)
only.stop()
write(f"{only.data}/server_metadata.json", "")
only.start(wait=False)
check(
    until(lambda: only.process.poll() is not None or ask(only, "/v1/catalog/nodes"))
    and (only.process.poll() is None or "Delete the file" in only.output()),
    "20722: with an empty server_metadata.json it starts, or says what to do",
    only.output()[-400:],
)
done()
