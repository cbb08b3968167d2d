"""Hosts with network namespaces of their own, on a bridge that carries only IPv6."""

import ctypes
import os

from harness.hosts import run_ip
from harness.waiting import run_in_background

ROUTER = "fd00::fe"


def create_bridge():
    """The scenario's own namespace is the router, and can connect to the hosts."""
    run_ip("link add bridge type bridge", f"addr add {ROUTER}/64 dev bridge nodad", "link set bridge up")


class Namespace:
    """A host with the address fd00::NUMBER. Its only IPv4 addresses are those of its loopback interface."""

    def __init__(self, mesh, number):
        self.address = f"fd00::{number}"
        self.pid = mesh.start_process(f"host{number}", ["unshare", "--net", "sleep", "600"]).pid
        mesh.wait_until(
            lambda: os.readlink(f"/proc/{self.pid}/ns/net") != os.readlink("/proc/self/ns/net"),
            f"the host {number} has a namespace",
        )
        run_ip(
            f"link add host{number} type veth peer name eth0 netns {self.pid}",
            f"link set host{number} master bridge up",
        )
        addresses = (f"addr add {self.address}/64 dev eth0 nodad", "link set lo up", "link set eth0 up")
        self.run(run_ip, *addresses, f"route add default via {ROUTER}")

    def run(self, work, *arguments, **options):
        """Calls the function in a thread of this host. Its sockets and child processes belong to the host."""

        def enter_and_work():
            with open(f"/proc/{self.pid}/ns/net") as namespace:
                assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0
            return work(*arguments, **options)

        return run_in_background(enter_and_work).result()
