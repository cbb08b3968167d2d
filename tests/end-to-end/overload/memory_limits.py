"""Gives a program the memory of a container: a control group without swap, or else only the heap limit of .NET."""

import contextlib
import os
import subprocess
import uuid
from pathlib import Path

from harness.control_groups import list_processes, remove_control_group

# The path of each control group starts with this prefix. It is None if only the heap is limited.
_prefix = None


def use_control_groups():
    """Makes `create_launcher` use control groups below pytest's own group. Raises OSError if the host forbids that.

    Call this function in the process of pytest, before it forks a test.
    """
    global _prefix
    own = _find_own_group()
    controllers = own / "cgroup.subtree_control"
    if controllers.exists() and "memory" not in controllers.read_text().split():
        # A group of version 2 can limit its children only while it has no process of its own.
        if list_processes(own) != [os.getpid()]:
            raise OSError("pytest is not alone in its control group")
        (own / "runner").mkdir()
        (own / "runner/cgroup.procs").write_text("0")
        controllers.write_text("+memory")
    _prefix = own / f"praetor-overload-{os.getpid()}-"
    try:
        if subprocess.run([*create_launcher(64), "true"], capture_output=True).returncode:
            raise OSError("a process cannot enter a new control group")
    except OSError:
        remove_groups()
        _prefix = None
        raise


def create_launcher(mib):
    """Returns a command that runs its arguments with this much memory."""
    if not _prefix:
        return ["env", f"DOTNET_GCHeapHardLimit={(mib << 20) * 3 // 4:x}"]
    group = Path(f"{_prefix}{uuid.uuid4().hex}")
    group.mkdir()
    limit, swap = ("max", "swap.max") if (group / "memory.max").exists() else ("limit_in_bytes", "swappiness")
    (group / f"memory.{limit}").write_text(str(mib << 20))
    with contextlib.suppress(OSError):  # The kernel may have no swap.
        (group / f"memory.{swap}").write_text("0")
    return ["sh", "-c", 'echo 0 > "$0/cgroup.procs" && exec "$@"', str(group)]


def remove_groups():
    if _prefix:
        for group in list(_prefix.parent.glob(f"{_prefix.name}*")):
            remove_control_group(group)


def _find_own_group():
    lines = [it.split(":", 2) for it in Path("/proc/self/cgroup").read_text().splitlines()]
    paths = {controller: path for _, controllers, path in lines for controller in controllers.split(",")}
    kind, path = ("cgroup", paths["memory"]) if "memory" in paths else ("cgroup2", paths.get("", "/"))
    for line in Path("/proc/self/mountinfo").read_text().splitlines():
        root, mount_point, *_, file_system, _, options = line.split()[3:]
        if file_system == kind and (kind == "cgroup2" or "memory" in options.split(",")):
            own = Path(mount_point, os.path.relpath(path, root))
            if own.exists() and os.getpid() in list_processes(own):
                return own
    raise OSError("the test's control group is not mounted")
