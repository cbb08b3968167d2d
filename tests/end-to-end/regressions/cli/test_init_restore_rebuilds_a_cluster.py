"""A cluster rotates its gossip key, and then loses all servers. One backup and the recovery key rebuild it, and the
old client agent works again.
"""

import glob
import json
import os
import re
import shutil

import pytest

from harness.clusters import list_voters
from harness.files import make_directory
from harness.machines import Machine
from harness.waiting import wait_until


def run(agent, *command, **more):
    got = agent.run_cli(*command, **more)
    assert got.returncode == 0, " ".join(command)
    return got.out


def join(machine, token):
    got = machine.set_up("join", "-", input=token)
    assert got.returncode == 0, f"{machine.node} joins"
    machine.start()
    return machine


def read_keyring(machine):
    return json.load(open(f"{machine.data_dir}/serf/local.keyring"))


def wait_for_voters(server):
    wait_until(lambda: len(list_voters(server)) == 3, "three servers vote")


def assert_restore_fails(backup, key, words, machine=None):
    machine = machine or Machine(5, "spare")
    got = machine.set_up("init", "-restore", backup, input=key)
    assert got.returncode == 1 and words in got.err, f"the restore fails with: {words}"
    left = [
        it for directory in (machine.config_dir, machine.data_dir) for _, _, names in os.walk(directory) for it in names
    ]
    assert [it for it in left if not it.endswith("lock")] == ["server.json"], f"a failed restore leaves no file: {left}"


@pytest.mark.full(reason="it builds a cluster of three servers twice, and waits for gossip to detect their loss")
def test_init_restore_rebuilds_a_cluster():
    def check_client(value):
        old = {"X-Consul-Token": old_token}
        wait_until(
            lambda: client.put("/v1/kv/new", value, headers=old).status == 200,
            "an old token writes through the old client agent",
        )
        assert client.get("/v1/kv/old?raw", headers=old).text == "kept", "the old data is there"
        wait_until(lambda: client.resolve("web.service.consul") == [client.address], "DNS finds the client's service")
        assert servers[0].manage("GET", "/v1/connect/ca/roots")["ActiveRootID"] == root, "the mesh has its old CA"

    first = Machine(0, "s1")
    for_servers, for_clients = first.init()
    key = re.search(r"praetor-recovery1\S+", first.init_output)[0]
    servers = [first, join(Machine(1, "s2"), for_servers), join(Machine(2, "s3"), for_servers)]
    client = join(Machine(3, "c1", {"retry_interval": "1s", "leave_on_terminate": False}), for_clients)
    old_token = first.create_token('key_prefix "" { policy = "write" }')["SecretID"]
    run(client, "services", "add", "web", "-port", "8080")
    run(client, "kv", "put", "old", "kept")
    root = first.manage("GET", "/v1/connect/ca/roots")["ActiveRootID"]
    wait_for_voters(first)
    first.manage("POST", "/v1/operator/raft/transfer-leader")

    backups = make_directory()
    run(client, "settings", "backups", "-retain", "1", backups)
    before = wait_until(lambda: glob.glob(f"{backups}/*.identity"), "the leader writes a backup")
    initial = read_keyring(client)
    run(client, "keyring", "-rotate")
    rotated = read_keyring(client)
    assert len(rotated) == 1 and rotated != initial, "the rotation leaves one new key"
    wait_until(lambda: not os.path.exists(before[0]), "the rotation triggers a backup, which replaces the old backup")

    for agent in (client, first):
        wait_until(
            lambda: os.path.exists(f"{agent.data_dir}/known-servers"),
            f"{agent.node} saves the addresses of the servers",
        )
        agent.kill()
        shutil.rmtree(f"{agent.data_dir}/serf")
        agent.start()
        assert read_keyring(agent) == rotated, f"{agent.node} fetches the key that it has lost"

    # A new location gets a backup at once, which certainly follows the last step of the rotation.
    backups = make_directory()
    run(client, "settings", "backups", "-retain", "1", backups)
    backup = wait_until(lambda: glob.glob(f"{backups}/*.identity"), "the leader writes a backup to the new location")[
        0
    ].removesuffix(".identity")
    stored = sorted(os.listdir(backups))
    for server in servers[:2]:
        server.kill()
    assert_restore_fails(backup, key, "still responds: s3")
    servers[2].kill()

    assert_restore_fails(backup, re.sub("[0-9a-f]{64}", "5" * 64, key), "needs another recovery key")
    copy = shutil.copy(backup, make_directory())
    assert_restore_fails(copy, key, ".identity failed")
    shutil.copy(f"{backup}.identity", f"{copy}.identity")
    os.truncate(copy, 1000)
    assert_restore_fails(copy, key, "the snapshot is damaged")
    assert_restore_fails(backup, key, "Another node in the backup has the name c1", Machine(5, "c1"))

    # The first server has an old name and address, and its own plan, which would delete the only backup.
    first = Machine(0, "s1", {"backups": {"local_path": backups, "retain": 1}})
    used_up = for_servers
    for_servers, _ = first.init("-restore", backup, input=key)
    got = Machine(5, "intruder").set_up("join", "-", input=used_up)
    assert "expired or was revoked" in got.err, "a used-up join token for servers stays useless"
    servers = [first, join(Machine(1, "s2"), for_servers), join(Machine(4, "s4"), for_servers)]
    wait_for_voters(first)
    assert read_keyring(first) == rotated, "the new servers have the rotated key"
    check_client("restored")

    for agent in (*servers, client):
        agent.kill()
    for agent in (*servers, client):
        agent.start(wait=agent is client)
    check_client("restarted")

    got = first.run_cli("status").out
    assert "Backups are paused" in got, "status warns of the pause"
    assert sorted(os.listdir(backups)) == stored, "no backup was written or deleted"
    run(first, "settings", "backups", "-resume")
    wait_until(lambda: not os.path.exists(backup), "the backups resume")
    assert "Backups are paused" not in first.run_cli("status").out, "the warning disappears when the backups resume"
    assert_restore_fails(max(glob.glob(f"{backups}/*.snap")), key, "still responds: s1")

    before = max(glob.glob(f"{backups}/*.snap"))
    run(client, "connect", "ca", "rotate")
    wait_until(lambda: not os.path.exists(before), "a rotation of the CA triggers a backup")

    before = max(glob.glob(f"{backups}/*.snap"))
    replaced = re.search(r"praetor-recovery1\S+", run(client, "settings", "recovery-key", "-replace"))[0]
    wait_until(lambda: not os.path.exists(before), "a new recovery key triggers a backup")
    assert_restore_fails(max(glob.glob(f"{backups}/*.snap")), replaced, "still responds: s1")
