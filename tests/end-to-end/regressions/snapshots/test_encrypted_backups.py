"""The leader encrypts its backups in the format of the program age, and remote backups are encrypted by default."""

import glob
import os
import pty
import re
import subprocess

import pytest

from harness.files import make_directory, write_file
from harness.hosts import get_address
from harness.machines import Machine
from harness.processes import build_environment
from harness.s3 import StrictBucket
from harness.waiting import WAIT_SECONDS, wait_until

REMOTE = ("-aws-s3-endpoint", f"http://{get_address(1)}:9000", "-aws-s3-force-path-style", "-aws-s3-region=eu-west-1")
CREDENTIALS = {"backups": {"s3": {"access_key_id": "id", "secret_access_key": "secret"}}}


def start_server():
    server = Machine(0, "s1", CREDENTIALS)
    server.init()
    return server, re.search(r"praetor-recovery1\S+", server.init_output)[0]


def run_age(*arguments, input=None):
    return subprocess.run(["age", *arguments], input=input, capture_output=True, check=True).stdout


def test_age_reads_our_backups_and_a_damaged_backup_changes_nothing():
    server, key = start_server()
    backups, directory = make_directory(), make_directory()
    server.manage("PUT", "/v1/kv/large", os.urandom(300_000))
    assert server.run_cli("settings", "backup-encryption", "on", input=key).returncode == 0, "the encryption is on"
    server.manage("PUT", "/v1/praetor/backup-plan", {"Location": backups, "Interval": "1h"})
    backup = wait_until(lambda: glob.glob(f"{backups}/*.snap.age.identity"), "the leader takes a backup")[0]
    backup = backup.removesuffix(".identity")
    identity = server.run_cli("snapshot", "decrypt", "-print-age-identity", input=key).out
    identity = write_file(f"{directory}/identity", identity)

    plain = run_age("-d", "-i", identity, backup)
    run_age("-e", "-i", identity, "-o", f"{directory}/theirs", input=plain)
    assert server.run_cli("snapshot", "decrypt", f"{directory}/theirs", "-", input=key).stdout == plain, "we read age's"

    server.manage("PUT", "/v1/kv/later", "kept")
    got = server.run_cli("snapshot", "restore", backup)
    assert got.returncode == 1 and "snapshot decrypt" in got.err, f"the error shows the command: {got.err}"
    os.truncate(backup, os.path.getsize(backup) - 1)
    piped = server.run_cli("snapshot", "decrypt", backup, "-", input=key)
    assert piped.returncode == 1 and piped.stdout, "the command fails after the intact chunks"
    headers = server.management_headers
    assert server.put("/v1/snapshot", piped.stdout, headers=headers).status != 200, "the restore fails"
    assert server.get("/v1/kv/later", headers=headers).status == 200, "the state is unchanged"
    server.put("/v1/snapshot", plain, headers=headers).require_ok()
    assert server.get("/v1/kv/later", headers=headers).status == 404, "the output of age is a complete snapshot"


@pytest.mark.full(reason="it starts the executable ten times")
def test_remote_backups_are_encrypted_by_default():
    def is_warned():
        return "leave the servers unencrypted" in server.run_cli("status").out

    def set_plan(*arguments):
        return server.run_cli("settings", "backups", *REMOTE, *arguments)

    bucket = StrictBucket()
    server, key = start_server()
    plan = {"Location": "s3://backups/old", "Interval": "1h", "Endpoint": REMOTE[1], "ForcePathStyle": True}
    server.manage("PUT", "/v1/praetor/backup-plan", plan)
    wait_until(is_warned, "status warns about an existing plan")
    assert set_plan("s3://backups/old").returncode == 0, "a script can still change its existing plan"
    assert "-unencrypted" in set_plan("s3://backups/new").err, "a new location needs a decision"
    assert set_plan("-unencrypted", "s3://backups/old").returncode == 0 and not is_warned(), "the flag ends the warning"

    keyboard, terminal = pty.openpty()
    os.write(keyboard, f"{key}\n".encode())
    subprocess.run(
        [server.binary, "settings", "backups", *REMOTE, "s3://backups/new"],
        stdin=terminal,
        stderr=terminal,
        env=build_environment({"CONSUL_HTTP_ADDR": f"{server.address}:8500", "TERM": "xterm"}),
        timeout=WAIT_SECONDS,
        check=True,
    )
    stored = server.manage("GET", "/v1/praetor/backup-plan")
    assert stored["Encrypted"] and stored["Plan"]["Location"] == "s3://backups/new", "a terminal asks for the key"

    names = wait_until(
        lambda: [it for it in list(bucket.objects) if re.match("new/.*identity", it)], "a backup is in S3"
    )
    name = names[0].removesuffix(".identity")
    assert bucket.objects[name].startswith(b"age-encryption.org/v1"), "the bucket gets no plaintext"
    access = ("-aws-access-key-id=id", "-aws-secret-access-key=secret")
    plain = server.run_cli("snapshot", "decrypt", *REMOTE, *access, f"s3://backups/{name}", "-", input=key).stdout
    assert server.run_cli("snapshot", "restore", "-", input=plain).returncode == 0, "the piped restore works"
