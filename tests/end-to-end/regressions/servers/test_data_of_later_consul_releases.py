"""Praetor starts on the data directories of Consul 1.19.2 and 1.22, and restores their snapshots. It must then give the
responses that Consul gave. tests/recordings/data-directories/README.md describes the recordings.
"""

import json
import subprocess
from pathlib import Path

import pytest

from harness.agents import AgentProcess
from harness.files import REPOSITORY, make_directory
from harness.hosts import run_ip
from harness.waiting import wait_for_value, wait_until

RECORDINGS = REPOSITORY / "tests/recordings/data-directories"
# Each row names an archive, and says whether the archive also has a `state.snap`.
ARCHIVES = {
    "1.19.2-default-single": True,
    "1.22-default-single": True,
    "1.22-boltdb-three": False,
    "1.22-default-session-checks": False,
    "1.22-default-ipv6": True,
}
TOKEN = "00000000-0000-4000-8000-000000000001"
CLIENT = "n9"
# Consul's client agent had registered this service again before the responses were recorded.
CLIENT_SIDECAR = "big-sidecar-proxy"
# Each new leader may write the status of these config entries again.
KINDS_WITH_STATUS = ("api-gateway", "bound-api-gateway", "http-route", "tcp-route")


class RecordedAgent(AgentProcess):
    """Runs with the recorded configuration of a node, and by default on its recorded data directory."""

    management_headers = {"X-Consul-Token": TOKEN}

    def __init__(self, node, data_dir=None):
        config = node / "config.json"
        flags = ["-config-file", str(config), "-data-dir", str(data_dir or node / "data")]
        super().__init__(node.name, flags, address=json.loads(config.read_text())["client_addr"])

    def read(self, path):
        return self.try_get(path, headers=self.management_headers)


@pytest.mark.parametrize("archive", ARCHIVES)
def test_converted_servers_give_the_responses_of_consul(archive):
    directory = extract(archive)
    nodes = sorted(it for it in directory.glob("n?") if it.name != CLIENT)
    servers = [RecordedAgent(it).start(wait=False) for it in nodes]
    for server in servers:
        server.wait_until_ready()

    assert_responses(servers[0], json.loads((directory / "expected.json").read_text()))


@pytest.mark.parametrize("archive", [name for name, has_snapshot in ARCHIVES.items() if has_snapshot])
def test_restored_snapshot_gives_the_responses_of_consul(archive):
    directory = extract(archive)
    server = RecordedAgent(directory / "n1", data_dir=make_directory()).start()
    wait_until(lambda: server.read("/v1/acl/token/self"), "the management token exists")

    server.manage("PUT", "/v1/snapshot", (directory / "state.snap").read_bytes())

    assert_responses(server, json.loads((directory / "expected-after-restore.json").read_text()))


@pytest.mark.parametrize("archive", ["1.19.2-default-single", "1.22-default-single"])
def test_client_agent_loads_its_files(archive):
    directory = extract(archive)
    recorded = json.loads((directory / "expected.json").read_text())["client"]["/v1/agent/services"]
    RecordedAgent(directory / "n1").start()
    client = RecordedAgent(directory / CLIENT).start()

    wait_for_value(lambda: simplify(client.read("/v1/agent/services")), simplify(recorded), "the services are loaded")
    assert "Failed to read a persisted definition" not in client.read_log(), "the agent skips no file"


def extract(archive):
    if archive.endswith("-ipv6"):
        run_ip("address add fd00::1/128 dev lo nodad")
    directory = make_directory()
    subprocess.run(["tar", "-xJf", RECORDINGS / f"{archive}.tar.xz", "-C", directory], check=True)
    return Path(directory)


def assert_responses(server, expected):
    reads = expected["reads"]
    for path, recorded in reads.items():
        if path.startswith("permissions of "):
            secret = reads[f"/v1/acl/token/{path.split()[2]}"]["SecretID"]
            assert authorize(server, secret, list(recorded)) == recorded, f"the {path} are Consul's"
        else:
            wait_for_value(lambda: simplify(server.read(path)), simplify(recorded), f"{path} gives Consul's response")
    for query, records in expected["dns"].items():
        assert sorted(server.resolve(*query.split())) == sorted(records), f"{query} gives Consul's records"


def authorize(server, secret, permissions):
    """Returns whether the token has each permission. A permission has the form `RESOURCE:NAME:ACCESS`."""
    body = [dict(zip(("Resource", "Segment", "Access"), it.split(":"))) for it in permissions]
    response = server.request("POST", "/v1/internal/acl/authorize", body, {"X-Consul-Token": secret}).require_ok()
    return {permission: result["Allow"] for permission, result in zip(permissions, response.json)}


def simplify(value):
    """Returns the JSON without empty fields, and without the values that also differ between two runs of Consul."""
    if isinstance(value, list):
        return [simplify(it) for it in value if not is_of_client(it)]
    if not isinstance(value, dict):
        return value
    fields = {name: simplify(it) for name, it in value.items()}
    if "Kind" in value and "Name" in value:
        fields.pop("Hash", None)
    if value.get("Kind") in KINDS_WITH_STATUS:
        fields.pop("ModifyIndex", None)
    if CLIENT_SIDECAR in (value.get("ID"), value.get("ServiceID")):
        fields.pop("ModifyIndex", None)
    if "Conditions" in fields:
        conditions = [{**it, "LastTransitionTime": None} for it in fields["Conditions"] or []]
        fields["Conditions"] = sorted(json.dumps(it, sort_keys=True) for it in conditions)
    return {name: it for name, it in fields.items() if it}


def is_of_client(record):
    """Whether this is a check of the client agent, which is not running."""
    return isinstance(record, dict) and "CheckID" in record and record["Node"] == CLIENT
