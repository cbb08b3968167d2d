"""The lasting faults. Each is a function that gets a Cluster, and damages its server `faulty`."""

import time

from harness.faults import build_cut_rules, fill_disk, set_firewall
from harness.waiting import run_in_background


def kill(cluster):
    cluster.faulty.kill()


def cut_from_peers(cluster):
    """Client agents and the other datacenter still reach the server."""
    set_firewall(*build_cut_rules(cluster.faulty, cluster.healthy))


def block_incoming_port(cluster):
    """The connections that the server opens still work."""
    set_firewall(f"ip daddr {cluster.faulty.address} tcp dport 8300 drop")


def block_all_incoming_ports(cluster):
    """Gossip reports the server as failed, but its heartbeats still arrive."""
    set_firewall(*(f"ip daddr {cluster.faulty.address} {it} dport 8300-8302 drop" for it in ("tcp", "udp")))


def block_outgoing_port(cluster):
    """The connections that others open to the server still work."""
    set_firewall(f"ip saddr {cluster.faulty.address} tcp dport 8300 drop")


def block_incoming_packets(cluster):
    set_firewall(f"ip daddr {cluster.faulty.address} drop")


def lose_packets(cluster):
    _drop_in_both_directions(cluster.faulty, "numgen random mod 100 < 30")


def drop_large_packets(cluster):
    _drop_in_both_directions(cluster.faulty, "meta length > 1450")


def _drop_in_both_directions(server, match):
    set_firewall(f"ip saddr {server.address} {match} drop", f"ip daddr {server.address} {match} drop")


def exhaust_disk(cluster):
    fill_disk(cluster.faulty, writer=cluster.healthy[0])


def stall_disk(cluster):
    cluster.disk.works.clear()


def starve(cluster):
    def freeze_repeatedly():
        while cluster.faulty.is_running():
            cluster.faulty.freeze()
            time.sleep(1.9)
            cluster.faulty.resume()
            time.sleep(0.1)

    run_in_background(freeze_repeatedly)


FAULTS = {
    "killed": kill,
    "cut": cut_from_peers,
    "port-in": block_incoming_port,
    "firewall": block_all_incoming_ports,
    "port-out": block_outgoing_port,
    "deaf": block_incoming_packets,
    "mtu": drop_large_packets,
    "disk-full": exhaust_disk,
    "disk-stall": stall_disk,
    "starved": starve,
}
