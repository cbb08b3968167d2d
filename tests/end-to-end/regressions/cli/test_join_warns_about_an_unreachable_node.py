"""`join` succeeded without a warning on a host that the servers could not reach, which then kept failing."""

from harness.faults import set_firewall
from harness.machines import Machine


def test_join_warns_about_an_unreachable_node():
    _, for_clients = Machine(0, "s1").init()
    reachable, hidden = Machine(1, "reachable"), Machine(2, "hidden")
    set_firewall(f"ip daddr {hidden.address} tcp dport 8301 drop")

    result = reachable.set_up("join", for_clients)
    assert result.returncode == 0 and "Warning" not in result.err, result

    result = hidden.set_up("join", for_clients)
    assert result.returncode == 0 and f"the servers cannot reach this node at {hidden.address}:8301" in result.err, (
        result
    )
