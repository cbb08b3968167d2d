"""The harness must not hide a failure or leak a process. These tests run a failing test in a second pytest."""

import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

from harness.files import REPOSITORY, write_file

INNER_TEST = """
import os, signal, time
from harness.processes import Process
from harness.waiting import run_in_background, wait_until

def test_inner():
    program = Process("program", ["sh", "-c", "setsid sleep 600 & echo daemon $!"]).start()
    wait_until(program.read_log, "the program starts its daemon")
"""


@pytest.mark.parametrize(
    ("statement", "message"),
    [
        pytest.param('wait_until(bool, "it rains", seconds=0)', "did not happen within 0 s: it rains", id="wait"),
        pytest.param(
            'run_in_background(lambda: wait_until(bool, "it rains", seconds=0)).exception()',
            "did not happen within 0 s: it rains",
            id="wait-in-a-thread",
        ),
        pytest.param(
            'run_in_background(lambda: exec("assert 0, 6 * 7")).exception()',
            "AssertionError: 42",
            id="assertion-in-a-thread",
        ),
        pytest.param("signal.alarm(1); time.sleep(60)", "from pytest-timeout", id="timeout"),
        pytest.param("os.kill(os.getpid(), signal.SIGTERM); time.sleep(60)", "Interrupted by SIGTERM", id="signal"),
    ],
)
def test_failure_is_reported_with_the_logs_and_leaves_no_process(statement, message, request):
    # Each inner test has its own name, because the name selects the directory of the kept logs.
    source = INNER_TEST.replace("test_inner", "test_inner_" + request.node.callspec.id.replace("-", "_"))
    write_file("test_inner.py", source + textwrap.indent(statement, "    "))
    command = [sys.executable, "-m", "pytest", "-c", REPOSITORY / "tests/pytest.ini", "-p", "no:cacheprovider"]

    result = subprocess.run([*command, "--confcutdir=.", "test_inner.py"], capture_output=True, text=True)

    assert result.returncode == pytest.ExitCode.TESTS_FAILED
    assert message in result.stdout
    daemon = int(result.stdout.split("\ndaemon ")[1].split()[0])
    assert not Path(f"/proc/{daemon}/exe").exists(), "the sandbox has killed the daemon"


def test_importing_has_no_side_effect():
    script = """
        import importlib, os, pkgutil, signal, threading, harness

        def observe():
            handlers = [signal.getsignal(it) for it in signal.Signals]
            return dict(os.environ), handlers, threading.active_count(), os.listdir(), os.readlink("/proc/self/ns/net")

        before = observe()
        for module in pkgutil.iter_modules(harness.__path__, "harness."):
            importlib.import_module(module.name)
        assert observe() == before
    """
    env = {"PYTHONPATH": REPOSITORY / "tests/support", "TMPDIR": Path.cwd()}
    subprocess.run([sys.executable, "-c", textwrap.dedent(script)], env=env, check=True)
