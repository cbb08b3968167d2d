"""The operator's own configuration files on nodes that `praetor join` sets up."""

from harness.machines import Machine
from harness.waiting import wait_until


def test_join_rejects_a_server_that_would_bootstrap():
    """Bug: the server started a second cluster, which gave a management token and the gossip key to anyone."""
    for_servers, _ = Machine(0, "s1").init()

    got = Machine(1, "s2", {"server": True, "bootstrap_expect": 1}).set_up("join", for_servers)

    assert got.returncode == 1 and "second cluster" in got.err
    assert Machine(1, "s2").set_up("join", for_servers).returncode == 0, "the node name is not used up"


def test_file_that_changes_during_a_slow_start_is_reloaded():
    server, worker = Machine(0, "s1"), Machine(1, "worker", {"auto_reload_config": True})
    assert worker.set_up("join", server.init()[1]).returncode == 0
    server.freeze()
    worker.start(wait=False)
    wait_until(lambda: "certificate" in worker.read_log(), "the client agent waits for its certificate")

    worker.configure({"node_meta": {"rack": "new"}}, name="late")
    server.resume()

    worker.wait_until_ready()
    wait_until(lambda: worker.manage("GET", "/v1/agent/self")["Meta"].get("rack") == "new", "the agent reloads")
