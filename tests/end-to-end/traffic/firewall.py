"""Rules of nftables for outgoing packets."""

from traffic.commands import run_command
from traffic.wire import Target


def set_output_rules(*rules, kind="nat"):
    """Replaces the earlier rules of this kind, which is "nat" or "filter"."""
    commands = [
        f"add table ip t{kind}",
        f"flush table ip t{kind}",
        f"add chain ip t{kind} out {{ type {kind} hook output priority -100; }}",
        *(f"add rule ip t{kind} out {rule}" for rule in rules),
    ]
    run_command("nft", "-f", "-", input="\n".join(commands) + "\n")


def redirect_to_proxy():
    """Returns a function of an address and a port. The Targets from that function pass the transparent proxy."""
    set_output_rules("meta mark 1 meta l4proto tcp redirect to :15001")
    return lambda address, port: Target((address, port), mark=1)
