"""`join` wrote no `ports.server`, so the new agent dialed port 8300 forever if the servers used another port."""

from harness.machines import Machine


def test_join_uses_the_port_of_the_servers():
    server = Machine(0, "s1", {"ports": {"server": 9300}})
    for_servers, for_clients = server.init()

    worker = Machine(1, "worker")
    assert worker.set_up("join", for_clients, server.address).returncode == 0, "an address needs no port"
    worker.start()
    assert worker.manage("PUT", "/v1/kv/a", "b"), "the client agent reaches the server"

    second = Machine(2, "s2", {"ports": {"server": 8300}})
    assert second.set_up("join", for_servers).returncode == 0
    with open(f"{second.config_dir}/praetor.hcl") as settings:
        assert "server = 9300" not in settings.read(), "the operator's own port is not overridden"
