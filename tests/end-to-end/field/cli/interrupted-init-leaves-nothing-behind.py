"""An `init` that fails leaves no files and no server, and does not harm another one."""

# full: starts a server for each attempt
import socket

from cluster import *

own_network()


def init(folder, **more):
    return subprocess.Popen(
        [
            BINARY,
            "init",
            "-config-dir",
            f"{folder}/c",
            "-data-dir",
            f"{folder}/d",
            "-node",
            "a",
            "-bind",
            "127.0.0.1",
            "-start=false",
        ],
        **{"stdout": subprocess.DEVNULL, "env": {**os.environ, "TMPDIR": temp()}, **more},
    )


def interrupted(how):
    folder = temp()
    first = init(folder)
    until(lambda: os.path.exists(f"{folder}/d/agent.lock"), 0.005)
    first.send_signal(how)
    first.wait()
    check(
        until(lambda: subprocess.run(["pgrep", "-f", folder], stdout=subprocess.DEVNULL).returncode == 1),
        f"no server is left after {how.name}",
    )
    return folder


interrupted(signal.SIGKILL)
folder = interrupted(signal.SIGHUP)
check(init(folder, env={**os.environ, "TMPDIR": "/missing"}).wait() == 1, "it fails without a temporary folder")
check(init(folder, stdout=open("/dev/full", "w")).wait() != 0, "and if it cannot show the management token")
check(sorted(it.wait() for it in [init(folder), init(folder)]) == [0, 1], "then one of two at once succeeds")
check(os.path.exists(f"{folder}/c/praetor.hcl") and os.path.exists(f"{folder}/d/raft"), "and keeps its files")

token = re.findall(
    r"praetor1\S+",
    subprocess.getoutput(
        f"{BINARY} init -config-dir {folder}/in/config -data-dir {folder}/in -node a -bind 127.0.0.1 -start=false"
    ),
)[0]
data = temp()
with socket.create_server(("127.0.0.1", 8300)) as silent:
    join = subprocess.Popen(
        [BINARY, "join", "-config-dir", temp(), "-data-dir", data, "-bind", "127.0.0.1", "-start=false", token]
    )
    with silent.accept()[0]:
        Agent(data=data)
check(
    join.wait() == 1 and os.path.exists(f"{data}/raft"),
    "a join that fails leaves the data of an agent that has started meanwhile",
)
done()
