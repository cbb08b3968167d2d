"""Every flag and argument of every command gets empty, zero, negative and huge values. No command may crash or hang.

The commands come from docs/reference/commands, which is generated from their declarations.
"""

import os
import re
import subprocess

import pytest

from harness.files import REPOSITORY, get_binary, make_directory
from harness.processes import build_environment
from harness.waiting import WAIT_SECONDS

NUMBERS = ["0", "-1", str(2**63 - 1)]
VALUES = {"int": NUMBERS, "uint": NUMBERS, "float": NUMBERS, "duration": ["0s", "-1s", "2000000h"]}
# The flags of `agent` are config keys, which test_extreme_values.py covers. `leave` would stop the test's agent.
SKIPPED = ["agent", "leave"]
# These commands run until they are stopped, or for as long as a flag says.
LASTING = "connect proxy|debug|demo|exec|init|monitor|registrator|snapshot agent|template|watch".split("|")
IN_CI = ["config read", "kv put", "snapshot save", "tls cert create"]
REQUIRED_FLAGS = {
    "config read": ["-kind=service-defaults", "-name=a"],
    "connect envoy": ["-bootstrap", "-gateway=mesh", "-register", "-address=127.0.0.1:1", "-grpc-addr=127.0.0.1:1"],
    "tls cert create": ["-client"],
    "watch": ["-type=nodes"],
}


def read_commands():
    """Returns the section of the reference for each command that has no subcommands."""
    text = "".join(it.read_text() for it in sorted((REPOSITORY / "docs/reference/commands").glob("*.md")))
    sections = dict(it.split("\n", 1) for it in re.split(r"(?m)^#+ praetor ", text)[1:])
    return {name: it for name, it in sections.items() if "<subcommand>" not in it and name not in SKIPPED}


def list_lines(name, section):
    usage = re.search(rf"Usage: `praetor {name}(.*?)`", section)[1]
    arguments = ["a" for it in re.sub(r"\[.*?\]|-\S+", "", usage).split()]
    flags = REQUIRED_FLAGS.get(name, [])
    for flag, kind in re.findall(r"(?m)^\| `(-[\w-]+)=<(.*?)>`", section):
        for value in VALUES.get(kind, [""]):
            yield [*flags, f"{flag}={value}", *arguments]
    for count in range(len(re.sub(r"\[options\]|-\S+", "", usage).split())):
        for value in ("", "@", ".", "x" * 100_000):
            yield [*flags, *["a"] * count, value, *arguments[count + 1 :]]


def protect_host():
    """Some commands set up the host. In this sandbox, they can change no system directory, and reach no daemon."""
    os.environ["HOME"] = make_directory()
    subprocess.run(["mount", "-t", "tmpfs", "none", "/run"], check=True)
    for directory in ("/etc", "/usr", "/var", "/opt"):
        subprocess.run(["mount", "--rbind", "-o", "ro", directory, directory], check=True)


SLOW = pytest.mark.full(reason="each value starts a process")


@pytest.mark.parametrize("name", [pytest.param(it, marks=() if it in IN_CI else SLOW) for it in read_commands()])
def test_extreme_arguments(acl_agent, name):
    protect_host()
    os.chdir(make_directory())
    if name == "tls cert create":
        acl_agent.run_cli("tls", "ca", "create")
    env = {"CONSUL_HTTP_ADDR": f"{acl_agent.address}:8500", "CONSUL_HTTP_TOKEN": acl_agent.management_token}
    seconds = 2 if name in LASTING else WAIT_SECONDS
    faults = []
    for line in list_lines(name, read_commands()[name]):
        command = [get_binary(), *name.split(), *line]
        try:
            result = subprocess.run(
                command, input=b"", capture_output=True, timeout=seconds, env=build_environment(env)
            )
            if result.returncode < 0 or b"   at " in result.stderr:
                faults.append(f"{str(line)[:200]} crashes: {result.stderr[:400]}")
        except subprocess.TimeoutExpired:
            if name not in LASTING:
                faults.append(f"{str(line)[:200]} hangs")
    assert not faults, "\n".join(faults)
