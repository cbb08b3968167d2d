"""Gives a program the memory of a container: a control group without swap, or else only the heap limit of .NET."""

import contextlib
import itertools
from pathlib import Path

from field import *

_numbers, _groups, _parent = itertools.count(), [], None


def use_control_groups():
    """Makes `launcher` create control groups below the test's own group. Raises OSError if the host forbids that."""
    global _parent
    own = _own_group()
    controllers = own / "cgroup.subtree_control"
    if controllers.exists() and "memory" not in controllers.read_text().split():
        # A group of version 2 can limit its children only while it has no process of its own.
        if _processes(own) != [os.getpid()]:
            raise OSError("the test is not alone in its control group")
        (own / "runner").mkdir()
        (own / "runner/cgroup.procs").write_text("0")
        controllers.write_text("+memory")
    atexit.register(remove_groups)
    if subprocess.run([*_enter_new_group(own, 64), "true"], capture_output=True).returncode:
        raise OSError("a process cannot enter a new control group")
    # The first reader of a file pays for its page cache, and that must not be an agent.
    Path(BINARY).read_bytes()
    _parent = own


def launcher(mib):
    """The command that runs its arguments with this much memory."""
    if _parent:
        return _enter_new_group(_parent, mib)
    return ["env", f"DOTNET_GCHeapHardLimit={(mib << 20) * 3 // 4:x}"]


def remove_groups():
    """Also kills the agents, because the kernel removes only empty groups."""
    for agent in AGENTS:
        agent.stop(signal.SIGKILL)
    while _groups:
        _groups.pop().rmdir()


def _own_group():
    lines = [it.split(":", 2) for it in Path("/proc/self/cgroup").read_text().splitlines()]
    paths = {controller: path for _, controllers, path in lines for controller in controllers.split(",")}
    kind, path = ("cgroup", paths["memory"]) if "memory" in paths else ("cgroup2", paths.get("", "/"))
    for line in Path("/proc/self/mountinfo").read_text().splitlines():
        root, mount_point, *_, file_system, _, options = line.split()[3:]
        if file_system == kind and (kind == "cgroup2" or "memory" in options.split(",")):
            own = Path(mount_point, os.path.relpath(path, root))
            if own.exists() and os.getpid() in _processes(own):
                return own
    raise OSError("the test's control group is not mounted")


def _processes(group):
    return [int(it) for it in (group / "cgroup.procs").read_text().split()]


def _enter_new_group(parent, mib):
    group = parent / f"praetor-overload-{os.getpid()}-{next(_numbers)}"
    group.mkdir()
    _groups.append(group)
    limit, swap = ("max", "swap.max") if (group / "memory.max").exists() else ("limit_in_bytes", "swappiness")
    (group / f"memory.{limit}").write_text(str(mib << 20))
    with contextlib.suppress(OSError):  # The kernel may have no swap.
        (group / f"memory.{swap}").write_text("0")
    return ["sh", "-c", 'echo 0 > "$0/cgroup.procs" && exec "$@"', str(group)]
