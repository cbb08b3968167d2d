"""Any user who may read a file can hold a flock(2) of it, and .NET by default takes its own for each file that it
opens.

Expected: the agent and the commands use such files, and the data directory still has one agent.
"""

import fcntl
import os

import pytest

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.hosts import get_address
from harness.pki import CA_EXTENSIONS, HTTPS_PORT, issue_certificate


def lock(path):
    fcntl.flock(os.open(path, os.O_RDONLY), fcntl.LOCK_EX)
    return path


@pytest.mark.full(reason="it starts two agents and four commands")
def test_files_that_another_user_has_locked():
    def assert_succeeds(what, *command):
        got = agent.run_cli(*command)
        assert got.returncode == 0, what

    directory = make_directory()
    issue_certificate("own", "own", CA_EXTENSIONS)
    settings = {
        "tls": {"https": {"cert_file": lock("own.pem"), "key_file": lock("own.key")}},
        "ports": {"https": HTTPS_PORT},
    }
    agent = Agent(
        "-config-file",
        lock(write_file(f"{directory}/agent.json", settings)),
        "-pid-file",
        lock(write_file(f"{directory}/pid", "")),
    )
    assert_succeeds(
        "a token's file is read",
        "kv",
        "put",
        "-token-file",
        lock(write_file(f"{directory}/token", "secret")),
        "k",
        "new",
    )
    assert_succeeds("a backup is taken", "snapshot", "save", f"{directory}/backup")
    assert_succeeds("a backup is restored", "snapshot", "restore", lock(f"{directory}/backup"))
    source, destination = (
        lock(write_file(f"{directory}/in.tpl", "new")),
        lock(write_file(f"{directory}/out.txt", "old")),
    )
    assert_succeeds("a template is rendered", "template", "-once", "-template", f"{source}:{destination}")
    second = agent.run_cli(
        "agent", "-server", "-bind", get_address(1), "-client", get_address(1), "-data-dir", agent.data_dir
    )
    assert "another process is using the data directory" in second.err, "a second agent is rejected"
