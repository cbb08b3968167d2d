"""Starts Debian's Docker engine, an agent and the registrator on the host that conftest.py prepares."""

import os
import subprocess

from harness.agents import Agent
from harness.files import get_binary
from harness.processes import Process
from harness.waiting import wait_until

HOST = "192.0.2.10"


def run_shell(script):
    """Returns the output of shell commands, all of which must succeed."""
    result = subprocess.run(["bash", "-eo", "pipefail", "-c", script], capture_output=True, text=True)
    assert result.returncode == 0, f"these commands succeed: {script}\n{result.stdout[-2000:]}{result.stderr[-2000:]}"
    return result.stdout


def wait_for_command(script, what):
    wait_until(lambda: run_shell(script) is not None, what, pause=0.5, retry_on=AssertionError)


def get_control_group():
    """Returns the name of the control group for the containers of this test."""
    return f"praetor-containers-{os.getpid()}"


def start_engine(*flags):
    """Starts the engine, with an image tiny:1 whose containers serve HTTP."""
    command = ["dockerd", "--cgroup-parent", get_control_group(), "-H", "unix:///var/run/docker.sock", *flags]
    engine = Process("dockerd", command).start()
    wait_for_engine()
    import_tiny("docker")
    return engine


def wait_for_engine():
    wait_for_command("docker ps", "the Docker engine responds")


def import_tiny(program):
    run_shell(f"""mkdir -p /run/tiny/bin; cd /run/tiny; cp /bin/busybox bin/; echo hi >index.html
          for name in sh httpd sleep test touch rm wget; do ln -s busybox bin/$name; done
          tar c . | {program} import -c 'CMD ["httpd", "-f", "-h", "/"]' - tiny:1""")


def start_host_agent(*flags, kind=Agent, **options):
    return kind("-bind", HOST, "-client", "0.0.0.0", *flags, bind=False, node="dock-1", **options)


def start_registrator(*arguments, **env):
    return Process("registrator", [get_binary(), "registrator", *arguments], env=env).start()


def wait_for_first_sync(registrator):
    wait_until(lambda: "Syncing services" in registrator.read_log(), "the registrator starts its first sync")


def read_services(agent):
    return agent.manage("GET", "/v1/agent/services")
