"""The executable treats its standard streams, its arguments and its directory as other Unix programs do."""

import itertools
import os
import signal
import subprocess
from pathlib import Path

import pytest

from harness.agents import Agent
from harness.files import get_binary, make_directory, write_file
from harness.processes import build_environment
from harness.waiting import wait_until

NATIVE = pytest.mark.full(reason="the runtime of the ordinary build does not start with a closed standard stream")


def start(agent, arguments, output):
    env = build_environment({"CONSUL_HTTP_ADDR": f"{agent.address}:8500"})
    return subprocess.Popen([get_binary(), *arguments], stdout=output, stderr=subprocess.PIPE, text=True, env=env)


def open_broken_pipe():
    reader, writer = os.pipe()
    os.close(reader)
    return writer


@pytest.mark.parametrize("fault", ["broken pipe", "full disk"])
def test_failed_output_terminates_a_command(agent, fault):
    agent.manage("PUT", "/v1/kv/app/large", "x" * 100_000)
    template = write_file(make_directory() + "/in", "text")
    output = open_broken_pipe() if fault == "broken pipe" else os.open("/dev/full", os.O_WRONLY)
    commands = [
        ["version"],
        ["kv", "get", "app/large"],
        ["kv", "export"],
        ["monitor"],
        ["watch", "-stream", "-type=keyprefix", "-prefix=app/"],
        ["template", "-dry", f"-template={template}:{template}.out"],
    ]
    processes = [start(agent, it, output) for it in commands]
    numbers = itertools.count()

    def have_exited():
        # Each registration gives `monitor` a line to print.
        agent.manage("PUT", "/v1/agent/service/register", {"Name": f"web{next(numbers)}"})
        return all(it.poll() is not None for it in processes)

    wait_until(have_exited, "all commands exit", show=lambda: processes)
    full = (1, "Error writing to standard output: No space left on device\n")
    for process in processes:
        expected = (-signal.SIGPIPE, "") if fault == "broken pipe" else full
        assert (process.returncode, process.stderr.read()) == expected, f"{process.args} exits as cat does"
    assert start(agent, ["lock", "-verbose", "job", "true"], output).wait() == 0, "a lost log line is no failure"


@pytest.mark.full(reason="init starts a server")
def test_init_is_undone_if_the_token_cannot_be_printed():
    arguments = ["init", "-start=false", "-bind=127.0.0.1", "-config-dir=config", "-data-dir=data"]
    assert subprocess.run([get_binary(), *arguments], stdout=open_broken_pipe()).returncode != 0, "init fails"
    assert subprocess.run([get_binary(), *arguments]).returncode == 0, "the next init succeeds"


@pytest.mark.parametrize(
    "redirection", [pytest.param("<&- >&- 2>&-", marks=NATIVE), ">/dev/full 2>&1", ">&{pipe} 2>&1"]
)
def test_failed_output_does_not_stop_an_agent(redirection):
    pipe = open_broken_pipe()
    launcher = ["bash", "-c", 'exec "$@" ' + redirection.format(pipe=pipe), "bash"]
    agent = Agent("-log-level=debug", launcher=launcher, pass_fds=[pipe])
    agent.popen.send_signal(signal.SIGUSR1)
    agent.manage("PUT", "/v1/kv/color", "blue")
    agent.manage("PUT", "/v1/agent/leave")
    assert agent.popen.wait() == 0, "the agent serves until it leaves"


@NATIVE
def test_closed_streams_are_like_dev_null():
    result = subprocess.run(["sh", "-c", '"$0" version <&- >&-', get_binary()], capture_output=True)
    assert (result.returncode, result.stderr) == (0, b""), "the command succeeds"


def test_output_to_a_non_blocking_pipe_is_complete(agent):
    agent.manage("PUT", "/v1/kv/large", "x" * 500_000)
    reader, writer = os.pipe()
    os.set_blocking(writer, False)
    start(agent, ["kv", "get", "large"], writer)
    os.close(writer)
    assert sum(map(len, iter(lambda: os.read(reader, 100), b""))) == 500_001, "the slow reader gets everything"


def test_argument_that_is_not_utf8_is_rejected(agent):
    result = agent.run_cli("kv", "put", "password", b"caf\xe9")
    assert result.returncode == 1 and "Argument 4 is not valid UTF-8" in result.err, "the error names the argument"
    assert agent.get("/v1/kv/password").status == 404, "nothing is stored"
    assert agent.run_cli("kv", "put", "password", "caf\ufffd").returncode == 0, "U+FFFD itself is valid UTF-8"


def test_no_library_is_looked_for_beside_the_executable():
    # The dynamic linker reports each file that the process tries to load.
    agent = Agent(env={"LD_DEBUG": "files"})
    output = agent.read_log() + agent.run_cli("lock", "job", "true", env={"LD_DEBUG": "files"}).err
    assert "dynamically loaded" in output, "the linker prints its report"
    beside = [it for it in output.splitlines() if f"file={Path(get_binary()).resolve().parent}/" in it]
    assert not beside, "the process tries no library in the executable's directory"
