"""Two snapshot agents share a lock; the directory of the first cannot be written.

Expected: it gives the lock up, the second keeps the newest two backups and other files, a signal ends both with 0,
and a backup restores its state.
"""

import os
import subprocess
import time

from harness.agents import Agent
from harness.files import get_binary, make_directory, write_file
from harness.processes import Process
from harness.waiting import wait_until


def test_snapshot_agents_share_a_lock():
    agent, directory = Agent(), make_directory()
    agent.put("/v1/kv/color", "blue")
    write_file(f"{directory}/notes.snap", "not a backup")
    write_file(f"{directory}/consul-1000000000000000000.snap.unfinished", "of a killed process")

    def build_command(*words):
        return [
            get_binary(),
            "snapshot",
            words[0],
            *([] if words[0] == "list" else [f"-http-addr={agent.address}:8500"]),
            *words[1:],
        ]

    def start(path):
        process = Process(
            "snapshot-agent", build_command("agent", "-interval=200ms", "-retain=2", f"-local-path={path}")
        ).start()
        return process, process.read_log

    broken, broken_log = start(f"{directory}/notes.snap/below")
    wait_until(lambda: "Gave up leadership" in broken_log(), "the first snapshot agent gives up after three failures")
    working, working_log = start(directory)
    wait_until(lambda: working_log().count("Saved and verified") >= 4, "the second snapshot agent takes backups")
    waiting, waiting_log = start(make_directory())
    wait_until(lambda: "Waiting" in waiting_log(), "the third snapshot agent waits for the lock")
    taken = working_log().count("Saved and verified")
    wait_until(lambda: working_log().count("Saved and verified") > taken + 2, "the second snapshot agent continues")
    assert "Obtained" not in waiting_log(), "the third snapshot agent does not get the lock"
    for process in broken, waiting, working:
        assert process.stop() == 0, "a snapshot agent exits with 0 after SIGTERM"

    assert (
        subprocess.run(
            build_command("agent", "-interval=0", "-retain=2", f"-local-path={directory}"), stdout=subprocess.DEVNULL
        ).returncode
        == 0
    ), "a single backup succeeds"
    listed = [
        line.split()[0]
        for line in subprocess.run(
            build_command("list", directory), capture_output=True, text=True
        ).stdout.splitlines()[1:]
    ]
    assert len(listed) == 2 and sorted(os.listdir(directory)) == [*map(os.path.basename, listed), "notes.snap"], (
        f"two backups and the unrelated file are kept: {os.listdir(directory)}"
    )
    assert agent.get("/v1/kv/consul-snapshot/last-backup?raw").json["Address"] == listed[-1], (
        "the key names the newest backup"
    )
    in_progress = f"{directory}/consul-{time.time_ns()}.snap.unfinished"
    write_file(in_progress, "of another process")
    subprocess.run(
        build_command("agent", "-interval=0", "-retain=0", f"-local-path={directory}"), stdout=subprocess.DEVNULL
    )
    assert os.path.exists(in_progress), "a single backup, which takes no lock, leaves what another process is writing"
    before = set(os.listdir(directory))
    subprocess.run(
        build_command("agent", "-interval=0", "-retain=0", f"-local-path={directory}"),
        stdout=open("/dev/full", "w"),
        stderr=subprocess.DEVNULL,
    )
    assert set(os.listdir(directory)) > before, "a log on a full disk does not prevent a backup"
    agent.put("/v1/kv/color", "red")
    subprocess.run(build_command("restore", listed[-1]), stdout=subprocess.DEVNULL)
    assert agent.get("/v1/kv/color?raw").text == "blue", "a backup restores its state"
