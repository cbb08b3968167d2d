"""Programs that run in the background and write to a log file."""

import os
import re
import signal
import subprocess
import tempfile
from pathlib import Path

from harness.waiting import WAIT_SECONDS, wait_until


class Process:
    """A program that can be stopped and started again. `popen` is its current subprocess.Popen.

    `env` adds environment variables, and the value None removes one. Both outputs go to the file `log`. By default, that
    is a new file in the sandbox, which a failed test shows. The other options are those of subprocess.Popen.
    """

    def __init__(self, name, command, *, env=None, log=None, **options):
        self.name = name
        self.command = command
        self.env = env or {}
        self.log = log or _create_log(name)
        self.options = {"stdin": subprocess.DEVNULL, **options}
        self.popen = None

    def __repr__(self):
        return f"<{type(self).__name__} {self.name}>"

    @property
    def pid(self):
        return self.popen.pid

    def build_command(self):
        """Returns the command line for the next start."""
        return self.command

    def start(self):
        """Starts the program, and returns this object."""
        with open(self.log, "ab") as log:
            environment = build_environment(self.env)
            self.popen = subprocess.Popen(self.build_command(), stdout=log, stderr=log, env=environment, **self.options)
        return self

    def stop(self, signal_number=signal.SIGTERM, seconds=WAIT_SECONDS):
        """Sends the signal, and returns the exit code. Raises WaitTimeout if the program does not exit."""
        self.popen.send_signal(signal_number)
        what = f"{self.name} exits after {signal.Signals(signal_number).name}"
        wait_until(lambda: not self.is_running(), what, seconds=seconds, pause=0.005)
        return self.popen.returncode

    def kill(self):
        self.stop(signal.SIGKILL)

    def freeze(self):
        """Suspends the program until `resume`. Its sockets stay open."""
        self.popen.send_signal(signal.SIGSTOP)

    def is_frozen(self):
        """Whether all threads have stopped. That takes a moment after `freeze`."""
        try:
            threads = [it.read_text() for it in Path(f"/proc/{self.pid}/task").glob("*/stat")]
        except (FileNotFoundError, ProcessLookupError):  # A thread has exited meanwhile.
            return False
        return all(it.rsplit(")", 1)[1].split()[0] == "T" for it in threads)

    def resume(self):
        self.popen.send_signal(signal.SIGCONT)

    def is_running(self):
        return self.popen is not None and self.popen.poll() is None

    def assert_running(self):
        if not self.is_running():
            raise AssertionError(f"{self.name} has exited with {self.popen.returncode}:\n{self.read_log()[-3000:]}")

    def read_log(self):
        """Returns the output of all runs so far."""
        return Path(self.log).read_text(errors="replace")

    def read_processor_seconds(self):
        user, system = Path(f"/proc/{self.pid}/stat").read_text().rsplit(")", 1)[1].split()[11:13]
        return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")

    def read_memory_mib(self, field="VmRSS"):
        """Reads a field of /proc/PID/status. VmRSS is the resident memory, and VmHWM is its peak."""
        return int(re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{self.pid}/status").read_text())[1]) / 1024


def build_environment(changes):
    """Returns the environment of this process with the changes. The value None removes a variable."""
    return {name: value for name, value in {**os.environ, **changes}.items() if value is not None}


def _create_log(name):
    descriptor, path = tempfile.mkstemp(prefix=re.sub(r"[^\w.-]", "_", name[:60]) + "-", suffix=".log")
    os.close(descriptor)
    return path
