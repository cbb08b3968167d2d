"""Removes the control groups that a test has created, which outlive its namespaces."""

import os
import signal

from harness.waiting import wait_until


def remove_control_group(group):
    """Removes a group's directory and the groups below it. Kills their processes, because a group must be empty."""

    def try_remove():
        for directory in sorted(group.glob("**/"), reverse=True):
            # A process of another PID namespace is listed as 0.
            for pid in filter(None, list_processes(directory)):
                os.kill(pid, signal.SIGKILL)
            directory.rmdir()
        return True

    wait_until(try_remove, f"the kernel removes the control group {group}", retry_on=OSError)


def list_processes(group):
    return [int(it) for it in (group / "cgroup.procs").read_text().split()]
