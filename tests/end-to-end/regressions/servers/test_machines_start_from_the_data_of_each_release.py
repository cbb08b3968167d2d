"""A server from `init` and a client agent from `join` start from the directories that each release has written.

tests/recordings/releases/README.md describes the recordings.
"""

import json
import os
import re
import shutil
import tarfile
from pathlib import Path

import pytest

from harness.files import REPOSITORY, make_directory
from harness.machines import Machine
from harness.waiting import wait_until

RELEASES = REPOSITORY / "tests/recordings/releases"
VERSIONS = sorted(
    (it.parent.name for it in RELEASES.glob("*/machines.json")), key=lambda it: [*map(int, re.findall(r"\d+", it))]
)
VERSIONS_AFTER_FIRST = [it for it in VERSIONS if it != "1.0.0"]
STORED_DATA_WARNING = re.compile(
    r"\[(WARN|ERROR)\].*(damaged|corrupt|discard|journal|not (be )?(read|load|pars)|(load|pars|decod|restor)ing|file=)",
    re.IGNORECASE,
)


class Recording:
    """The unpacked directories of one version. The constructor starts no agent."""

    def __init__(self, version):
        self.facts = json.loads((RELEASES / version / "machines.json").read_text())
        self.root = Path(make_directory())
        with tarfile.open(RELEASES / version / "machines.tar.gz") as archive:
            archive.extractall(self.root, filter="tar")
        os.environ["CONSUL_HTTP_TOKEN"] = self.facts["management_token"]
        self.server, self.client = self._copy(Machine(0, "s1")), self._copy(Machine(1, "c1"))
        (self.backup,) = self.root.glob("backups/*.snap")

    def _copy(self, machine):
        recorded = self.facts["directories"][machine.node]
        shutil.copytree(self.root / machine.node / "data", machine.data_dir, dirs_exist_ok=True)
        shutil.copytree(self.root / machine.node / "config", machine.config_dir, dirs_exist_ok=True)
        for path in Path(machine.config_dir).glob("*.hcl"):
            text = path.read_text().replace(recorded["config"], machine.config_dir)
            path.write_text(text.replace(recorded["data"], machine.data_dir))
        return machine


def includes(actual, recorded):
    """A later version may add fields to an object and items to a list, such as new events in the journal."""
    if isinstance(recorded, dict):
        return isinstance(actual, dict) and all(includes(actual.get(key), it) for key, it in recorded.items())
    if isinstance(recorded, list):
        return isinstance(actual, list) and all(any(includes(it, wanted) for it in actual) for wanted in recorded)
    return actual == recorded


def list_warnings(*machines):
    """Leaves out the reads from a server, which fail until the client agent has joined."""
    lines = (line for it in machines for line in it.read_log().splitlines())
    return [it for it in lines if STORED_DATA_WARNING.search(it) and "Cannot read the central" not in it]


def list_file_kinds(*directories):
    """Returns the relative paths of the files, with * for the names that contain hashes or indexes."""
    paths = (it.relative_to(root) for root in directories for it in Path(root).rglob("*") if it.is_file())
    return {re.sub(r"[0-9a-f-]{16,}", "*", str(it)) for it in paths if it.suffix != ".tmp"}


def read_status(machine, secret):
    return machine.get("/v1/acl/token/self", headers={"X-Consul-Token": secret}).status


@pytest.mark.parametrize("version", VERSIONS)
def test_machines_keep_all_their_data(version):
    recording = Recording(version)
    server, client, facts = recording.server.start(), recording.client.start(), recording.facts

    for machine in server, client:
        for path, recorded in facts["responses"][machine.node].items():
            wait_until(
                lambda: includes(machine.try_get(path, headers=machine.management_headers), recorded),
                f"{machine.node} returns {recorded} for {path}",
                show=lambda: machine.get(path, headers=machine.management_headers).text,
            )
    assert facts["raft_cluster_id"] in str(server.manage("GET", "/v1/agent/members")), "the cluster keeps its ID"
    assert client.get("/v1/kv/config/color?raw").text == "blue", "the client agent keeps its default token"
    wait_until(
        lambda: client.resolve("idle.service.consul") == [] and client.resolve("web.service.consul"), "DNS works"
    )
    assert list_warnings(server, client) == [], "no agent warns about its stored data"

    if version == VERSIONS[-1]:
        stored = list_file_kinds(server.data_dir, client.data_dir)
        recorded = list_file_kinds(recording.root / "s1/data", recording.root / "c1/data")
        assert stored - recorded <= set((RELEASES / "unreleased.txt").read_text().split()), "the recording is complete"

    # The records of machines and revocations are found through hashes of names and secrets.
    server.put("/v1/snapshot", recording.backup.read_bytes(), headers=server.management_headers).require_ok()
    assert read_status(server, facts["revoked_token"]) == 403, "a restore does not bring a revoked token back"
    agent_token = re.search(r'agent += "([^"]+)"', Path(client.config_dir, "praetor-secrets.hcl").read_text())[1]
    assert read_status(server, agent_token) == 200, "the client agent's token is valid"
    client.kill()
    assert server.run_cli("machine", "revoke", "-force", "c1").returncode == 0, "the machine can be revoked"
    assert read_status(server, agent_token) == 403, "the revocation finds the machine's token"


@pytest.mark.parametrize("version", VERSIONS)
def test_recovery_key_opens_the_backup(version):
    recording, server = Recording(version), Machine(0, "s1")
    result = server.set_up("init", "-restore", recording.backup, input=recording.facts["recovery_key"])
    assert result.returncode == 0, result.err
    server.start()
    assert server.get("/v1/kv/config/color?raw", headers=server.management_headers).text == "blue"
    assert read_status(server, recording.facts["revoked_token"]) == 200, "the backup is older than the revocation"


@pytest.mark.parametrize("version", VERSIONS_AFTER_FIRST)
def test_recovery_key_opens_the_encrypted_backup(version):
    recording, server = Recording(version), Machine(0, "s1")
    (backup,) = recording.root.glob("backups/*.snap.age")
    result = server.set_up("init", "-restore", backup, input=recording.facts["recovery_key"])
    assert result.returncode == 0, result.err
    server.start()
    assert server.get("/v1/kv/config/color?raw", headers=server.management_headers).text == "blue"


@pytest.mark.parametrize("version", VERSIONS_AFTER_FIRST)
def test_team_drain_and_revocation_of_old_tokens_stay_in_effect(version):
    recording = Recording(version)
    server, client = recording.server.start(), recording.client.start()

    session = server.manage("GET", "/v1/kv/shop/lock")[0]["Session"]
    member = {"X-Consul-Token": recording.facts["team_token"]}
    assert server.put(f"/v1/session/destroy/{session}", headers=member).status == 200, "the team owns its session"

    result = client.run_cli("drain", "-end", "-service=drained")
    assert result.returncode == 0, result.err
    wait_until(lambda: client.resolve("drained.service.consul"), "the drain has ended")

    result = server.run_cli("snapshot", "restore", "-force", RELEASES / "1.0.0/state.snap")
    assert result.returncode == 1 and "-allow-revoked-tokens" in result.err, result.err


def test_damaged_files_cause_warnings_that_this_test_notices():
    recording = Recording(VERSIONS[-1])
    damaged = {recording.server: "raft/journal.bin", recording.client: "raft-cluster"}
    for machine, name in damaged.items():
        Path(machine.data_dir, name).write_text("garbage" * 100)
        machine.start()
        wait_until(lambda: list_warnings(machine), f"{machine.node} warns about {name}")
