"""Debian's Docker engine for one case, which this module starts again in namespaces of its own: the machine dock-1, 192.0.2.10. Needs root.

Everything that the case starts ends with it. A case is called like those of tests/end-to-end/field, whose module it uses.
"""

import glob
import os
import subprocess
import sys

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "../../.."))
if "CONTROL_GROUP" not in os.environ:
    group = f"praetor-containers-{os.getpid()}"
    # The shell is process 1, which collects the processes that a killed engine leaves.
    ended = subprocess.run(
        [
            "unshare",
            "--net",
            "--mount",
            "--pid",
            "--uts",
            "--ipc",
            "--cgroup",
            "--fork",
            "--mount-proc",
            "--kill-child",
            "bash",
            "-c",
            '"$@"; exit',
            "-",
            sys.executable,
            "-B",
            *sys.argv,
        ],
        env={**os.environ, "CONTROL_GROUP": group},
    )
    for folder in sorted(glob.glob(f"/sys/fs/cgroup/**/{group}/**/", recursive=True), reverse=True):
        os.rmdir(folder)
    sys.exit(ended.returncode)

sys.path.append(f"{ROOT}/tests/end-to-end/field/lib")
from field import *

HOST = "192.0.2.10"
signal.alarm(1200)
os.environ.update(PATH=f"/usr/bin:/usr/sbin:{os.environ['PATH']}", DOCKER_BUILDKIT="0")
for variable in [it for it in os.environ if it.lower().endswith("_proxy")] + ["DOCKER_HOST"]:
    os.environ.pop(variable, None)


def sh(line, **more):
    """The output of commands, which must succeed."""
    got = subprocess.run(["bash", "-eo", "pipefail", "-c", line], capture_output=True, text=True, **more)
    if got.returncode:
        sys.exit(f"WRONG {line}\n{got.stdout[-2000:]}{got.stderr[-2000:]}")
    return got.stdout


def succeeds(line):
    return subprocess.run(["bash", "-o", "pipefail", "-c", line], capture_output=True).returncode == 0


class Program:
    """A process that can be killed and started again."""

    def __init__(self, *command, **variables):
        self.command, self.variables, self.log = command, variables, os.path.join(temp(), "log")
        self.start()

    def start(self):
        self.process = subprocess.Popen(
            self.command, stdout=open(self.log, "ab"), stderr=subprocess.STDOUT, env={**os.environ, **self.variables}
        )

    def stop(self, how=signal.SIGKILL):
        self.process.send_signal(how)
        self.process.wait()

    def output(self):
        return open(self.log, errors="replace").read()


def await_engine():
    if not until(lambda: succeeds("docker ps")):
        sys.exit("the engine did not come up:\n" + engine.output()[-3000:])


def start_engine(*flags):
    """Starts the engine, with an image tiny:1 whose containers serve HTTP."""
    global engine
    engine = Program(
        "dockerd", "--cgroup-parent", os.environ["CONTROL_GROUP"], "-H", "unix:///var/run/docker.sock", *flags
    )
    await_engine()
    import_tiny("docker")
    return engine


def import_tiny(program):
    sh(f"""mkdir -p /run/tiny/bin; cd /run/tiny; cp /bin/busybox bin/; echo hi >index.html
          for name in sh httpd sleep test touch rm wget; do ln -s busybox bin/$name; done
          tar c . | {program} import -c 'CMD ["httpd", "-f", "-h", "/"]' - tiny:1""")


def host_agent(*flags, **more):
    return Agent("-bind", HOST, "-client", "0.0.0.0", *flags, bind=False, node="dock-1", **more)


def services(agent, **more):
    return agent.get("/v1/agent/services", **more).json


sh(f"""ip link set lo up; ip link add eth0 type veth peer name far; ip addr add {HOST}/24 dev eth0; ip link set eth0 up; ip link set far up
       for folder in /run /var/lib /opt; do mount -t tmpfs tmpfs $folder; done
       mount -t cgroup2 none /sys/fs/cgroup
       mkdir /run/upper /run/work; mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work /etc
       hostname dock-1; printf '127.0.0.1 localhost\\n{HOST} dock-1\\n' >/etc/hosts""")
