"""Any user who may read a file can hold a flock(2) of it, and .NET by default takes its own for each file that it opens.
Expected: the agent and the commands use such files, and the data directory still has one agent.
"""

# full: it starts two agents and four commands
import fcntl

from pki import *


def locked(path):
    fcntl.flock(os.open(path, os.O_RDONLY), fcntl.LOCK_EX)
    return path


def succeeds(what, *command):
    got = agent.cli(*command)
    check(got.returncode == 0, what, got.out + got.err)


folder = temp()
issue("own", "own", AUTHORITY)
settings = {
    "tls": {"https": {"cert_file": locked(f"{PKI}/own.pem"), "key_file": locked(f"{PKI}/own.key")}},
    "ports": {"https": HTTPS},
}
agent = Agent(
    "-config-file", locked(write(f"{folder}/agent.json", settings)), "-pid-file", locked(write(f"{folder}/pid", ""))
)
succeeds("a token's file is read", "kv", "put", "-token-file", locked(write(f"{folder}/token", "secret")), "k", "new")
succeeds("a backup is taken", "snapshot", "save", f"{folder}/backup")
succeeds("and restored", "snapshot", "restore", locked(f"{folder}/backup"))
source, destination = locked(write(f"{folder}/in.tpl", "new")), locked(write(f"{folder}/out.txt", "old"))
succeeds("a template is rendered", "template", "-once", "-template", f"{source}:{destination}")
second = agent.cli("agent", "-server", "-bind", address(1), "-client", address(1), "-data-dir", agent.data)
check("another process is using the data directory" in second.err, "a second agent is refused", second.out + second.err)
done()
