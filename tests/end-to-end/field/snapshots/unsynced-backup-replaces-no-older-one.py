"""The disk fails to sync a new backup, which is then read back from the page cache. Expected: the backup fails, and the older one stays."""

# full: it needs strace.
from field import *

agent, folder = Agent(), temp()
back_up = [
    BINARY,
    "snapshot",
    "agent",
    f"-http-addr={agent.host}:8500",
    "-interval=0",
    "-retain=1",
    f"-local-path={folder}",
]
subprocess.run(back_up, stdout=subprocess.DEVNULL)
good = os.listdir(folder)
check(len(good) == 1, "the first backup is taken", good)
failing = ["strace", "-f", "-o", os.devnull, "-e", "trace=fdatasync", "-e", "inject=fdatasync:error=EIO"]
check(subprocess.run([*failing, *back_up], stdout=subprocess.DEVNULL).returncode == 1, "the second fails")
check(os.listdir(folder) == good, "only the first is there", os.listdir(folder))
done()
