"""The keys that decide how an agent joins, takes part and leaves have their effect in a running cluster (tests/support/surface/core.tsv)."""

from field import *

server = Agent(config={"autopilot": {"server_stabilization_time": "1ms"}})
member = lambda agent: next(m for m in server.get("/v1/agent/members").json if m["Name"] == agent.node)


def backend(agent):
    return agent.get("/v1/health/service/consul?index=1&wait=30s").headers["X-Consul-Query-Backend"]


client = Agent(
    role=(),
    which=1,
    config={"start_join": [server.host], "leave_on_terminate": True, "advertise_reconnect_timeout": "9h"},
)
check(
    member(client)["Tags"].get("rc_tm") == "9h0m0s",
    "start_join joins, and others learn of advertise_reconnect_timeout",
    member(client),
)
check(
    "(Segment: '')" in client.output() and "(Segment: '<all>')" in server.output(),
    "the banner gives all segments to a server only",
    client.output()[:600],
)
check(until(lambda: backend(client) == "streaming"), "a client subscribes by default")
client.stop()
check("Leaving the gossip pools" in client.output(), "leave_on_terminate leaves at SIGTERM", client.output())

client = Agent(
    role=(), which=2, config={"start_join": [server.host], "leave_on_terminate": False, "use_streaming_backend": False}
)
check(backend(client) == "blocking-query", "use_streaming_backend is switched off")
check(
    client.stop() >= 0 and "Leaving the gossip pools" not in client.output(),
    "without leave_on_terminate it only ends",
    client.output(),
)

replica = Agent(
    role=("-server",),
    which=1,
    node="replica",
    config={"start_join": [server.host], "read_replica": True, "rpc": {"enable_streaming": False}},
)
state = lambda: next(
    (s for s in server.get("/v1/operator/autopilot/state").json["Servers"].values() if s["Name"] == "replica"), {}
)
check(
    until(lambda: state().get("ReadReplica")) and state()["Status"] == "non-voter",
    "a read_replica is added without a vote",
    state(),
)
server.put("/v1/kv/k", "v")
check(until(lambda: replica.get("/v1/kv/k?stale&raw").text == "v"), "and serves stale reads")
for agent in (server, replica):
    until(lambda: f"{replica.host}:8300" in agent.cli("info").out)
    info = agent.cli("info").out
    check("num_peers = 0\n" in info, f"consul info of {agent.node} counts only other voters as peers", info)
    check(re.findall(r"Suffrage:(\w+)", info) == ["Voter", "Nonvoter"], "and names the suffrages as Consul does", info)
check(backend(replica) == "blocking-query", "rpc.enable_streaming is switched off")
done()
