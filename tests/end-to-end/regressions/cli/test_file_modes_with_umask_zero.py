"""With the umask 0, `tls` wrote certificates that every user could replace, and `debug` wrote a readable archive."""

import os
import stat
from pathlib import Path

from harness.agents import Agent


def test_no_file_is_writable_by_other_users():
    before = os.umask(0)
    try:
        agent = Agent("-pid-file", str(Path("agent.pid").absolute()))
        for command in (
            ["tls", "ca", "create"],
            ["tls", "cert", "create", "-server"],
            ["debug", "-capture=agent", "-output=packed"],
            ["debug", "-capture=agent", "-archive=false", "-output=parent/plain"],
        ):
            assert agent.run_cli(*command).returncode == 0, command
    finally:
        os.umask(before)

    expected = {
        "agent.pid": 0o644,
        "consul-agent-ca.pem": 0o644,
        "consul-agent-ca-key.pem": 0o600,
        "dc1-server-consul-0.pem": 0o644,
        "dc1-server-consul-0-key.pem": 0o600,
        "packed.tar.gz": 0o600,
        "parent": 0o700,
        "parent/plain": 0o700,
        "parent/plain/agent.json": 0o600,
        "parent/plain/index.json": 0o600,
    }
    assert {name: stat.S_IMODE(os.stat(name).st_mode) for name in expected} == expected
