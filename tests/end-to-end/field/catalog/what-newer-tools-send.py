"""Named ports as the catalog sync of consul-k8s sends them, session checks as consul-esm uses them, newer fields of config entries in xDS,
and `snapshot agent` with a file. The last part restores the backup, which must contain the ports.
"""

from mesh import *

PORTS = [{"Name": "metrics", "Port": 9090, "Default": False}, {"Name": "http", "Port": 8080, "Default": True}]
IN_FILE = 'service {\n name = "%s"\n ports = [{ name = "metrics", port = 9090 }, { name = "http", port = 8080, default = true }]\n}\n'
agent = Agent(
    suffix="hcl",
    config=IN_FILE % "filed"
    + 'ports { grpc = 8502 }\ndisable_kv_key_validation = true\nhttp_config { write_timeout = "15m" }\n',
)
NODE = {"Node": "k8s-sync", "Address": "127.0.0.1", "SkipNodeUpdate": True}


def ports_of(name):
    return [(it["ServicePort"], it.get("ServicePorts")) for it in agent.get(f"/v1/catalog/service/{name}").json]


must(
    agent.put(
        "/v1/catalog/register",
        {**NODE, "Service": {"Service": "synced", "Address": "192.0.2.7", "Port": 0, "Ports": PORTS}},
    )
)
must(
    agent.put(
        "/v1/txn", [{"Service": {"Verb": "set", "Node": "k8s-sync", "Service": {"Service": "set", "Ports": PORTS}}}]
    )
)
must(agent.put("/v1/agent/service/register", {"Name": "local", "Ports": PORTS, "Connect": {"SidecarService": {}}}))
check(
    agent.cli("services", "register", write(temp() + "/a.hcl", IN_FILE % "typed")).returncode == 0,
    "the command registers named ports",
)
for name in ("synced", "set", "local", "filed", "typed"):
    expect(f"{name} has its ports, and the default as its port", lambda: ports_of(name), [(8080, PORTS)])
check(agent.short("synced.service.consul", "SRV")[0].split()[2] == "8080", "SRV has the default port")
check(agent.get("/v1/agent/service/local").json.get("Ports") == PORTS, "the agent shows the ports")
check(
    agent.get("/v1/agent/service/local-sidecar-proxy").json["Proxy"]["LocalServicePort"] == 8080,
    "the sidecar forwards to the default port",
)
check('"Ports"' not in agent.get("/v1/health/service/consul").text, "a service without named ports has no such field")

alive = lambda: agent.get("/v1/health/node/k8s-sync").json[0]["Status"]
must(
    agent.put(
        "/v1/catalog/register",
        {
            **NODE,
            "Check": {
                "CheckID": "alive",
                "Type": "session",
                "Status": "critical",
                "Definition": {"SessionName": "esm"},
            },
        },
    )
)
session = must(agent.put("/v1/session/create", {"Node": "k8s-sync", "Name": "esm", "NodeChecks": ["alive"]})).json["ID"]
check(alive() == "passing", "a session makes its check pass")
must(agent.put(f"/v1/session/destroy/{session}"))
check(alive() == "critical", "the end of the session makes its check critical")

entry(agent, "proxy-defaults", "global", Config={"protocol": "http"})
entry(agent, "service-resolver", "slow", RequestTimeout="-1s")
entry(agent, "service-router", "api", Routes=[{"Match": {"HTTP": {"PathPrefix": "/Admin", "CaseInsensitive": True}}}])
entry(agent, "jwt-provider", "idp", JSONWebKeySet={"Remote": {"URI": "https://idp.test/keys", "UseSNI": True}})
entry(
    agent, "service-intentions", "web", JWT={"Providers": [{"Name": "idp"}]}, Sources=[{"Name": "*", "Action": "allow"}]
)
web = Envoy(agent, sidecar(agent, "web", ["api", "slow"]))
web.expect("the route ignores case", lambda: find(web.routes.get("api"), "case_sensitive") == [0])
web.expect("the resolver disables the timeout", lambda: find(web.routes.get("slow"), "timeout") == [{}])
web.expect("the keys are fetched with SNI", lambda: find(web.cluster("jwks_cluster_idp"), "sni") == ["idp.test"])
must(agent.put("/v1/config", {"Kind": "mesh", "ValidateClusters": False}))
web.expect("clusters are no longer validated", lambda: find(web.routes, "validate_clusters") == [0, 0])
entry(agent, "terminating-gateway", "exit", Services=[{"Name": "synced", "DisableAutoHostRewrite": True}])
outside = gateway(agent, "terminating-gateway", "exit")
outside.expect("the gateway keeps the Host header", lambda: find(outside.routes, "auto_host_rewrite") == [0])

backups = temp()
settings = {
    "snapshot_agent": {
        "http_addr": f"{agent.host}:8500",
        "snapshot": {"interval": "0", "retain": 3},
        "local_storage": {"path": backups},
    }
}
taken = agent.cli(
    "snapshot",
    "agent",
    "-config-file",
    write(temp() + "/backup.json", settings),
    env={"CONSUL_HTTP_ADDR": "127.0.0.1:1"},
)
if check(len(os.listdir(backups)) == 1, "snapshot agent obeys its file", taken.out + taken.err):
    must(agent.put("/v1/catalog/deregister", {"Node": "k8s-sync"}))
    must(agent.put("/v1/snapshot", open(os.path.join(backups, os.listdir(backups)[0]), "rb").read()))
    expect("the ports survive a snapshot", lambda: ports_of("synced"), [(8080, PORTS)])
done()
