"""Faults of the private network. For the faults of a process, see `kill` and `freeze` in `processes`."""

from harness.hosts import SUBNET, run_ip


def drop_packets(selector):
    """Drops the packets that a selector of ip-rule(8) matches, such as "to 127.2.0.1 ipproto tcp dport 8300"."""
    run_ip(f"rule add pref 10 {selector} blackhole")


def isolate(agent):
    """Drops all packets between an agent and the other hosts. The test still reaches the agent."""
    run_ip(f"rule add pref 5 from {agent.address} to {agent.address} lookup local")
    drop_packets(f"from {agent.address} to {SUBNET}.0/24")
    drop_packets(f"from {SUBNET}.0/24 to {agent.address}")


def heal_network():
    """Stops dropping packets."""
    run_ip("rule flush pref 10")
