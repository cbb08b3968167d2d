"""Programs that a scenario runs to completion."""

import subprocess


def run_command(*command, input=None):
    """Returns the standard output. Any exit code but 0 fails the test."""
    result = subprocess.run(command, input=input, capture_output=True, text=True)
    assert result.returncode == 0, f"{command} exited with {result.returncode}: {result.stdout}{result.stderr}"
    return result.stdout
