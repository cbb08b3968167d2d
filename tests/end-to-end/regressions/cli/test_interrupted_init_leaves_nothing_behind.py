"""An `init` that fails leaves no files and no server, and does not harm another one."""

import os
import re
import signal
import socket
import subprocess

import pytest

from harness.agents import Agent
from harness.files import get_binary, make_directory
from harness.waiting import wait_until


def init(directory, **more):
    return subprocess.Popen(
        [
            get_binary(),
            "init",
            "-config-dir",
            f"{directory}/c",
            "-data-dir",
            f"{directory}/d",
            "-node",
            "a",
            "-bind",
            "127.0.0.1",
            "-start=false",
        ],
        **{"stdout": subprocess.DEVNULL, "env": {**os.environ, "TMPDIR": make_directory()}, **more},
    )


def interrupt_init(how):
    directory = make_directory()
    first = init(directory)
    wait_until(lambda: os.path.exists(f"{directory}/d/agent.lock"), "init locks its data directory", pause=0.005)
    first.send_signal(how)
    first.wait()
    wait_until(
        lambda: subprocess.run(["pgrep", "-f", directory], stdout=subprocess.DEVNULL).returncode == 1,
        f"no server is left after {how.name}",
    )
    return directory


@pytest.mark.full(reason="it starts a server for each attempt")
def test_interrupted_init_leaves_nothing_behind():
    assert init(interrupt_init(signal.SIGKILL)).wait() == 1, "the files of a killed init do not count as a cluster"
    directory = interrupt_init(signal.SIGHUP)
    assert init(directory, env={**os.environ, "TMPDIR": "/missing"}).wait() == 1, (
        "init fails without a temporary directory"
    )
    assert init(directory, stdout=open("/dev/full", "w")).wait() != 0, (
        "init fails if it cannot show the management token"
    )
    assert [it.wait() for it in [init(directory), init(directory)]] == [0, 0], "two concurrent runs succeed"
    assert os.path.exists(f"{directory}/c/praetor.hcl") and os.path.exists(f"{directory}/d/raft"), (
        "the successful run keeps its files"
    )

    token = re.findall(
        r"praetor1\S+",
        subprocess.getoutput(
            f"{get_binary()} init -config-dir {directory}/in/config -data-dir {directory}/in -node a -bind 127.0.0.1 -start=false"
        ),
    )[0]
    data = make_directory()
    with socket.create_server(("127.0.0.1", 8300)) as silent:
        join = subprocess.Popen(
            [
                get_binary(),
                "join",
                "-config-dir",
                make_directory(),
                "-data-dir",
                data,
                "-bind",
                "127.0.0.1",
                "-start=false",
                token,
            ]
        )
        with silent.accept()[0]:
            Agent(data_dir=data)
    assert join.wait() == 1 and os.path.exists(f"{data}/raft"), (
        "a join that fails leaves the data of an agent that has started meanwhile"
    )
