"""A service with named ports is stored without `Port`, as in Consul 1.22. Each reader must derive the default port."""

import json
from pathlib import Path

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.mesh import register_sidecar
from harness.waiting import wait_for_value
from harness.xds import Envoy, find_values

PORTS = [{"Name": "metrics", "Port": 9090, "Default": False}, {"Name": "http", "Port": 8080, "Default": True}]
TEMPLATE = '{{ range service "web" }}{{ .Port }}{{ end }} {{ range (node).Services }}{{ .ID }}:{{ .Port }} {{ end }}'


def test_every_reader_finds_the_default_port():
    agent = Agent(config={"ports": {"grpc": 8502}})
    # A client that writes back what it has read sends both fields.
    agent.manage("PUT", "/v1/agent/service/register", {"Name": "web", "Port": 8080, "Ports": PORTS})
    [file] = [it for it in Path(agent.data_dir, "services").iterdir() if it.is_file()]
    persisted = json.loads(file.read_text())
    assert "Port" not in persisted["Service"], "Consul would exit on a file with both fields"

    # Version 1.0.0-rc.3 wrote both fields.
    agent.stop()
    write_file(file, {**persisted, "Service": {**persisted["Service"], "Port": 8080, "Tags": ["loaded"]}})
    agent.start()
    wait_for_value(lambda: agent.get("/v1/catalog/services").json.get("web"), ["loaded"], "the file is loaded")
    assert "Port" not in agent.get("/v1/catalog/node/n0").json["Services"]["web"], "the catalog has only Ports"

    agent.manage("POST", "/v1/query", {"Name": "query", "Service": {"Service": "web"}})
    read = [{"Service": {"Verb": "get", "Node": "n0", "Service": {"ID": "web"}}}]
    ports = {
        "agent": agent.get("/v1/agent/services?filter=Port==8080").json["web"]["Port"],
        "catalog": agent.get("/v1/catalog/service/web?filter=ServicePort==8080").json[0]["ServicePort"],
        "health": agent.get("/v1/health/service/web?filter=Service.Port==8080").json[0]["Service"]["Port"],
        "query": agent.get("/v1/query/query/execute").json["Nodes"][0]["Service"]["Port"],
        "transaction": agent.manage("PUT", "/v1/txn", read)["Results"][0]["Service"]["Port"],
        "web UI": agent.get("/v1/internal/ui/node/n0").json["Services"][-1]["Port"],
        "DNS": int(agent.resolve("query.query.consul", "SRV")[0].split()[2]),
    }
    assert ports == dict.fromkeys(ports, 8080), "each response has the default port"

    directory = make_directory()
    template = write_file(f"{directory}/in", TEMPLATE)
    result = agent.run_cli("template", "-once", "-template", f"{template}:{directory}/out")
    assert result.returncode == 0, f"the template is rendered: {result}"
    assert Path(directory, "out").read_text() == "8080 consul:8300 web:8080 ", "templates have the default port"

    public = [{"Name": "mesh", "Port": 21500, "Default": True}]
    agent.manage(
        "PUT",
        "/v1/agent/service/register",
        {
            "Name": "api",
            "Ports": PORTS,
            "Connect": {"SidecarService": {"Ports": public, "Check": {"TTL": "1h", "Status": "passing"}}},
        },
    )
    api = Envoy(agent, "api-sidecar-proxy")
    api.wait_until(lambda: 21500 in find_values(api.listeners, "port_value"), "the sidecar listens on its default port")
    client = Envoy(agent, register_sidecar(agent, "client", ["api"]))
    client.wait_until(lambda: 21500 in find_values(client.endpoints, "port_value"), "other proxies dial that port")
