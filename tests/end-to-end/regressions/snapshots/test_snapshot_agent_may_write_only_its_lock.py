"""A snapshot agent has the permissions that Consul's Helm chart gives it.

Expected: `status` warns while no backup succeeds, and shows the last backup, also after the snapshot agent has
released its lock.
"""

import subprocess

import pytest

from harness.acl import build_token_header
from harness.files import get_binary, make_directory, write_file
from harness.waiting import WAIT_SECONDS, wait_until


@pytest.mark.full(reason="it starts an agent with ACLs and two snapshot agents")
def test_snapshot_agent_may_write_only_its_lock(acl_agent):
    token = acl_agent.create_token(
        'acl = "write"\nkey "consul-snapshot/lock" { policy = "write" }\nsession_prefix "" { policy = "write" }'
    )

    def run_until(path, expected, what):
        process = subprocess.Popen(
            [
                get_binary(),
                "snapshot",
                "agent",
                f"-http-addr={acl_agent.address}:8500",
                f"-token={build_token_header(token)['X-Consul-Token']}",
                f"-local-path={path}",
            ],
            stdout=subprocess.DEVNULL,
        )
        wait_until(lambda: expected in acl_agent.run_root_cli("status").out, what)
        process.terminate()
        process.wait(WAIT_SECONDS)

    run_until(
        write_file(f"{make_directory()}/file", "") + "/below",
        "none has succeeded",
        "status warns about failing backups",
    )
    run_until(make_directory(), "Last backup: 2", "status shows the backup")
    status = acl_agent.run_root_cli("status").out
    assert "Last backup: 2" in status and "none has succeeded" not in status, "the record outlives the lock"
