"""Public reports about writing entries, intentions and sidecars. Numbers are issues and pull requests of hashicorp/consul."""

# full: a restart, and many commands
from mesh import *

agent = Agent(
    config='config_entries { bootstrap { kind = "proxy-defaults"\nname = "global"\nconfig { protocol = "http"\nnested { foo = "bar" } } } }',
    suffix="hcl",
)
got = until(lambda: (it := agent.get("/v1/config/proxy-defaults/global")).status == 200 and it)
check(got and find(got.json, "foo") == ["bar"], "5743: a nested map of a bootstrap entry can be read", got)
entry(
    agent,
    "service-router",
    "api",
    Routes=[{"Match": {"HTTP": {"PathPrefix": "/test"}}, "Destination": {"Service": "test"}}],
)
entry(agent, "proxy-defaults", "global", Config={"protocol": "http", "nested": {"foo": ["bar", {"x": 1.5}]}})
check(
    find(agent.get("/v1/config/proxy-defaults/global").json, "foo") == [["bar", {"x": 1.5}]],
    "20064, 5746: proxy-defaults are written again beside a router",
)
agent.cli("config", "delete", "-kind", "proxy-defaults", "-name", "foobar")
check(
    agent.get("/v1/config/proxy-defaults/global").status == 200, "12684: deleting another name leaves the global entry"
)

resolver = {
    "Kind": "service-resolver",
    "Name": "api",
    "Subsets": {it: {"Filter": f"Service.Meta.v == {it}"} for it in ("a", "b")},
    "Failover": {"a": {"ServiceSubset": "b"}, "*": {"Datacenters": ["dc2"]}},
    "ConnectTimeout": "15s",
}
got = agent.cli("config", "write", "-", input=json.dumps(resolver))
check(
    got.returncode == 0 and resolver.items() <= agent.get("/v1/config/service-resolver/api").json.items(),
    "6290: the command writes JSON with several subsets",
    got.err,
)
got = agent.cli("config", "write", "-", input="Kind = “proxy-defaults”")
check(got.returncode == 1 and "Failed to decode" in got.err, "18950: typographic quotes are an error", got.err)

entry(
    agent,
    "service-intentions",
    "api",
    Sources=[{"Name": "web", "Permissions": [{"Action": "allow", "HTTP": {"PathPrefix": "/"}}]}],
)
entry(agent, "ingress-gateway", "edge", Listeners=[{"Port": 80, "Protocol": "http", "Services": [{"Name": "redis"}]}])
for kind, name in (
    ("service-router", "api"),
    ("service-resolver", "api"),
    ("service-intentions", "api"),
    ("ingress-gateway", "edge"),
    ("proxy-defaults", "global"),
):
    got = agent.cli("config", "write", "-", input=agent.cli("config", "read", "-kind", kind, "-name", name).out)
    check(got.returncode == 0, f"nomad 14802: what `config read` prints of {kind} can be written", got.err)
got = agent.put("/v1/config", {"Kind": "service-defaults", "Name": "redis", "Protocol": "tcp"})
check(
    got.status == 500 and "does not match defined listener protocol" in got.text,
    "10308: a protocol that a gateway's listener needs stays",
    got,
)
got = agent.put(
    "/v1/config",
    {
        "Kind": "service-intentions",
        "Name": "*",
        "Sources": [{"Name": "a", "Permissions": [{"Action": "deny", "HTTP": {"PathExact": "/"}}]}],
    },
)
check(got.status == 500 and "wildcarded destinations" in got.text, "10725: a wildcard has no permissions", got)

agent.cli("intention", "create", "dashboard", "counting")
must(agent.put("/v1/connect/intentions/exact?source=dashboard&destination=counting", {"Action": "deny"}))
got = agent.cli("intention", "create", "-allow", "-replace", "dashboard", "counting")
check(
    got.returncode == 0 and agent.cli("intention", "check", "dashboard", "counting").returncode == 0,
    "11353: the command replaces what the web UI has changed",
    got.err,
)
for source in ("a", "b"):
    agent.cli("intention", "create", "-meta", "owner=me", source, "old")
# By its names it is refused, as recorded of Consul.
got = agent.cli("intention", "delete", agent.get("/v1/connect/intentions/exact?source=a&destination=old").json["ID"])
check(
    got.returncode == 0 and find(agent.get("/v1/config/service-intentions/old").json["Sources"], "Name") == ["b"],
    "9818: an intention is deleted by its ID beside one with Meta",
    got.err,
)
writers = [
    threading.Thread(
        target=agent.request,
        args=("POST", "/v1/connect/intentions", {"SourceName": f"s{n}", "DestinationName": "many", "Action": "allow"}),
    )
    for n in range(10)
]
[it.start() for it in writers], [it.join() for it in writers]
check(
    len(agent.get("/v1/config/service-intentions/many").json["Sources"]) == 10,
    "9143: intentions that are created at once are all kept",
)

sidecar(agent, "Service_A", Tags=["foo"])
got = agent.cli("connect", "envoy", "-sidecar-for", "Service_A", "-bootstrap", "-grpc-addr", "127.0.0.1:8502")
check("Service_A-sidecar-proxy" in got.out, "6765, 9144, 13114: -sidecar-for takes capital letters", got.err)
agent.cli("intention", "create", "-deny", "*", "*")
agent.cli("intention", "create", "web", "Service_A")
check(
    agent.cli("intention", "check", "web", "Service_A").returncode == 0,
    "16244: an intention holds for a name with capital letters",
)
check(
    until(lambda: "consul-virtual" in agent.get("/v1/catalog/connect/Service_A").text),
    "the sidecar has a virtual address",
)
agent.stop()
agent.start()
must(agent.put("/v1/agent/service/deregister/Service_A"))
check(agent.get("/v1/agent/services").json == {}, "8924: after a restart the sidecar still goes with its service")
done()
