"""An agent names the readers at other agents, and the journal names the token that gave a command."""

from acl import *
from cluster import *

config = acl_config({"default": "root"})
servers = group(2, config=config)
app = client(2, config=config)
name = lambda agent: agent.get("/v1/agent/self").json["Config"]["NodeName"]
(follower,) = [it for it in servers if it is not leader(servers)]


def readers(query):
    answer = leader(servers).get(f"/v1/praetor/readers?{query}").json
    return answer["Complete"] and {(it["Node"], it["Via"], it["Program"], it["Blocking"]) for it in answer["Readers"]}


app.get("/v1/kv/config/?recurse")
follower.get("/v1/kv/config/a", headers={"User-Agent": "billing"})
got = readers("key=config/a")
check(
    got == {(name(app), "agent", "", False), (name(follower), "http", "billing", False)},
    "a forwarded read is listed once",
    got,
)
app.get("/v1/health/service/web?index=1&wait=10ms")
follower.dig("web.service.consul")
got = readers("service=web")
check(
    got == {(name(app), "agent", "", True), (name(follower), "dns", "", False)},
    "a subscription and DNS are listed",
    got,
)

token = follower.put("/v1/acl/token", {"NodeIdentities": [{"NodeName": name(app), "Datacenter": "dc1"}]}).json
got = follower.put(
    "/v1/praetor/agent-command", {"Action": "start-maintenance", "Node": name(app)}, headers=header(token)
)
check(got.status == 200, "the command is carried out", got)
events = follower.get("/v1/praetor/journal?kind=node").json["Events"]
got = [(it["Name"], it["Detail"], it["AccessorID"]) for it in events if it["Action"] == "requested"]
check(got == [(name(app), "start-maintenance", token["AccessorID"])], "the journal names its caller", events)

app.put("/v1/agent/service/register", {"Name": "pay"})
token = follower.put("/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]}).json
got = follower.put(
    "/v1/praetor/agent-command",
    {"Action": "deregister", "Node": name(app), "ServiceID": "pay", "ServiceName": "web"},
    headers=header(token),
)
events = follower.get("/v1/praetor/journal?kind=service&name=pay").text
check(
    "Unknown service" in got.text and "requested" not in events,
    "a refused command is not in the history of another's instance",
    (got, events),
)
done()
