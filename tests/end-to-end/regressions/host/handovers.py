"""A built-in proxy that hands its ports over on SIGUSR2, as it does in a systemd unit."""

import os
import socket

from harness.mesh import register_sidecar
from harness.processes import Process
from harness.waiting import wait_until


def start_replaceable_proxy(agent, parent=()):
    """Returns the Process of the sidecar of "web" when it listens. `parent` is a command that runs its command line."""
    systemd = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    systemd.bind("notify")
    systemd.detach()  # The socket stays open until the test ends.
    addresses = (f"-http-addr={agent.address}:8500", f"-grpc-addr={agent.address}:8502")
    command = [*parent, agent.binary, "connect", "proxy", *addresses, "-proxy-id", register_sidecar(agent, "web")]
    proxy = Process("proxy", command, env={"NOTIFY_SOCKET": os.path.abspath("notify")}).start()
    wait_until(lambda: socket.create_connection((agent.address, 21000)), "the proxy listens", retry_on=OSError).close()
    return proxy
