"""Consul ignores Praetor's Raft log, and served an empty cluster after Puppet had reinstalled it."""

from pathlib import Path

from harness.agents import Agent
from harness.waiting import wait_until


def test_data_directory_keeps_consul_out():
    server = Agent()
    server.manage("PUT", "/v1/kv/kept", "1")
    server.kill()
    guard = Path(server.data_dir, "raft/raft.db")
    assert guard.is_dir(), "a new server has the directory at which Consul exits"

    # An operator has removed the guard, so Consul could create its store.
    guard.rmdir()
    guard.touch()
    server.start(wait=False)
    wait_until(lambda: not server.is_running(), "a server with both logs exits")

    guard.unlink()
    server.start()
    assert guard.is_dir(), "an existing data directory gets the guard"
    assert server.get("/v1/kv/kept?raw").text == "1", "the error's advice keeps Praetor's data"
