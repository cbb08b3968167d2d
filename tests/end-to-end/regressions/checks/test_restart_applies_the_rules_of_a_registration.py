"""What an agent loads at its start gets the same validation and saved state as a new registration."""

import hashlib
import os
from pathlib import Path

from harness.agents import Agent
from harness.clusters import start_client
from harness.mesh import register_sidecar, write_config_entry
from harness.waiting import wait_until


def test_checks_and_services_after_a_restart():
    checks = [{"name": "backup", "ttl": "25h"}, {"name": "audit", "ttl": "25h", "status": "passing"}]
    agent = Agent(config={"enable_script_checks": True, "checks": checks})
    agent.manage("PUT", "/v1/agent/check/register", {"Name": "planted", "Args": ["true"], "Interval": "1h"})
    agent.manage("PUT", "/v1/agent/service/register", {"Name": "old"})
    for path in ("check/pass/backup", "check/fail/audit", "maintenance?enable=true", "reload"):
        agent.manage("PUT", f"/v1/agent/{path}")
    agent.kill()
    os.chdir(agent.data_dir)
    for directory, name in (("services", b"old"), ("checks", b"_node_maintenance")):
        Path(directory, hashlib.sha256(name).hexdigest()).rename(f"{directory}/{hashlib.md5(name).hexdigest()}")
    agent.configure({"enable_local_script_checks": True, "checks": checks})

    agent.start()

    statuses = {name: it["Status"] for name, it in agent.get("/v1/agent/checks").json.items()}
    expected = {"backup": "passing", "audit": "critical", "_node_maintenance": "critical"}
    assert statuses == expected, "TTL checks keep their results, and the client's script is gone"
    for path in ("service/deregister/old", "maintenance?enable=false"):
        agent.manage("PUT", f"/v1/agent/{path}")
    assert os.listdir("services") + os.listdir("checks") == ["configs", "state"], "files of an old Consul are deleted"


def test_proxy_has_its_central_settings_without_a_server(agent):
    client = start_client(1)
    write_config_entry(agent, "proxy-defaults", "global", Mode="transparent", Config={"limit": 5})
    path = "/v1/agent/service/" + register_sidecar(client, "web", ["db"])
    register_sidecar(client, "gone")
    client.manage("PUT", "/v1/agent/service/deregister/gone")
    wait_until(lambda: client.get(path).json["Proxy"].get("Mode") == "transparent", "the proxy gets the settings")
    wait_until(lambda: len(os.listdir(f"{client.data_dir}/services/configs")) == 1, "only its settings stay on disk")
    before = client.get(path).json["Proxy"]
    agent.kill()
    client.kill()

    client.start(wait=False)

    assert wait_until(lambda: client.try_get(path), "the API responds")["Proxy"] == before, "the settings are the same"
