"""Now and then the engine resets the connection after a command's whole output, and the check flaps.

Expected: the exit code decides, as in Consul 1.7.3.

https://github.com/hashicorp/consul/issues/3576
https://github.com/hashicorp/consul/pull/3621
"""

import fcntl
import os
import socket
import struct
import termios

import pytest

from harness.waiting import wait_until
from regressions.checks.docker import encode_output, hijack, run_docker_checks, start_docker_agent


def send_and_reset(request):
    hijack(request, encode_output(b"fine\n"))
    # A reset would discard what is not sent yet.
    wait_until(
        lambda: fcntl.ioctl(request.connection, termios.TIOCOUTQ, bytes(4)) == bytes(4),
        "the kernel sends the whole output",
    )
    request.connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    os.close(request.connection.detach())


@pytest.mark.full(reason="CI has no time for this rare response")
def test_docker_engine_resets_the_connection():
    seen = run_docker_checks(start_docker_agent({"web": (send_and_reset, {"ExitCode": 0, "Running": False})}), "web")[
        "web"
    ]
    assert seen[0] == "passing" and seen[1].endswith("fine\n"), (
        f"#3576: a reset after the output does not fail the check: {seen}"
    )
