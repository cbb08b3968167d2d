"""The renderer wrote the file, failed to sync a directory that it may not read, and did not run the command."""

import os
import subprocess

from harness.files import get_binary, make_directory, write_file

UNPRIVILEGED = ("setpriv", "--bounding-set=-all", "--inh-caps=-all")


def test_command_runs_after_a_write_to_an_unreadable_directory():
    source, directory = write_file(f"{make_directory()}/in", "text"), make_directory()
    os.chmod(directory, 0o333)
    command = [get_binary(), "template", "-once", "-template", f"{source}:{directory}/out:cat {directory}/out"]

    result = subprocess.run([*UNPRIVILEGED, *command], capture_output=True, text=True, timeout=60)

    os.chmod(directory, 0o700)
    assert (result.returncode, result.stdout) == (0, "text"), result.stderr
