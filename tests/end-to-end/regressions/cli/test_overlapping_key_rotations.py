"""Operators or cron jobs run `keyring -rotate` on several agents at once, or a rotation is killed.

Expected: every agent always has the key with which each other agent encrypts, and one new key remains.
"""

from concurrent.futures import ThreadPoolExecutor, wait

import pytest

from harness.clusters import read_members, start_client, start_server
from harness.waiting import wait_until

FIRST_KEY = "5K9OtfP7efFrNKe5WCQvXvnaXJ5cWP0SvXiwe0kkjM4="
SECOND_KEY = "cg8StVXbQJ0gPvMd9o7yrg=="


def start_two_datacenters():
    config = {"encrypt": FIRST_KEY}
    server = start_server(0, expect=1, config=config, wait=True)
    client = start_client(1, config=config)
    remote = start_server(2, expect=1, join=2, dc="dc2", config=config, wait=True)
    remote.put(f"/v1/agent/join/{server.address}?wan=1").require_ok()
    wait_until(lambda: len(read_members(server)) == 2, "the client agent has joined")
    wait_until(lambda: len(server.get("/v1/catalog/datacenters").json) == 2, "dc1 knows dc2")
    return server, client, remote


def read_only_key(agent):
    """Listing the keys fails unless every member of every pool responds."""
    pools = agent.get("/v1/operator/keyring").require_ok().json
    assert [it["NumNodes"] for it in pools] == [2, 2, 1], "all members are in their pools"
    keys = {key for it in pools for key in it["Keys"]}
    assert len(keys) == 1, "all members have the same single key"
    return keys.pop()


@pytest.mark.full(reason="it starts three commands in each of five rounds")
def test_only_one_of_several_simultaneous_rotations_runs():
    agents = start_two_datacenters()
    for _ in range(5):
        before = read_only_key(agents[0])
        with ThreadPoolExecutor() as threads:
            results = list(threads.map(lambda it: it.run_cli("keyring", "-rotate"), agents))
        assert all(it.returncode == 0 or "Another key rotation is running" in it.err for it in results), results
        assert read_only_key(agents[0]) != before, "a rotation has finished"


@pytest.mark.full(reason="the command waits 20 seconds for the other rotation")
def test_rotation_spares_a_slow_rotation_and_finishes_a_killed_one():
    server, client, remote = start_two_datacenters()

    def change_key(method, key):
        server.request(method, "/v1/operator/keyring", {"Key": key}).require_ok()

    def rotate_in_small_steps():
        """Keeps a rotation in progress, so that it does not matter when the command starts."""
        for key in (SECOND_KEY, FIRST_KEY):
            change_key("PUT", key)
            wait([command], timeout=3)
        return command.done()

    change_key("POST", SECOND_KEY)
    with ThreadPoolExecutor() as threads:
        command = threads.submit(remote.run_cli, "keyring", "-rotate")
        wait_until(rotate_in_small_steps, "the command notices the other rotation")
    assert "Another key rotation is running" in command.result().err

    assert client.run_cli("keyring", "-rotate").returncode == 0, "the abandoned rotation is finished"
    assert read_only_key(server) not in (FIRST_KEY, SECOND_KEY)
