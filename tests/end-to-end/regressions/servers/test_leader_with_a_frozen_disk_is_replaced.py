"""The leader's disk stops responding while its process and network work.

Expected: writes go on, a session that is renewed through that server keeps its lock, and its log names the disk.

https://github.com/hashicorp/consul/issues/22064
https://github.com/etcd-io/etcd/issues/15247
"""

import os
import re
import subprocess

import pytest

from harness.clusters import try_write, wait_for_leader
from harness.waiting import wait_until


@pytest.mark.full(reason="it needs strace, and waits for twice a session's TTL")
def test_leader_with_a_frozen_disk_is_replaced(servers):
    first = wait_for_leader(servers)
    other = next(it for it in servers if it is not first)
    session, timer = (first.put("/v1/session/create", {"TTL": "10s", "Checks": []}).json["ID"] for _ in range(2))
    first.put(f"/v1/kv/lock?acquire={session}")
    tracer = subprocess.Popen(
        [
            "strace",
            "-f",
            "-o",
            os.devnull,
            "-e",
            "trace=fsync,fdatasync",
            "-e",
            "inject=fsync,fdatasync:delay_enter=200s",
            "-p",
            str(first.pid),
        ],
        stderr=subprocess.PIPE,
    )
    assert b"attached" in tracer.stderr.readline(), "the disk freezes"

    def renew():
        try:
            return first.put(f"/v1/session/renew/{session}", timeout=3).status == 200
        except OSError:
            return False

    try_write(other)
    wait_until(lambda: renew() and try_write(other), "#22064: writes go on")
    wait_until(
        lambda: renew() and other.try_get(f"/v1/session/info/{timer}") == [],
        "#15247: a session that is not renewed expires",
        pause=1,
    )
    wait_until(
        lambda: renew() and try_write(first) and re.search("(?i)disk", first.read_log()),
        "#22064: the log names the disk",
        pause=1,
    )
    tracer.kill()
    wait_until(lambda: try_write(first, "after") and first.try_get("/v1/kv/after?stale"), "the server catches up")
    assert first.try_get("/v1/kv/lock")[0].get("Session") == session, "#15247: the renewed session has its lock"
