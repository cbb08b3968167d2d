"""The host that holds a lock or a place in a semaphore is cut off from the servers, or its agent hangs.

Expected: its command has ended before the next holder's begins; an election alone ends nothing.

https://github.com/hashicorp/consul/issues/9788
https://github.com/hashicorp/consul/issues/1843
https://github.com/hashicorp/consul/issues/1162
"""

import os
import subprocess

import pytest

from harness.clusters import start_client, try_write, wait_for_leader
from harness.faults import isolate
from harness.files import get_binary, make_directory
from harness.waiting import wait_until


@pytest.mark.full(reason="it waits for lock delays")
def test_partitioned_lock_holder_exits_first(servers):
    far, other, hung = start_client(3), start_client(4), start_client(5)
    directory, commands = make_directory(), []

    def hold(agent, name, *flags):
        loop = f"while date +%s.%N >>{directory}/{name}; do sleep 0.2; done"
        commands.append(
            subprocess.Popen(
                [get_binary(), "lock", f"-http-addr={agent.address}:8500", *flags, loop],
                stderr=subprocess.DEVNULL,
                start_new_session=True,
            )
        )
        return commands[-1]

    def read_times(name):
        return [float(it) for it in open(f"{directory}/{name}")] if os.path.exists(f"{directory}/{name}") else []

    locks = {"lock": (far, "one"), "semaphore": (far, "-n=2", "two"), "hung": (hung, "three")}
    holders = [hold(agent, name, *flags) for name, (agent, *flags) in locks.items()]
    hold(other, "second-place", "-n=2", "two")
    wait_until(lambda: all(read_times(name) for name in [*locks, "second-place"]), "all holders run their commands")
    leader = wait_for_leader(servers)
    leader.kill()
    leader.start()
    wait_until(lambda: try_write(far), "#1162: the cluster accepts writes after the election")
    assert all(it.poll() is None for it in commands), "#1162: the holders outlast an election"

    for name, (_, *flags) in locks.items():
        hold(other, "next-" + name, *flags)
    isolate(far)
    hung.freeze()
    wait_until(
        lambda: all(it.poll() is not None for it in holders), "the holders exit after they have lost the servers"
    )
    wait_until(lambda: all(read_times("next-" + name) for name in locks), "the next holders run their commands")
    for name in locks:
        last, following = read_times(name)[-1], read_times("next-" + name)[:1]
        assert following and last < following[0], (
            f"#9788, #1843: {name}: the first command ends before the next begins: {last}"
        )
