"""Two holders of a semaphore lose their places, one by a kill.

Expected: the other ends without a failed release, as Consul 1.7.3's does.
"""

import os
import subprocess

from harness.files import get_binary
from harness.waiting import wait_for_value, wait_until


def test_semaphore_holder_exits_after_its_session(agent):
    def hold():
        return subprocess.Popen(
            [get_binary(), "lock", "-n", "3", "s", "sleep 100"],
            env={**os.environ, "CONSUL_HTTP_ADDR": agent.address + ":8500"},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )

    def read_holders():
        got = agent.get("/v1/kv/s/.lock?raw")
        return set(got.json["Holders"]) if got.status == 200 else set()

    killed = hold()
    (first,) = wait_until(read_holders, "the first command holds the semaphore")
    survivor = hold()
    (second,) = wait_until(lambda: read_holders() - {first}, "the second command holds the semaphore")
    os.killpg(killed.pid, 9)
    agent.request("DELETE", "/v1/kv/s/" + first)
    agent.put("/v1/session/destroy/" + second)
    wait_for_value(survivor.poll, 1, "the second command fails when it loses its session")
    out = survivor.stdout.read()
    assert "release failed" not in out, "the release does not fail"
