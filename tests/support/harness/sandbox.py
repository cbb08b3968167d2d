"""Gives a test or a script a private network, private mounts and a temporary directory, and cleans up afterwards."""

import contextlib
import ctypes
import os
import signal
import subprocess
import tempfile
from pathlib import Path

from harness.hosts import replace_system_file, run_ip
from harness.waiting import wait_until

# The flags of unshare(2). Python has os.unshare only since version 3.12.
CLONE_NEWNS, CLONE_NEWUSER, CLONE_NEWNET = 0x20000, 0x10000000, 0x40000000
LOG_LINES_SHOWN = 40
COMMAND_LOCK = Path("/run/.praetor.lock")


@contextlib.contextmanager
def enter_sandbox():
    """Moves this process into new namespaces for good, and yields the directory of its temporary files and logs.

    Call this function before any thread starts. On exit, it kills all other processes in the private network.
    """
    _enter_namespaces()
    network = os.readlink("/proc/thread-self/ns/net")
    _clean_environment()
    _handle_signals()
    with tempfile.TemporaryDirectory(prefix="praetor-", ignore_cleanup_errors=True) as directory:
        os.chmod(directory, 0o755)  # Some programs run as another user.
        tempfile.tempdir = directory
        _separate_command_lock()
        try:
            yield Path(directory)
        except Exception as error:
            error.add_note(describe_logs(directory))
            raise
        finally:
            tempfile.tempdir = None
            wait_until(lambda: not _kill_other_processes(network), "all processes in the sandbox exit", pause=0.02)


def describe_logs(directory):
    """Returns the last lines of each file *.log in the directory."""
    lines = []
    for log in sorted(Path(directory).glob("*.log")):
        lines += [f"==> {log.name} <==", *log.read_text(errors="replace").splitlines()[-LOG_LINES_SHOWN:]]
    return "\n".join(line[:400] for line in lines)


def _enter_namespaces():
    user, group = os.getuid(), os.getgid()
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET | CLONE_NEWNS | (CLONE_NEWUSER if user else 0)):
        raise OSError(ctypes.get_errno(), "Cannot create Linux namespaces. Run as root, or permit user namespaces.")
    if user:
        for name, text in ("setgroups", "deny"), ("uid_map", f"0 {user} 1"), ("gid_map", f"0 {group} 1"):
            Path("/proc/self", name).write_text(text)
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    subprocess.run(["mount", "--make-rprivate", "/"], check=True)
    # The table of the local addresses moves behind the rules that `faults` adds.
    run_ip("link set lo up", "rule add pref 100 lookup local", "rule del pref 0")


def _separate_command_lock():
    """Otherwise a command such as `services add` would wait for the command of another test, and print that it waits."""
    with contextlib.suppress(OSError):  # Praetor then cannot open the file either, and takes no lock.
        COMMAND_LOCK.touch(mode=0o600)
        replace_system_file(COMMAND_LOCK, "")


def _clean_environment():
    for name in list(os.environ):
        if name.startswith("CONSUL_") or name.upper().endswith("_PROXY"):
            del os.environ[name]


def _handle_signals():
    """Makes these signals lead to the cleanup. Child processes then also do not inherit that nohup ignores SIGHUP."""
    for number in signal.SIGHUP, signal.SIGINT, signal.SIGTERM:
        signal.signal(number, _exit_on_signal)


def _exit_on_signal(number, _frame):
    raise SystemExit(f"Interrupted by {signal.Signals(number).name}.")


def _kill_other_processes(network):
    """Returns how many processes it found. The network also identifies the daemons that have left their parent."""
    count = 0
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):  # The process has exited, or belongs to another user.
            if int(process.name) != os.getpid() and os.readlink(process / "ns/net") == network:
                os.kill(int(process.name), signal.SIGKILL)
                count += 1
    return count
