"""https://github.com/hashicorp/consul/issues/3576 , https://github.com/hashicorp/consul/pull/3621
Now and then the engine resets the connection after a command's whole output, and the check flaps. Expected: the exit code decides, as in Consul 1.7.3.
"""

# full: the fast run has no time left for one rare answer.
import fcntl
import socket
import termios

from docker import *


def resets(request):
    hijack(request, output(b"fine\n"))
    # A reset would discard what is not sent yet.
    until(lambda: fcntl.ioctl(request.connection, termios.TIOCOUTQ, bytes(4)) == bytes(4))
    request.connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    os.close(request.connection.detach())


seen = run_in(docker_agent({"web": (resets, {"ExitCode": 0, "Running": False})}), "web")["web"]
check(
    seen[0] == "passing" and seen[1].endswith("fine\n"), "3576: a reset after the output does not fail the check", seen
)
done()
