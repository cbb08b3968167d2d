"""The disk fails to sync a new backup, which is then read back from the page cache.

Expected: the backup fails, and the older one stays.
"""

import os
import subprocess

import pytest

from harness.agents import Agent
from harness.files import get_binary, make_directory


@pytest.mark.full(reason="it needs strace")
def test_unsynced_backup_replaces_no_older_one():
    agent, directory = Agent(), make_directory()
    back_up = [
        get_binary(),
        "snapshot",
        "agent",
        f"-http-addr={agent.address}:8500",
        "-interval=0",
        "-retain=1",
        f"-local-path={directory}",
    ]
    subprocess.run(back_up, stdout=subprocess.DEVNULL)
    good = os.listdir(directory)
    assert len(good) == 1, "the first backup is taken"
    failing = ["strace", "-f", "-o", os.devnull, "-e", "trace=fdatasync", "-e", "inject=fdatasync:error=EIO"]
    assert subprocess.run([*failing, *back_up], stdout=subprocess.DEVNULL).returncode == 1, (
        "the backup that cannot be synced fails"
    )
    assert os.listdir(directory) == good, "only the first backup exists"
