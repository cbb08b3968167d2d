"""The hosts of the private network. A host is a loopback address, so each agent can use its default ports."""

import subprocess

from harness.files import make_directory, write_file

# The test itself connects from 127.0.0.1, which is outside this subnet.
SUBNET = "127.2.0"


def get_address(host=0):
    """Returns the IPv4 address of the host with this number, from 0 to 253."""
    return f"{SUBNET}.{host + 1}"


def run_ip(*commands):
    """Runs commands of ip(8), such as "address add fd00::1/128 dev lo". Call this function only in a sandbox."""
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands) + "\n", text=True, check=True)


def replace_system_file(path, content):
    """Mounts the content over a file such as /etc/hosts. Call this function only in a sandbox."""
    subprocess.run(["mount", "--bind", write_file(f"{make_directory()}/file", content), path], check=True)
