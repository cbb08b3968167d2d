"""`lock` runs a shell script, whose program needs a moment to shut down. The shell exits at once when it gets a signal.

Expected: the lock is released only after the program has exited. A daemon that a finished job leaves behind runs on.
"""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from harness.files import get_binary, make_directory, write_file
from harness.waiting import WAIT_SECONDS, wait_until

# At its exit, the program records whether the lock is still held.
PROGRAM = """
import os, signal, sys, time, urllib.request

def stop(*_):
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    time.sleep(1)
    open("entry", "wb").write(urllib.request.urlopen(sys.argv[1]).read())
    sys.exit()

signal.signal(signal.SIGTERM, stop)
open("pids.new", "w").write(f"{os.getpid()} {os.getppid()}")
os.rename("pids.new", "pids")
time.sleep(120)
"""


class Job:
    """A `lock` process, with the process IDs of its program and of that program's first parent."""

    def __init__(self, agent, script, wrapper=()):
        self.directory = Path(make_directory())
        write_file(f"{self.directory}/program.py", PROGRAM)
        program = f"{sys.executable} program.py http://{agent.address}:8500/v1/kv/job/.lock"
        with open(self.directory / "errors", "w") as errors:
            self.lock = subprocess.Popen(
                [
                    *wrapper,
                    get_binary(),
                    "lock",
                    f"-http-addr={agent.address}:8500",
                    "job",
                    script.format(program=program),
                ],
                cwd=self.directory,
                stderr=errors,
                start_new_session=True,
                preexec_fn=lambda: [signal.signal(it, signal.SIG_DFL) for it in (signal.SIGHUP, signal.SIGQUIT)],
            )
        wait_until((self.directory / "pids").exists, "the program runs")
        self.program, self.shell = map(int, self.read("pids").split())

    def read(self, name):
        return (self.directory / name).read_text()

    def is_program_running(self):
        return Path(f"/proc/{self.program}").exists()

    def list_children(self):
        return [
            it for path in Path(f"/proc/{self.lock.pid}/task").glob("*/children") for it in path.read_text().split()
        ]


STOPS = {
    "group": lambda job: os.killpg(job.lock.pid, signal.SIGTERM),
    "shell": lambda job: os.kill(job.shell, signal.SIGTERM),
    "hangup": lambda job: job.lock.send_signal(signal.SIGHUP),
    "quit": lambda job: job.lock.send_signal(signal.SIGQUIT),
}


@pytest.mark.parametrize("stop", STOPS)
def test_lock_is_held_until_the_stopped_program_has_exited(agent, stop):
    job = Job(agent, "{program}; echo finished")
    STOPS[stop](job)
    job.lock.wait(WAIT_SECONDS)
    assert not job.is_program_running(), "the program has exited before `lock`"
    assert '"Session"' in job.read("entry"), "the lock was held when the program exited"
    assert agent.get("/v1/kv/job/.lock").status == 404, "the lock is released"


def test_lost_lock_stops_an_orphan_and_prints_its_cause(agent):
    job = Job(agent, "({program} &); sleep 120")
    (entry,) = agent.get("/v1/kv/job/.lock").json
    agent.put(f"/v1/session/destroy/{entry['Session']}").require_ok()
    assert job.lock.wait(WAIT_SECONDS) == 1
    assert not job.is_program_running(), "the orphan has exited before `lock`"
    assert "Lock lost: the session was invalidated" in job.read("errors")


def test_job_is_stopped_on_a_kernel_without_lists_of_children(agent):
    # A kernel without CONFIG_PROC_CHILDREN has no /proc/PID/task/TID/children. The mount hides those files.
    hide = f'mount --bind {make_directory()} /proc/$$/task && exec "$@"'
    job = Job(agent, "({program} &); sleep 120", wrapper=["unshare", "-rm", "sh", "-c", hide, "sh"])
    job.lock.terminate()
    job.lock.wait(WAIT_SECONDS)
    assert not job.is_program_running(), "the orphan has exited before `lock`"
    assert '"Session"' in job.read("entry"), "the lock was held when the orphan exited"


def test_orphan_that_exits_during_the_job_leaves_no_zombie(agent):
    job = Job(agent, "({program} &); sleep 120")
    wait_until(lambda: str(job.program) in job.list_children(), "`lock` adopts the program", retry_on=OSError)
    os.kill(job.program, signal.SIGKILL)
    wait_until(lambda: not job.is_program_running(), "`lock` reaps the program")
    job.lock.terminate()
    job.lock.wait(WAIT_SECONDS)


def test_daemon_of_a_finished_job_runs_on(agent):
    job = Job(agent, "{program} & until [ -e pids ]; do sleep 0.1; done")
    assert job.lock.wait(WAIT_SECONDS) == 0
    assert agent.get("/v1/kv/job/.lock").status == 404, "the lock is released"
    assert job.is_program_running(), "the daemon is not stopped"
    os.kill(job.program, signal.SIGKILL)
