"""`join -bind` accepted an address that the host does not have, which used up the node name."""

from harness.machines import Machine


def test_join_with_a_foreign_address_keeps_the_name_free():
    _, for_clients = Machine(0, "s1").init()
    worker = Machine(1, "worker", bind_address="203.0.113.9")

    result = worker.set_up("join", for_clients)
    assert result.returncode == 1 and "cannot listen on 203.0.113.9" in result.err

    worker.bind_address = worker.address
    assert worker.set_up("join", for_clients).returncode == 0

    worker.bind_address = "203.0.113.9"
    result = worker.set_up("join", "-repair", for_clients)
    assert result.returncode == 1 and "cannot listen on 203.0.113.9" in result.err
