"""Named ports as the catalog sync of consul-k8s sends them, session checks as consul-esm uses them, newer fields of
config entries in xDS, and `snapshot agent` with a file. The last part restores the backup, which must contain the
ports.
"""

import os

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.mesh import connect_gateway, register_sidecar, write_config_entry
from harness.waiting import wait_for_value
from harness.xds import Envoy, find_values

PORTS = [{"Name": "metrics", "Port": 9090, "Default": False}, {"Name": "http", "Port": 8080, "Default": True}]
IN_FILE = 'service {\n name = "%s"\n ports = [{ name = "metrics", port = 9090 }, { name = "http", port = 8080, default = true }]\n}\n'
NODE = {"Node": "k8s-sync", "Address": "127.0.0.1", "SkipNodeUpdate": True}


def test_what_newer_tools_send():
    agent = Agent(
        suffix="hcl",
        config=IN_FILE % "filed"
        + 'ports { grpc = 8502 }\ndisable_kv_key_validation = true\nhttp_config { write_timeout = "15m" }\n',
    )

    def read_ports(name):
        return [(it["ServicePort"], it.get("ServicePorts")) for it in agent.get(f"/v1/catalog/service/{name}").json]

    agent.put(
        "/v1/catalog/register",
        {**NODE, "Service": {"Service": "synced", "Address": "192.0.2.7", "Port": 0, "Ports": PORTS}},
    ).require_ok()
    agent.put(
        "/v1/txn", [{"Service": {"Verb": "set", "Node": "k8s-sync", "Service": {"Service": "set", "Ports": PORTS}}}]
    ).require_ok()
    agent.put(
        "/v1/agent/service/register", {"Name": "local", "Ports": PORTS, "Connect": {"SidecarService": {}}}
    ).require_ok()
    assert (
        agent.run_cli("services", "register", write_file(make_directory() + "/a.hcl", IN_FILE % "typed")).returncode
        == 0
    ), "the command registers named ports"
    for name in ("synced", "set", "local", "filed", "typed"):
        wait_for_value(lambda: read_ports(name), [(8080, PORTS)], f"{name} has its ports, and the default as its port")
    assert agent.resolve("synced.service.consul", "SRV")[0].split()[2] == "8080", "SRV has the default port"
    assert agent.get("/v1/agent/service/local").json.get("Ports") == PORTS, "the agent shows the ports"
    assert agent.get("/v1/agent/service/local-sidecar-proxy").json["Proxy"]["LocalServicePort"] == 8080, (
        "the sidecar forwards to the default port"
    )
    assert '"Ports"' not in agent.get("/v1/health/service/consul").text, (
        "a service without named ports has no such field"
    )

    def read_check_status():
        return agent.get("/v1/health/node/k8s-sync").json[0]["Status"]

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
    ).require_ok()
    session = (
        agent.put("/v1/session/create", {"Node": "k8s-sync", "Name": "esm", "NodeChecks": ["alive"]})
        .require_ok()
        .json["ID"]
    )
    assert read_check_status() == "passing", "a session makes its check pass"
    agent.put(f"/v1/session/destroy/{session}").require_ok()
    assert read_check_status() == "critical", "the end of the session makes its check critical"

    write_config_entry(agent, "proxy-defaults", "global", Config={"protocol": "http"})
    write_config_entry(agent, "service-resolver", "slow", RequestTimeout="-1s")
    write_config_entry(
        agent, "service-router", "api", Routes=[{"Match": {"HTTP": {"PathPrefix": "/Admin", "CaseInsensitive": True}}}]
    )
    write_config_entry(
        agent, "jwt-provider", "idp", JSONWebKeySet={"Remote": {"URI": "https://idp.test/keys", "UseSNI": True}}
    )
    write_config_entry(
        agent,
        "service-intentions",
        "web",
        JWT={"Providers": [{"Name": "idp"}]},
        Sources=[{"Name": "*", "Action": "allow"}],
    )
    web = Envoy(agent, register_sidecar(agent, "web", ["api", "slow"]))
    web.wait_until(lambda: find_values(web.routes.get("api"), "case_sensitive") == [0], "the route ignores case")
    web.wait_until(lambda: find_values(web.routes.get("slow"), "timeout") == [{}], "the resolver disables the timeout")
    web.wait_until(
        lambda: find_values(web.get_cluster("jwks_cluster_idp"), "sni") == ["idp.test"], "the keys are fetched with SNI"
    )
    agent.put("/v1/config", {"Kind": "mesh", "ValidateClusters": False}).require_ok()
    web.wait_until(lambda: find_values(web.routes, "validate_clusters") == [0, 0], "clusters are no longer validated")
    write_config_entry(
        agent, "terminating-gateway", "exit", Services=[{"Name": "synced", "DisableAutoHostRewrite": True}]
    )
    outside = connect_gateway(agent, "terminating-gateway", "exit")
    outside.wait_until(
        lambda: find_values(outside.routes, "auto_host_rewrite") == [0], "the gateway keeps the Host header"
    )
    assert "HostRewrite" not in agent.get("/v1/catalog/gateway-services/exit").text, "Consul omits a false value"
    write_config_entry(agent, "terminating-gateway", "exit", Services=[{"Name": "synced"}])
    assert agent.get("/v1/catalog/gateway-services/exit").json[0]["AutoHostRewrite"], "the default is true"

    backups = make_directory()
    settings = {
        "snapshot_agent": {
            "http_addr": f"{agent.address}:8500",
            "snapshot": {"interval": "0", "retain": 3},
            "local_storage": {"path": backups},
        }
    }
    taken = agent.run_cli(
        "snapshot",
        "agent",
        "-config-file",
        write_file(make_directory() + "/backup.json", settings),
        env={"CONSUL_HTTP_ADDR": "127.0.0.1:1"},
    )
    assert len(os.listdir(backups)) == 1, f"snapshot agent obeys its file: {taken}"
    agent.put("/v1/catalog/deregister", {"Node": "k8s-sync"}).require_ok()
    agent.put("/v1/snapshot", open(os.path.join(backups, os.listdir(backups)[0]), "rb").read()).require_ok()
    wait_for_value(lambda: read_ports("synced"), [(8080, PORTS)], "the ports survive a snapshot")
