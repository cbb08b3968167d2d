"""Two snapshot agents share a lock; the folder of the first cannot be written. Expected: it gives the lock up, the second keeps the newest two
backups and other files, a signal ends both with 0, and a backup restores its state.
"""

from field import *

agent, folder = Agent(), temp()
agent.put("/v1/kv/color", "blue")
write(f"{folder}/notes.snap", "not a backup")
write(f"{folder}/consul-1000000000000000000.snap.unfinished", "of a killed process")


def snapshot(*words):
    return [
        BINARY,
        "snapshot",
        words[0],
        *([] if words[0] == "list" else [f"-http-addr={agent.host}:8500"]),
        *words[1:],
    ]


def start(path):
    log = os.path.join(temp(), "log")
    process = subprocess.Popen(
        snapshot("agent", "-interval=200ms", "-retain=2", f"-local-path={path}"), stdout=open(log, "w")
    )
    atexit.register(process.kill)
    return process, lambda: open(log).read()


broken, broken_log = start(f"{folder}/notes.snap/below")
check(until(lambda: "Gave up leadership" in broken_log()), "the first gives up after three failures", broken_log())
working, working_log = start(folder)
check(until(lambda: working_log().count("Saved and verified") >= 4), "the second takes backups", working_log())
waiting, waiting_log = start(temp())
check(until(lambda: "Waiting" in waiting_log()), "a third asks for the lock", waiting_log())
taken = working_log().count("Saved and verified")
check(
    until(lambda: working_log().count("Saved and verified") > taken + 2) and "Obtained" not in waiting_log(),
    "and waits",
    waiting_log(),
)
for process in broken, waiting, working:
    process.terminate()
    check(process.wait(WAIT_MAX) == 0, "a signal ends it with 0")

check(
    subprocess.run(
        snapshot("agent", "-interval=0", "-retain=2", f"-local-path={folder}"), stdout=subprocess.DEVNULL
    ).returncode
    == 0,
    "one more is taken",
)
listed = [
    line.split()[0]
    for line in subprocess.run(snapshot("list", folder), capture_output=True, text=True).stdout.splitlines()[1:]
]
check(
    len(listed) == 2 and sorted(os.listdir(folder)) == [*map(os.path.basename, listed), "notes.snap"],
    "two are kept, and the other file",
    os.listdir(folder),
)
check(agent.get("/v1/kv/consul-snapshot/last-backup?raw").json["Address"] == listed[-1], "the key names the newest")
in_progress = f"{folder}/consul-{time.time_ns()}.snap.unfinished"
write(in_progress, "of another process")
subprocess.run(snapshot("agent", "-interval=0", "-retain=0", f"-local-path={folder}"), stdout=subprocess.DEVNULL)
check(os.path.exists(in_progress), "a single backup, which takes no lock, leaves what another process is writing")
before = set(os.listdir(folder))
subprocess.run(
    snapshot("agent", "-interval=0", "-retain=0", f"-local-path={folder}"),
    stdout=open("/dev/full", "w"),
    stderr=subprocess.DEVNULL,
)
check(set(os.listdir(folder)) > before, "a log on a full disk does not keep it from a backup")
agent.put("/v1/kv/color", "red")
subprocess.run(snapshot("restore", listed[-1]), stdout=subprocess.DEVNULL)
check(agent.get("/v1/kv/color?raw").text == "blue", "it restores its state")
done()
