"""Turns the sandbox of each test into the host dock-1, on which a container engine can run. Needs root."""

import ctypes
import os
from pathlib import Path

import pytest

from containers.engine import HOST, get_control_group, run_shell
from harness.control_groups import remove_control_group

# The flags of unshare(2).
CLONE_NEWCGROUP, CLONE_NEWUTS, CLONE_NEWIPC = 0x2000000, 0x4000000, 0x8000000


@pytest.fixture(autouse=True)
def container_host(sandbox):
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWCGROUP | CLONE_NEWUTS | CLONE_NEWIPC):
        raise OSError(ctypes.get_errno(), "Cannot create Linux namespaces for the container engine. Run as root.")
    os.environ.update(PATH=f"/usr/bin:/usr/sbin:{os.environ['PATH']}", DOCKER_BUILDKIT="0")
    os.environ.pop("DOCKER_HOST", None)
    run_shell(f"""ip link add eth0 type veth peer name far; ip addr add {HOST}/24 dev eth0; ip link set eth0 up; ip link set far up
           for directory in /run /var/lib /opt; do mount -t tmpfs tmpfs $directory; done
           mount -t cgroup2 none /sys/fs/cgroup
           mkdir /run/upper /run/work; mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work /etc
           hostname dock-1; printf '127.0.0.1 localhost\\n{HOST} dock-1\\n' >/etc/hosts""")


def pytest_itemcollected(item):
    item.add_marker(pytest.mark.timeout(1200))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown():
    """Containers have their own networks, so the sandbox kills only the engine. That must come first, or they restart."""
    try:
        yield
    finally:
        remove_control_group(Path("/sys/fs/cgroup", get_control_group()))
