"""The leader cannot create its backup directory, because a file has the name of the parent directory.

Expected: `status` has the error after the first attempt, and no longer after a retry has succeeded.
"""

import os

from harness.files import make_directory, write_file
from regressions.status.findings import start_single_server, wait_for_status, wait_until_cleared


def test_backup_fails():
    obstacle = write_file(f"{make_directory()}/mount", "")
    agent = start_single_server()
    got = agent.run_cli("settings", "backups", f"{obstacle}/backups")
    assert got.returncode == 0, "backups are configured"
    wait_for_status(agent, 2, rf"The last backup on s1 has failed: {obstacle}/backups/: \w", "status has the error")
    os.remove(obstacle)
    wait_until_cleared(agent, "backup", "the finding disappears after the next backup")
