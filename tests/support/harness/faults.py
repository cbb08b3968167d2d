"""Faults of the private network and of disks. For the faults of a process, see `kill` and `freeze` in `processes`."""

import contextlib
import os
import re
import shutil
import subprocess

from harness.agents import CONNECTION_ERRORS
from harness.hosts import SUBNET, run_ip
from harness.waiting import wait_until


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


def set_firewall(*rules):
    """Replaces the rules of nft(8) for the packets from one host to another. Without rules, all packets pass again.

    An example is "ip daddr 127.2.0.1 tcp dport 8300 drop". Unlike with `drop_packets`, the sender gets no error, as with
    a firewall between two real hosts. The rules do not apply to the test's own connections.
    """
    own_packets = ("ip saddr 127.0.0.1 accept", "ip daddr 127.0.0.1 accept")
    _set_chain("firewall", *own_packets, *rules)


def build_cut_rules(agent, others):
    """Returns the rules for `set_firewall` that drop all packets between an agent and the other agents."""
    addresses = _join_addresses(others)
    return (
        f"ip saddr {agent.address} ip daddr {addresses} drop",
        f"ip saddr {addresses} ip daddr {agent.address} drop",
    )


def build_pin_rule(address, server, servers):
    """Returns the rule for `set_firewall` that makes the agent with this address choose one of the servers."""
    others = _join_addresses(it for it in servers if it is not server)
    return f"ip saddr {address} ip daddr {others} tcp dport 8300 reject with tcp reset"


def count_bytes(match, work):
    """Calls `work`, and returns the size of the packets that an expression of nft(8) has matched meanwhile."""
    _set_chain("counted", f"{match} counter")
    work()
    chain = subprocess.run(["nft", "list chain ip faults counted"], capture_output=True, text=True, check=True).stdout
    return int(re.search(r"bytes (\d+)", chain)[1])


def _join_addresses(agents):
    return "{ " + ", ".join(it.address for it in agents) + " }"


def _set_chain(name, *rules):
    commands = [
        "add table ip faults",
        f"add chain ip faults {name} {{ type filter hook input priority 0; }}",
        f"flush chain ip faults {name}",
        *(f"add rule ip faults {name} {rule}" for rule in rules),
    ]
    subprocess.run(["nft", "-f", "-"], input="\n".join(commands) + "\n", text=True, check=True)


def fill_disk(server, writer):
    """Fills the disk of a server whose data directory is the fixture `small_disk`, and waits until the server notices.

    The Raft log has reserved some space. Large KV writes through the agent `writer` use that space up.
    """
    with open(f"{server.data_dir}/ballast", "wb") as ballast:
        os.posix_fallocate(ballast.fileno(), 0, shutil.disk_usage(server.data_dir).free)

    def write_and_check():
        with contextlib.suppress(*CONNECTION_ERRORS):  # The write does not complete if the leader's disk is full.
            writer.put("/v1/kv/ballast", os.urandom(400_000), timeout=2)
        return "The disk is full" in server.read_log()

    wait_until(write_and_check, f"{server.node} finds its disk full", pause=0)
